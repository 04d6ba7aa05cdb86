package dev.carabiner.internal.cli.process;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Passes the signals of this process on to a command, through the command's {@link OrphanGuard}.
 * Without a shell there is no guard, and the command gets TERM in place of each signal that would
 * end it. Each signal comes on a thread of its own.
 */
final class SignalRelay {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);
    private static final long POLL_INTERVAL_MILLIS = 5;

    private static final System.Logger LOG = System.getLogger(SignalRelay.class.getName());

    private final ProcessHandle command;
    private final ProcessTree tree;
    private final Optional<OrphanGuard> guard;
    private final BooleanSupplier mayRun;
    private final Set<Integer> statuses = ConcurrentHashMap.newKeySet();

    /**
     * @param tree the processes of the command
     * @param mayRun whether a command that was suspended may go on
     */
    SignalRelay(ProcessHandle command, ProcessTree tree, Optional<OrphanGuard> guard, BooleanSupplier mayRun) {
        this.command = command;
        this.tree = tree;
        this.guard = guard;
        this.mayRun = mayRun;
    }

    /**
     * From now on also passes on the signals that do not end a process. Not before the command has
     * started, because until then they shall have their usual effect on this process.
     */
    void listen() {
        boolean _ = order(shell -> shell.watch(command));
        Signals.listenToOthers(this::notify, this::suspend);
    }

    /**
     * Passes on a signal that asks the command to end, unless the terminal has sent it there too.
     */
    void end(String name) {
        if (Signals.isFromTerminal(name)) {
            return;
        }
        tree.scan(); // Some of these processes may lose their parent now.
        statuses.add(Signals.exitStatus(name));
        if (!send(name, Set.of(command))) {
            boolean asked = command.destroy();
            LOG.log(System.Logger.Level.DEBUG, "TERM in place of {0}: {1}", name, asked);
        }
    }

    /** Whether the exit status of the command says that a signal ended it that was passed on. */
    boolean hasCaused(int status) {
        return statuses.contains(status);
    }

    private void notify(String name) {
        if (name.equals("CONT")) {
            var _ = mayRun.getAsBoolean() && resume();
        } else if (!Signals.isFromTerminal(name)) {
            var _ = send(name, Set.of(command));
        }
    }

    /**
     * Suspends the command's processes, and then this process, which stops renewing the lock. If
     * the signal came from a terminal, the command has received it too, and may ignore it. This
     * process suspends itself only if the command has stopped within a second.
     */
    private void suspend(String name) {
        var _ = Signals.isFromTerminal(name) || send("STOP", tree.running());
        try {
            if (isSuspendedSoon()) {
                var _ = send("STOP", Set.of(ProcessHandle.current()));
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isSuspendedSoon() throws InterruptedException {
        long begun = System.nanoTime();
        while (!ProcessStat.of(command.pid()).map(ProcessStat::isSuspended).orElse(false)) {
            if (System.nanoTime() - begun >= STOP_TIMEOUT.toNanos()) {
                return false;
            }
            TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MILLIS);
        }
        return true;
    }

    /** Lets suspended processes go on, also so that they can end when they are asked to. */
    boolean resume() {
        Set<ProcessHandle> running = tree.running();
        return running.isEmpty() || send("CONT", running);
    }

    private boolean send(String signal, Collection<ProcessHandle> processes) {
        return order(shell -> shell.signal(signal, processes));
    }

    /** From now on, if this process dies, the command is killed at once. */
    void endGrace() {
        boolean _ = order(OrphanGuard::endGrace);
    }

    /** Must be called when the command has ended. Signals then have no effect. */
    void close() {
        boolean _ = order(OrphanGuard::close);
    }

    private boolean order(Order order) {
        try {
            if (guard.isPresent()) {
                order.to(guard.get());
            }
            return guard.isPresent();
        } catch (IOException gone) {
            LOG.log(System.Logger.Level.DEBUG, "the guard of the command has ended", gone);
            return false;
        }
    }

    @FunctionalInterface
    private interface Order {
        void to(OrphanGuard guard) throws IOException;
    }
}
