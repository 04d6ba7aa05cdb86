package dev.carabiner.internal.cli;

import dev.carabiner.internal.cli.terminal.ExitStatus;
import dev.carabiner.internal.cli.terminal.StandardStreams;
import dev.carabiner.internal.cli.terminal.Terminal;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Closes in order on SIGTERM, SIGINT or SIGHUP while it is armed. It then ends the process with the
 * exit status that the command chooses, rather than with 128 plus the number of the signal. The
 * status is 1 if closing fails or takes longer than {@link #STOP_TIMEOUT}.
 */
public final class OrderlyStop {
    /**
     * How long closing may take: longer than a member needs to leave, shorter than the 30 s after
     * which supervisors kill.
     */
    static final Duration STOP_TIMEOUT = Duration.ofSeconds(25);

    private final Terminal terminal;
    private final Supplier<Future<Void>> closing;
    private final IntSupplier exitStatus;
    private final Thread hook = new Thread(this::stop, "carabiner-stop");

    private OrderlyStop(Terminal terminal, Supplier<Future<Void>> closing, IntSupplier exitStatus) {
        this.terminal = terminal;
        this.closing = closing;
        this.exitStatus = exitStatus;
    }

    /**
     * Makes a signal start the closing.
     *
     * @param exitStatus called when closing is complete
     */
    public static OrderlyStop arm(Terminal terminal, Supplier<Future<Void>> closing, IntSupplier exitStatus) {
        OrderlyStop stop = new OrderlyStop(terminal, closing, exitStatus);
        Runtime.getRuntime().addShutdownHook(stop.hook);
        return stop;
    }

    /** Blocks until a signal has ended the process. */
    static void awaitSignal() throws InterruptedException {
        new CountDownLatch(1).await();
    }

    /**
     * Disarms. Never returns if the signal has already come: what the caller would report now, such
     * as a member that fails to start, is only a consequence of the closing.
     */
    public void disarm() throws InterruptedException {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException stopping) {
            awaitSignal();
        }
    }

    private void stop() {
        int status = ExitStatus.FAILED;
        try {
            terminal.complain("stopping");
            closing.get().toCompletionStage().toCompletableFuture().get(STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            status = exitStatus.getAsInt();
        } catch (TimeoutException late) {
            terminal.complain(
                    "graceful shutdown did not finish within " + STOP_TIMEOUT.toSeconds() + " s; exiting anyway");
        } catch (ExecutionException | InterruptedException | RuntimeException failure) {
            terminal.complain("graceful shutdown failed: " + failure.getMessage());
        } finally {
            StandardStreams.ofProcess().awaitErrors();
            Runtime.getRuntime().halt(status);
        }
    }
}
