package dev.carabiner.bench;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.bench.driver.Orders;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A process that follows {@link Orders}. It ends when its standard input does. That is why it
 * ends with the bench, even if the bench is killed.
 */
final class BenchProcess implements AutoCloseable {
    /** Longer than the longest round, than a start, and than it takes to serve a long queue. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(4);

    private static final long END_TIMEOUT_SECONDS = 5;
    /** A process that a signal has ended exits with this number plus that of the signal. */
    private static final int SIGNALLED = 128;

    private final Process process;
    private final Writer orders;
    private volatile Promise<JsonObject> response = Promise.promise();
    private volatile String lastWords = "";
    private volatile Optional<String> end = Optional.empty();

    private BenchProcess(Process process) {
        this.process = process;
        this.orders = process.outputWriter(StandardCharsets.UTF_8);
    }

    /** @param builder of a process whose standard output may carry other lines than responses */
    static BenchProcess start(ProcessBuilder builder) throws IOException {
        BenchProcess started = new BenchProcess(builder.start());
        Thread reader = new Thread(started::read, "carabiner-bench-process");
        reader.setDaemon(true);
        reader.start();
        return started;
    }

    private void read() {
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            lines.lines().forEach(this::heard);
        } catch (IOException | UncheckedIOException closed) {
            // The process has ended, or will: it cannot respond any more.
        }
        end = Optional.of(awaitEnd());
        end.map(IllegalStateException::new).ifPresent(response::tryFail);
    }

    /** Describes the exit. After a signal it omits the last line of output, which is unrelated. */
    private String awaitEnd() {
        int status = process.onExit().join().exitValue();
        boolean signalled = status > SIGNALLED;
        return "a member exited with status " + status + (signalled || lastWords.isEmpty() ? "" : ": " + lastWords);
    }

    private void heard(String line) {
        int start = line.indexOf(Orders.RESPONSE);
        if (start < 0) {
            lastWords = line.isBlank() || Character.isWhitespace(line.charAt(0)) ? lastWords : line;
            return;
        }
        JsonObject said = new JsonObject(line.substring(start + Orders.RESPONSE.length()));
        if (said.containsKey(Orders.FAILURE)) {
            response.tryFail(new IllegalStateException(said.getString(Orders.FAILURE)));
        } else {
            response.tryComplete(said);
        }
    }

    /** Gives an order. The order before must have its response. */
    Future<JsonObject> tell(JsonObject order) {
        Promise<JsonObject> expected = Promise.promise();
        response = expected;
        try {
            orders.write(order.encode() + "\n");
            orders.flush();
        } catch (IOException gone) {
            // The reader thread fails the response, with the process's last line of output.
        }
        end.map(IllegalStateException::new).ifPresent(expected::tryFail);
        return expected.future();
    }

    /** Gives an order, and waits for the response. */
    @CanIgnoreReturnValue
    JsonObject ask(JsonObject order) throws TimeoutException {
        try {
            return await(tell(order));
        } catch (TimeoutException silent) {
            close(); // A late response would be taken for the next order's.
            throw silent;
        }
    }

    @CanIgnoreReturnValue
    static <T> T await(Future<T> response) throws TimeoutException {
        try {
            return response.await(RESPONSE_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException silent) {
            TimeoutException explained =
                    new TimeoutException("no response from a member after " + RESPONSE_TIMEOUT.toSeconds() + " s");
            explained.initCause(silent);
            throw explained;
        }
    }

    /** Fails if the process has ended by itself. The other members could go on without it. */
    void requireRunning() {
        end.ifPresent(reason -> {
            throw new IllegalStateException(reason);
        });
    }

    ProcessHandle handle() {
        return process.toHandle();
    }

    /** Lets the process end, and does not wait for that. */
    void dismiss() {
        try {
            orders.close();
        } catch (IOException gone) {
            // It has ended before.
        }
    }

    /** Returns when the process has ended. */
    @Override
    public void close() {
        dismiss();
        try {
            if (process.waitFor(END_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                return;
            }
        } catch (InterruptedException hurry) {
            Thread.currentThread().interrupt();
        }
        process.destroyForcibly();
    }
}
