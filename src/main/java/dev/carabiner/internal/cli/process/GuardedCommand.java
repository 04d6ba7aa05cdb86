package dev.carabiner.internal.cli.process;

import dev.carabiner.Lease;
import dev.carabiner.Lease.Loss;
import dev.carabiner.internal.cli.terminal.ExitStatus;
import dev.carabiner.internal.cli.terminal.StandardStreams;
import dev.carabiner.internal.cli.terminal.Terminal;
import dev.carabiner.internal.cli.terminal.TextTable;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/**
 * A command that runs under leases. If one of them cannot be kept, the command and the processes
 * that it started get TERM, and then KILL. This happens early enough that all are dead before
 * another client can be granted the lock. After a break, the next holder does not wait for them;
 * the command still gets its grace, because an operator who breaks a lease accepts that.
 *
 * <p>Only descendants of the command are found, not a daemon that has detached itself.
 *
 * <p>An {@link OrphanGuard} does the same if this process dies.
 */
public final class GuardedCommand {
    private static final long POLL_INTERVAL_MILLIS = 20;
    /**
     * How much of the lease is left when the last process is killed, because killing takes time
     * too. For a short lease it is a tenth of the time to live.
     */
    private static final Duration KILL_MARGIN = Duration.ofMillis(200);

    private static final int KILL_MARGIN_PART = 10;
    /**
     * How long to wait for the processes after KILL. The kernel cannot end one that waits for a
     * lost disk, for example.
     */
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(5);

    private final Terminal terminal;
    private final List<Lease> leases;
    private final Process process;
    private final Duration grace;
    private final Duration lastMoment;
    private final ProcessTree tree;
    private final SignalRelay signals;

    private GuardedCommand(
            Terminal terminal, List<Lease> leases, Process process, Optional<OrphanGuard> guard, Limits limits) {
        this.terminal = terminal;
        this.leases = List.copyOf(leases);
        this.process = process;
        this.grace = limits.grace();
        this.lastMoment = limits.lastMoment();
        this.tree = new ProcessTree(process.toHandle());
        this.signals = new SignalRelay(
                process.toHandle(), tree, guard, () -> leases.stream().allMatch(Lease::isHeld));
        // Request each future now. One that is first requested after the loss completes a moment
        // later, and isRunningOut would then cut the grace short.
        leases.forEach(lease -> {
            var _ = lease.lost();
        });
    }

    /** How long the processes may take to end, and how much of the lease must be left then. */
    private record Limits(Duration grace, Duration lastMoment) {
        static Limits of(Duration ttl, Duration grace) {
            Duration lastMoment = shorter(KILL_MARGIN, ttl.dividedBy(KILL_MARGIN_PART));
            return new Limits(shorter(grace, ttl.dividedBy(2).minus(lastMoment)), lastMoment);
        }

        private static Duration shorter(Duration one, Duration other) {
            return one.compareTo(other) < 0 ? one : other;
        }
    }

    /**
     * Starts the command, with the streams of this process and variables that name the first lock, its
     * token and its lease, and the tokens of all locks.
     *
     * @param grace the time between TERM and KILL; at most half of {@code ttl}, so that one failed
     *     renewal does no harm
     */
    public static GuardedCommand start(
            Terminal terminal, List<Lease> leases, List<String> words, Duration ttl, Duration grace)
            throws IOException, InterruptedException {
        Limits limits = Limits.of(ttl, grace);
        StandardStreams streams = StandardStreams.ofProcess();
        Lease lease = leases.get(0);
        JsonObject tokens = new JsonObject();
        leases.forEach(one -> tokens.put(one.lock(), one.token()));
        Map<String, String> variables = Map.of(
                "CARABINER_LOCK",
                lease.lock(),
                "CARABINER_TOKEN",
                Long.toString(lease.token()),
                "CARABINER_TOKENS",
                tokens.encode(),
                "CARABINER_LEASE",
                lease.leaseId());
        ProcessBuilder builder = streams.passTo(ExactCommand.of(SignalMask.cleared(words), variables));
        Optional<OrphanGuard> guard = OrphanGuard.start(lease.leaseId(), limits.grace());
        Process process = builder.start();
        streams.handOver();
        GuardedCommand command = new GuardedCommand(terminal, leases, process, guard, limits);
        command.signals.listen();
        return command;
    }

