package dev.carabiner.internal.cli.process;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/**
 * Passes the signals of this process on to a command, unless they went to the whole process group
 * and so have reached it already, as those of a terminal do. Each signal comes on a thread of its own.
 */
final class SignalRelay {
    /** The time for a sender such as systemd or timeout(1), which signals this process first, and then the rest. */
    private static final Duration GROUP_DELAY = Duration.ofMillis(50);

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    private final ProcessTree tree;
    private final ProcessHandle command;
    private final GroupWitness witness;
    private final BooleanSupplier mayRun;

    /** The signals that are in their {@link #GROUP_DELAY}. Two of one name merge, as in the kernel. */
    private final Set<String> pending = ConcurrentHashMap.newKeySet();
    /** The latest of each name among the signals that end a process. */
    private final Map<String, Received> ends = new ConcurrentHashMap<>();

    private final AtomicReference<Received> request = new AtomicReference<>();
    /** Counts suspensions and continuations. A suspension that was asked for before the latest one is void. */
    private final AtomicLong turn = new AtomicLong();

    /** A signal that this process has received. */
    record Received(String name, boolean byGroup) {
        boolean isTerm() {
            return name.equals("TERM");
        }

        boolean hasReached(ProcessHandle process) {
            return byGroup && Libc.isInOurGroup(process);
        }
    }

    /** @param mayRun whether a command that was suspended may go on */
    SignalRelay(ProcessTree tree, GroupWitness witness, BooleanSupplier mayRun) {
        this.tree = tree;
        this.command = tree.command().toHandle();
        this.witness = witness;
        this.mayRun = mayRun;
    }

    /**
     * From now on also passes on the signals that do not end a process. Not before the command has
     * started, because until then they shall have their usual effect on this process.
     */
    void listen() {
        witness.begin();
        Signals.listenToOthers(this::notify, this::suspend);
    }

    /** Passes on a signal that ends a process, unless that gives it another meaning. */
    void end(String name) {
        receive(name).ifPresent(signal -> {
            ends.put(name, signal);
            if (Signals.isRequest(name)) {
                request.set(signal);
            }
            pass(signal);
        });
    }

    /** Returns the latest signal by which a person or a supervisor asked this process to end. */
    Optional<Received> request() {
        return Optional.ofNullable(request.get());
    }

    /** As {@link #request}, and forgets it. */
    Optional<Received> takeRequest() {
        return Optional.ofNullable(request.getAndSet(null));
    }

    /** Returns the signal that this exit status of the command names, if this process received it. */
    Optional<Received> causeOf(int status) {
        return ends.values().stream()
                .filter(signal -> Signals.exitStatus(signal.name()) == status)
                .findAny();
    }

    private void notify(String name) {
        if (!name.equals("CONT")) {
            receive(name).ifPresent(this::pass);
            return;
        }
        turn.incrementAndGet();
        if (mayRun.getAsBoolean()) {
            tree.running().forEach(one -> Signals.send("CONT", one));
        }
    }

    /**
     * Suspends the job, and then this process, which stops renewing the lock. A command that has
     * received the signal itself may first tidy its terminal, or refuse. If it does not stop within a
     * second, neither does this process. Those that ignore the signal run on, such as the watchdog of
     * a nested lock.
     */
    private void suspend(String name) {
        long askedIn = turn.get();
        boolean isWanted = receive(name)
                .filter(signal -> !signal.hasReached(command) || stopsSoon())
                .isPresent();
        if (isWanted && turn.compareAndSet(askedIn, askedIn + 1)) {
            tree.running().stream()
                    .filter(one -> ProcessStat.of(one.pid())
                            .filter(stat -> stat.ignores(Signals.number(name)))
                            .isEmpty())
                    .forEach(one -> Signals.send("STOP", one));
            Signals.send("STOP", ProcessHandle.current());
        }
    }

    private boolean stopsSoon() {
        long begun = System.nanoTime();
        while (!ProcessStat.of(command.pid()).map(ProcessStat::isSuspended).orElse(true)) {
            if (System.nanoTime() - begun >= STOP_TIMEOUT.toNanos()) {
                return false;
            }
            pause(POLL_INTERVAL);
        }
        return true;
    }

    /** Returns nothing if the signal merges with an earlier one. */
    private Optional<Received> receive(String name) {
        if (!pending.add(name)) {
            return Optional.empty();
        }
        pause(GROUP_DELAY);
        pending.remove(name);
        return Optional.of(new Received(name, witness.hasReceived(name)));
    }

    private void pass(Received signal) {
        if (!signal.hasReached(command)) {
            Signals.send(signal.name(), command);
        }
    }

    private static void pause(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }
}
