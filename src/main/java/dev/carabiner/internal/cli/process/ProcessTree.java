package dev.carabiner.internal.cli.process;

import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.toUnmodifiableSet;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A command and all that it has started. On Linux, this process adopts those whose parent ends, so
 * none escapes, not even a daemon. Elsewhere, such a process is known only if a scan saw it before.
 * Threads may share a tree.
 */
final class ProcessTree {
    private final Process command;
    /** Children that are older than the command, such as those of a shell that this process replaced. */
    private final Set<ProcessHandle> strangers;

    // Guarded by this.
    private final Set<ProcessHandle> known = new HashSet<>();

    private ProcessTree(Process command, Set<ProcessHandle> strangers) {
        this.command = command;
        this.strangers = strangers;
        known.add(command.toHandle());
    }

    /** Starts the command. This process must start no other one afterward. */
    static ProcessTree start(ProcessBuilder command) throws IOException {
        Libc.adoptOrphans();
        Set<ProcessHandle> strangers = ProcessHandle.current().children().collect(toUnmodifiableSet());
        return new ProcessTree(command.start(), strangers);
    }

    Process command() {
        return command;
    }

    /** Returns the processes that run. Reads the system's whole table of processes. */
    synchronized Set<ProcessHandle> running() {
        var _ = scan();
        return Set.copyOf(known);
    }

    /** Whether all processes have ended. Cheap while one that is known still runs. */
    synchronized boolean hasEnded() {
        return known.stream().noneMatch(ProcessTree::isRunning) && !scan();
    }

    /**
     * Returns whether it found a process. A dead child counts too, this once, because it may have
     * left an orphan behind while the scan was under way.
     */
    private boolean scan() {
        List<ProcessHandle> children = ProcessHandle.current()
                .children()
                .filter(not(strangers::contains))
                .toList();
        known.addAll(children);
        known.removeIf(not(ProcessTree::isRunning));
        children.stream()
                .filter(child -> !known.contains(child) && child.pid() != command.pid()) // The JDK reaps that one.
                .forEach(Libc::reap);
        List<ProcessHandle> roots = known.stream()
                .filter(one -> one.parent().filter(known::contains).isEmpty())
                .toList();
        roots.forEach(root -> root.descendants().filter(ProcessTree::isRunning).forEach(known::add));
        return !children.isEmpty() || !known.isEmpty();
    }

    /** The JDK takes a zombie for alive. */
    private static boolean isRunning(ProcessHandle process) {
        return process.isAlive()
                && !ProcessStat.of(process.pid()).map(ProcessStat::isDead).orElse(false);
    }
}