    /** Returns what messages call the lock of a lease. They name it only if there are several. */
    public static String called(Lease lease, List<Lease> all) {
        return all.size() == 1 ? "the lock" : "the lock " + TextTable.printable(lease.lock());
    }

    /** Passes on a signal that asks the command to end. */
    public void signal(String name) {
        signals.end(name);
    }

    /**
     * Waits for the command to end, and returns the exit status. If the command died of a relayed
     * signal, this also ends its descendants. The children of a shell would otherwise run without
     * the lock.
     */
    public int await(Duration atMost) throws InterruptedException {
        int status = awaitEnd(atMost);
        if (signals.hasCaused(status)) {
            end();
        }
        signals.close();
        return status;
    }

    private int awaitEnd(Duration atMost) throws InterruptedException {
        long beganNanos = System.nanoTime();
        while (!process.waitFor(POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS)) {
            if (Duration.ofNanos(System.nanoTime() - beganNanos).compareTo(atMost) >= 0) {
                return ended("the time of --at-most is over");
            }
            for (Lease lease : leases) {
                if (!lease.isHeld()) {
                    return ended(called(lease, leases) + " was lost" + how(lease));
                } else if (lease.remaining().compareTo(grace.plus(lastMoment)) <= 0) {
                    return ended(called(lease, leases) + " cannot be renewed");
                }
            }
        }
        return process.exitValue();
    }

    /**
     * Returns how the lease was lost. The client learns this a moment after the loss; empty if it
     * does not.
     */
    private static String how(Lease lease) throws InterruptedException {
        try {
            Loss loss = lease.lost()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get(POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
            return " (" + loss.name().toLowerCase(Locale.ROOT) + ")";
        } catch (TimeoutException | ExecutionException untold) {
            return "";
        }
    }

    private int ended(String reason) throws InterruptedException {
        terminal.complain(reason + ": terminating the command");
        end();
        return ExitStatus.LOST;
    }

    /** Ends the processes that still run: TERM first, and KILL after the grace. */
    private void end() throws InterruptedException {
        long asked = System.nanoTime();
        tree.running().forEach(ProcessHandle::destroy);
        var _ = signals.resume();
        signals.endGrace();
        while (!tree.running().isEmpty() && !isTimeUp(asked)) {
            Thread.sleep(POLL_INTERVAL_MILLIS); // Polls, because not all of these processes are children of this one.
        }
        kill();
    }

    /** Repeats KILL, because a process may start another just before it dies. */
    private void kill() throws InterruptedException {
        long begun = System.nanoTime();
        Set<ProcessHandle> running = tree.running();
        while (!running.isEmpty() && System.nanoTime() - begun < KILL_TIMEOUT.toNanos()) {
            running.forEach(ProcessHandle::destroyForcibly);
            Thread.sleep(POLL_INTERVAL_MILLIS);
            running = tree.running();
        }
        if (!running.isEmpty()) {
            terminal.complain("still running after KILL: "
                    + running.stream().map(one -> "process " + one.pid()).collect(Collectors.joining(", ")));
        }
    }

    private boolean isTimeUp(long askedNanos) {
        return System.nanoTime() - askedNanos >= grace.toNanos()
                || leases.stream().anyMatch(this::isRunningOut);
    }

    private boolean isRunningOut(Lease lease) {
        boolean wasEndedByOthers = lease.lost().isComplete() && lease.lost().result() != Loss.EXPIRED;
        return !wasEndedByOthers && lease.remaining().compareTo(lastMoment) <= 0;
    }
}
