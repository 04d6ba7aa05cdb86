package dev.carabiner.internal.cli.process;

import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toUnmodifiableSet;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    /** @param strangers from {@link #prepare}; this process must start no further one but the command */
    ProcessTree(Process command, Set<ProcessHandle> strangers) {
        this.command = command;
        this.strangers = strangers;
        known.add(command.toHandle());
    }

    /** From now on this process adopts orphans. Returns the children that it has already. */
    static Set<ProcessHandle> prepare() {
        Libc.adoptOrphans();
        return ProcessHandle.current().children().collect(toUnmodifiableSet());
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
        ProcessHandle self = ProcessHandle.current();
        // Only one call of descendants, because each reads the whole table.
        Map<Optional<ProcessHandle>, List<ProcessHandle>> byParent =
                self.descendants().filter(not(strangers::contains)).collect(groupingBy(ProcessHandle::parent));
        List<ProcessHandle> children = byParent.getOrDefault(Optional.of(self), List.of());
        Deque<ProcessHandle> found = new ArrayDeque<>(children);
        while (!found.isEmpty()) {
            ProcessHandle next = found.remove();
            known.add(next);
            found.addAll(byParent.getOrDefault(Optional.of(next), List.of()));
        }
        known.removeIf(not(ProcessTree::isRunning));
        children.stream()
                .filter(child -> !known.contains(child) && child.pid() != command.pid()) // The JDK reaps that one.
                .forEach(Libc::reap);
        return !children.isEmpty() || !known.isEmpty();
    }

    /** The JDK takes a zombie for alive. */
    private static boolean isRunning(ProcessHandle process) {
        return process.isAlive()
                && !ProcessStat.of(process.pid()).map(ProcessStat::isDead).orElse(false);
    }
}
