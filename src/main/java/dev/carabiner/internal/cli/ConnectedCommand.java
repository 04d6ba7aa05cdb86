package dev.carabiner.internal.cli;

import dev.carabiner.ErrorCode;
import dev.carabiner.LockException;
import dev.carabiner.OperationFailure;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.client.ClientOptions;
import dev.carabiner.client.ClientState;
import dev.carabiner.internal.cli.log.ProcessLog;
import dev.carabiner.internal.cli.terminal.ExitStatus;
import dev.carabiner.internal.cli.terminal.Terminal;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Connects to the cluster, lets a command do its work there, and disconnects. */
final class ConnectedCommand {
    private static final long CLOSE_TIMEOUT_SECONDS = 5;
    /** The time to allow for a first TLS connection, as a multiple of the start of Vert.x. */
    private static final int HANDSHAKE_COST = 8;

    private final Terminal terminal;
    private final ClientFlags flags;

    ConnectedCommand(Terminal terminal, ClientFlags flags) {
        this.terminal = terminal;
        this.flags = flags;
    }

    /** What a command does while it is connected. Runs on a thread that may block. */
    @FunctionalInterface
    interface Work {
        /** Does the work, and returns the exit status. */
        int at(CarabinerClient client) throws InterruptedException, ExecutionException;
    }

    /** Connects and does the work. Prints a failure in one line, and returns the exit status. */
    int run(Work work) throws InterruptedException {
        return runWithVertx(vertx -> work);
    }

    /** As {@link #run}, for work that also uses the client's Vert.x. */
    int runWithVertx(Function<Vertx, Work> work) throws InterruptedException {
        ClientOptions options;
        try {
            options = flags.options(terminal);
        } catch (IllegalArgumentException mistake) {
            terminal.complain(mistake);
            return ExitStatus.USAGE;
        }
        ProcessLog.quiet(terminal.environment());
        long begunNanos = System.nanoTime();
        Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
        options = withTimeForTls(options, Duration.ofNanos(System.nanoTime() - begunNanos));
        try {
            CarabinerClient client = result(CarabinerClient.connect(vertx, options));
            ProcessLog.started();
            return workAt(client, work.apply(vertx));
        } catch (ExecutionException failure) {
            terminal.complain(ConnectionAdvice.explain(failure, options));
            return status(failure);
        } finally {
            leave(vertx);
        }
    }

    /**
     * Gives a busy host more time to connect. The first TLS handshake of a JVM loads so many classes
     * that it could use up the usual time by itself. The start of Vert.x shows how busy the host is.
     */
    static ClientOptions withTimeForTls(ClientOptions options, Duration vertxStart) {
        Duration needed = vertxStart.multipliedBy(HANDSHAKE_COST);
        boolean tls =
                options.addresses().stream().anyMatch(url -> url.getScheme().matches("(?i)https|wss"));
        return tls && needed.compareTo(options.connecting()) > 0 ? options.connectingFor(needed) : options;
    }

    /** While its credential is refused, a client fails calls as in an outage. Scripts must still see the difference. */
    private static int workAt(CarabinerClient client, Work work) throws InterruptedException, ExecutionException {
        try {
            return work.at(client);
        } catch (ExecutionException failure) {
            if (client.state() == ClientState.UNAUTHENTICATED && status(failure) == ExitStatus.UNREACHABLE) {
                throw new ExecutionException(new OperationFailure(ErrorCode.UNAUTHENTICATED, Terminal.reason(failure)));
            }
            throw failure;
        }
    }

    static <T> T result(Future<T> future) throws InterruptedException, ExecutionException {
        return future.toCompletionStage().toCompletableFuture().get();
    }

    /** Returns the error code of the failure, if it has one. */
    static Optional<String> code(ExecutionException failure) {
        if (failure.getCause() instanceof LockException refused) {
            return Optional.of(refused.code());
        }
        return failure.getCause() instanceof OperationFailure refused
                ? Optional.of(refused.code().label())
                : Optional.empty();
    }

    private static int status(ExecutionException failure) {
        String code = code(failure).orElse("");
        if (code.equals(ErrorCode.UNAVAILABLE.label())) {
            return ExitStatus.UNREACHABLE;
        } else if (code.equals(ErrorCode.UNAUTHENTICATED.label()) || code.equals(ErrorCode.FORBIDDEN.label())) {
            return ExitStatus.DENIED;
        }
        return code.equals(ErrorCode.BAD_REQUEST.label()) ? ExitStatus.USAGE : ExitStatus.FAILED;
    }

    /** Closes Vert.x, and with it the client, which releases its locks. */
    private static void leave(Vertx vertx) throws InterruptedException {
        try {
            vertx.close().toCompletionStage().toCompletableFuture().get(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException asItIs) {
            System.getLogger(ConnectedCommand.class.getName())
                    .log(System.Logger.Level.DEBUG, "not closed gracefully", asItIs);
        }
    }
}
