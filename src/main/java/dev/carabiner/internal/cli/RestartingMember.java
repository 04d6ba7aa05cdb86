package dev.carabiner.internal.cli;

import dev.carabiner.Carabiner;
import dev.carabiner.Stopped;
import dev.carabiner.config.InvalidOptionException;
import dev.carabiner.internal.cli.log.ProcessLog;
import dev.carabiner.internal.cli.terminal.ExitStatus;
import dev.carabiner.internal.cli.terminal.Terminal;
import dev.carabiner.internal.settings.ParsedOptions;
import io.vertx.core.Future;
import io.vertx.core.VertxOptions;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Runs one member in this process, and starts it again if it has to. A member whose Hazelcast has
 * ended closes in order, and joins again at the same addresses under the same name. A new process
 * would do the same, but only after a cold start, and only if a supervisor starts it.
 */
final class RestartingMember {
    private static final System.Logger LOG = System.getLogger(RestartingMember.class.getName());
    private static final long REMINDER_INTERVAL_SECONDS = 10;

    /**
     * The pauses before each attempt to join again, including the first. When the other members
     * remove the old incarnation, they close all connections to this address. That would include
     * connections that the new incarnation had already opened. Messages in flight on them would be
     * lost, which is noticed only after 20 s.
     */
    private static final List<Duration> PAUSES =
            LongStream.of(1, 1, 2, 5, 10).mapToObj(Duration::ofSeconds).toList();

    private final Terminal terminal;
    private final ParsedOptions options;
    private volatile boolean signalled;
    private volatile Future<Carabiner> current = Future.failedFuture("not opened");

    RestartingMember(Terminal terminal, ParsedOptions options) {
        this.terminal = terminal;
        this.options = options;
    }

    /** Runs the member until it is told to stop or cannot continue. Returns the exit status. */
    int run() throws InterruptedException {
        OrderlyStop stop = OrderlyStop.arm(terminal, this::close, () -> ExitStatus.OK);
        try {
            Optional<ParsedOptions> next = runIncarnation(options);
            while (next.isPresent()) {
                next = restart(next.get());
            }
            return ExitStatus.OK;
        } catch (ExecutionException failure) {
            LOG.log(Level.DEBUG, "not started", failure);
            terminal.complain(failure);
            return isMistaken(failure) ? ExitStatus.USAGE : ExitStatus.FAILED;
        } catch (EndedException ended) {
            return ExitStatus.FAILED;
        } finally {
            stop.disarm();
        }
    }

    /**
     * Thrown when the member cannot continue and joining again would not help. The reason is
     * already printed.
     */
    private static final class EndedException extends Exception {
        private static final long serialVersionUID = 1;
    }

    /**
     * Runs an incarnation after the first. If it cannot begin, tries again a limited number of
     * times: the member was in the cluster with these settings before, so the obstacle is likely to
     * pass, and there may be no supervisor to start a new process.
     */
    private Optional<ParsedOptions> restart(ParsedOptions settings)
            throws InterruptedException, ExecutionException, EndedException {
        for (int attempt = 1; ; attempt++) {
            TimeUnit.MILLISECONDS.sleep(PAUSES.get(attempt - 1).toMillis());
            try {
                return runIncarnation(settings);
            } catch (ExecutionException failure) {
                if (attempt == PAUSES.size() || isMistaken(failure)) {
                    throw failure;
                }
                terminal.complain("could not restart, retrying: " + Terminal.reason(failure));
            }
        }
    }

    private static boolean isMistaken(ExecutionException failure) {
        return failure.getCause() instanceof InvalidOptionException;
    }

    /**
     * Runs one incarnation, from opening to close. Returns the settings for the next, if there is
     * to be one.
     */
    private Optional<ParsedOptions> runIncarnation(ParsedOptions settings)
            throws InterruptedException, ExecutionException, EndedException {
        current = Carabiner.open(new VertxOptions(), settings);
        Carabiner member = await(current, () -> "opening the cluster port and looking for other members");
        ProcessLog.member(member.name());
        CompletableFuture<Stopped> end = new CompletableFuture<>();
        member.stopped().onSuccess(end::complete);
        Carabiner ready;
        try {
            ready = await(member.join(), member::progress);
        } catch (ExecutionException failure) {
            if (!isMendedByJoiningAnew(end)) {
                throw failure;
            }
            return Optional.of(anew(member, end.join())); // A member that fails to join is already closed.
        }
        ProcessLog.started();
        String line = "carabiner ready name=" + ready.name() + " http=" + ready.http() + " cluster="
                + ready.clusterAddress() + " members=" + ready.members().size();
        // A stalled standard output must not keep this thread from ending or restarting the member.
        Thread.ofPlatform()
                .name("carabiner-ready")
                .daemon()
                .start(() -> terminal.out().println(line));
        if (drained(ready)) {
            if (!signalled) {
                terminal.complain("drained: this member has left the cluster");
            }
            return Optional.empty();
        }
        Stopped why = end.get();
        if (why.mayJoinAnew()) {
            ParsedOptions next = anew(ready, why);
            closeWithinBound(ready);
            return Optional.of(next);
        }
        terminal.complain("stopped: " + why);
        closeWithinBound(ready);
        throw new EndedException();
    }

    private static boolean isMendedByJoiningAnew(CompletableFuture<Stopped> end) {
        return end.isDone() && end.join().mayJoinAnew();
    }

    private ParsedOptions anew(Carabiner member, Stopped why) {
        terminal.complain("restarting: " + why);
        // Asks for the name and the ports of the first incarnation, because clients and members
        // know the member by them.
        return options.with(Map.of(
                "name",
                member.name(),
                "cluster.form",
                "false",
                "cluster.meshPort",
                portOf(member.clusterAddress()),
                "http.port",
                portOf(member.http())));
    }

    private static String portOf(String address) {
        return address.substring(address.lastIndexOf(':') + 1);
    }

    private static void closeWithinBound(Carabiner member) throws InterruptedException, ExecutionException {
        result(member.close()
                .timeout(OrderlyStop.STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .otherwiseEmpty());
    }

    /**
     * Waits without a time limit. Changes are logged where they happen; this method only logs that
     * the member is still not ready.
     */
    private static <T> T await(Future<T> step, Supplier<String> progress)
            throws InterruptedException, ExecutionException {
        for (long seconds = REMINDER_INTERVAL_SECONDS; ; seconds += REMINDER_INTERVAL_SECONDS) {
            try {
                return step.toCompletionStage().toCompletableFuture().get(REMINDER_INTERVAL_SECONDS, TimeUnit.SECONDS);
            } catch (TimeoutException notYet) {
                LOG.log(Level.INFO, "still not ready after {0} s: {1}", seconds, progress.get());
            }
        }
    }

    /**
     * Waits for the end of the member. Returns true if it was closed, as when an operator drained
     * it, and false if it could not continue.
     */
    private static boolean drained(Carabiner member) throws InterruptedException, ExecutionException {
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        member.stopped().onComplete(reason -> end.complete(false));
        member.closed().onComplete(closed -> end.complete(!member.stopped().isComplete()));
        return end.get();
    }

    private static <T> T result(Future<T> future) throws InterruptedException, ExecutionException {
        return future.toCompletionStage().toCompletableFuture().get();
    }

    /**
     * Closes the member. One that has not opened yet has nothing to hand over, and its sockets end
     * with the process.
     */
    private Future<Void> close() {
        signalled = true;
        return current.succeeded() ? current.result().close() : Future.succeededFuture();
    }
}
