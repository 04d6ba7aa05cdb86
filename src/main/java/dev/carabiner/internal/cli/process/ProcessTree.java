package dev.carabiner.internal.cli.process;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * A process and all that it has started. Remembers each process that it has seen, because those
 * whose parent ends are no longer descendants. Threads may share it.
 */
final class ProcessTree {
    private final Set<ProcessHandle> seen = ConcurrentHashMap.newKeySet();

    ProcessTree(ProcessHandle root) {
        seen.add(root);
    }

    /** Remembers the present descendants. */
    void scan() {
        Set.copyOf(seen).forEach(one -> one.descendants().forEach(seen::add));
    }

    Set<ProcessHandle> running() {
        scan();
        return seen.stream().filter(ProcessTree::isRunning).collect(Collectors.toUnmodifiableSet());
    }

    /**
     * The JDK takes a zombie for alive. Zombies stay for ever if the first process of a container
     * does not reap them, and a Java program cannot.
     */
    private static boolean isRunning(ProcessHandle process) {
        return process.isAlive()
                && !ProcessStat.of(process.pid()).map(ProcessStat::isDead).orElse(false);
    }
}
