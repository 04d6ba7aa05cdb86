package dev.carabiner.internal.cli.process;

import static java.util.stream.Collectors.joining;

import dev.carabiner.Lease;
import dev.carabiner.internal.cli.process.SignalRelay.Received;
import dev.carabiner.internal.cli.terminal.ExitStatus;
import dev.carabiner.internal.cli.terminal.StandardStreams;
import dev.carabiner.internal.cli.terminal.Terminal;
import dev.carabiner.internal.cli.terminal.TextTable;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * A command that runs under leases. Together with all processes that it starts it is the job, and
 * no process of the job runs without the lock: {@link #await} returns when the last one has ended.
 * If a lease cannot be kept, they get TERM, and then KILL, in time before another client can be
 * granted the lock. A {@link Watchdog} sees to that if this process dies or is suspended.
 */
public final class GuardedCommand {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    /** Between two scans, which reap dead orphans, and tell the watchdog of new processes. */
    private static final Duration SCAN_INTERVAL = Duration.ofSeconds(1);
    /** How long after the command's end the signal that caused it may become known here. */
    private static final Duration SIGNAL_DELAY = Duration.ofMillis(200);
    /** The kernel cannot kill a process that waits for a lost disk, or that belongs to another user. */
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(5);

    private static final int NAMED_LIMIT = 5;

    private final Terminal terminal;
    private final LeaseTime time;
    private final Watchdog watchdog;
    private final GroupWitness witness;
    private final ProcessTree tree;
    private final SignalRelay signals;
    private final long begunNanos = System.nanoTime();

    // Owned by the thread that awaits the job.
    private Set<ProcessHandle> scanned;
    private long scannedNanos = begunNanos;

    private GuardedCommand(
            Terminal terminal, LeaseTime time, Watchdog watchdog, GroupWitness witness, ProcessTree tree) {
        this.terminal = terminal;
        this.time = time;
        this.watchdog = watchdog;
        this.witness = witness;
        this.tree = tree;
        this.signals = new SignalRelay(tree, witness, time::isHeld);
        this.scanned = Set.of(tree.command().toHandle());
    }

    /**
     * Starts the command, with the streams of this process and variables that name the first lock, its
     * token and its lease, and the tokens of all locks.
     *
     * @param grace the time between TERM and KILL
     */
    public static GuardedCommand start(
            Terminal terminal, List<Lease> leases, List<String> words, Duration ttl, Duration grace)
            throws IOException, InterruptedException {
        LeaseTime time = new LeaseTime(leases, ttl, grace);
        StandardStreams streams = StandardStreams.ofProcess();
        ProcessBuilder builder = streams.passTo(ExactCommand.of(words, variables(leases)));
        Watchdog watchdog = Watchdog.start(leases.getFirst().leaseId(), time.grace());
        GroupWitness witness = GroupWitness.start();
        Set<ProcessHandle> strangers = ProcessTree.prepare();
        watchdog.spare(strangers);
        watchdog.watch(Set.of(), time.untilKill());
        GuardedCommand command;
        try {
            command =
                    new GuardedCommand(terminal, time, watchdog, witness, new ProcessTree(builder.start(), strangers));
        } catch (IOException notStarted) {
            watchdog.dismiss();
            witness.dismiss();
            throw notStarted;
        }
        command.signals.listen();
        streams.handOver();
        return command;
    }

    private static Map<String, String> variables(List<Lease> leases) {
        Lease first = leases.getFirst();
        JsonObject tokens = new JsonObject();
        leases.forEach(lease -> tokens.put(lease.lock(), lease.token()));
        return Map.of(
                "CARABINER_LOCK",
                first.lock(),
                "CARABINER_TOKEN",
                Long.toString(first.token()),
                "CARABINER_TOKENS",
                tokens.encode(),
                "CARABINER_LEASE",
                first.leaseId());
    }

    /** Returns what messages call the lock of a lease. They name it only if there are several. */
    public static String called(Lease lease, List<Lease> all) {
        return all.size() == 1 ? "the lock" : "the lock " + TextTable.printable(lease.lock());
    }

    /** Passes on a signal that would end this process. */
    public void signal(String name) {
        signals.end(name);
    }

    /** Waits for the job to end, and returns the exit status. */
    public int await(Duration atMost) throws InterruptedException {
        int status;
        try {
            status = supervise(atMost);
            Optional<String> doubt = time.reasonToDoubt()
                    .or(() -> watchdog.wasDue() ? Optional.of("the lock was renewed too late") : Optional.empty());
            if (doubt.isPresent()) {
                terminal.complain(doubt.get() + ": the command may not have finished");
                status = ExitStatus.LOST;
            }
        } catch (MustEnd overdue) {
            terminal.complain(overdue.getMessage() + ": terminating the command");
            end(_ -> true);
            status = ExitStatus.LOST;
        }
        watchdog.dismiss(); // Not after a failure: this process then exits, and the watchdog ends the job.
        witness.dismiss();
        return status;
    }

    /** Waits for what the command has left behind, as flock(1) does. If a signal asks the job to end, ends that too. */
    private int supervise(Duration atMost) throws InterruptedException, MustEnd {
        guardUntil(() -> !tree.command().isAlive(), atMost);
        int status = tree.command().exitValue();
        long endedNanos = System.nanoTime();
        guardUntil(() -> tree.hasEnded() || hasPassed(SIGNAL_DELAY, endedNanos), atMost);
        if (tree.hasEnded()) {
            return status;
        }
        // A command that succeeds after HUP or INT has given the signal another meaning, such as to reload.
        Optional<Received> asked = signals.takeRequest().filter(signal -> status != 0 || signal.isTerm());
        Optional<Received> cause = signals.causeOf(status).or(() -> asked);
        if (cause.isPresent()) {
            endAfter(cause.get());
            return status;
        }
        terminal.complain("the command has ended; keeping the lock for " + named(tree.running()));
        guardUntil(() -> tree.hasEnded() || signals.request().isPresent(), atMost);
        Optional<Received> request = signals.request();
        if (request.isPresent()) {
            endAfter(request.get());
            return Signals.exitStatus(request.get().name());
        }
        return status;
    }

    private void guardUntil(BooleanSupplier isDone, Duration atMost) throws InterruptedException, MustEnd {
        while (!isDone.getAsBoolean()) {
            Optional<String> reason =
                    hasPassed(atMost, begunNanos) ? Optional.of("the time of --at-most is over") : time.reasonToEnd();
            if (reason.isPresent()) {
                throw new MustEnd(reason.get());
            }
            poll();
        }
    }

    /** Keeps the watchdog up to date, and waits a moment. Polls, because no event tells of most processes. */
    private void poll() throws InterruptedException {
        if (hasPassed(SCAN_INTERVAL, scannedNanos)) {
            scanned = tree.running();
            scannedNanos = System.nanoTime();
        }
        watchdog.watch(scanned, time.untilKill());
        if (tree.command().isAlive()) {
            var _ = tree.command().waitFor(POLL_INTERVAL);
        } else {
            Thread.sleep(POLL_INTERVAL);
        }
    }

    /** Many programs take a second TERM as the order to stop at once, so each gets only one. */
    private void endAfter(Received signal) throws InterruptedException {
        end(process -> !(signal.isTerm() && signal.hasReached(process)));
    }

    /** Ends the processes that still run: TERM first, and KILL after the grace. */
    private void end(Predicate<ProcessHandle> needsTerm) throws InterruptedException {
        long askedNanos = System.nanoTime();
        watchdog.endGrace();
        if (time.untilKill().isPositive()) { // Otherwise a suspended process must not run again.
            Set<ProcessHandle> running = tree.running();
            running.stream().filter(needsTerm).forEach(ProcessHandle::destroy);
            running.forEach(process -> Signals.send("CONT", process));
        }
        while (!tree.hasEnded()
                && !hasPassed(time.grace(), askedNanos)
                && time.untilKill().isPositive()) {
            poll();
        }
        kill();
    }

    /** Repeats KILL, because a process may start another just before it dies. A survivor keeps the lock. */
    private void kill() throws InterruptedException {
        long killedNanos = System.nanoTime();
        while (!tree.hasEnded() && !hasPassed(KILL_TIMEOUT, killedNanos)) {
            tree.running().forEach(ProcessHandle::destroyForcibly);
            Thread.sleep(POLL_INTERVAL);
        }
        if (!tree.hasEnded()) {
            terminal.complain("still running after KILL: " + named(tree.running()));
        }
        while (!tree.hasEnded() && time.isHeld()) {
            poll();
        }
    }

    private static boolean hasPassed(Duration time, long sinceNanos) {
        return Duration.ofNanos(System.nanoTime() - sinceNanos).compareTo(time) >= 0;
    }

    private static String named(Set<ProcessHandle> processes) {
        String more = processes.size() > NAMED_LIMIT ? " and " + (processes.size() - NAMED_LIMIT) + " more" : "";
        return processes.stream()
                .sorted()
                .limit(NAMED_LIMIT)
                .map(one -> "process " + one.pid())
                .collect(joining(", ", "", more));
    }

    /** The job may not go on; the message says why. */
    private static final class MustEnd extends Exception {
        private static final long serialVersionUID = 1;

        MustEnd(String reason) {
            super(reason);
        }
    }
}
