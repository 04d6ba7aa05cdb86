package dev.carabiner.campaigns.live;

import dev.carabiner.ChildProcess;
import dev.carabiner.campaigns.live.PodEvent.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/** One process of {@link PodApplication}, in a network namespace that no other has used. */
final class Pod {
    /** As in Kubernetes. */
    private static final Duration TERMINATION_TIMEOUT = Duration.ofSeconds(30);

    private static final int CALLS_AS_PROOF = 5;

    private final int ordinal;
    private final int number;
    private final String host;
    private final ChildProcess child;

    // Owned by the thread of the test.
    private final List<PodEvent> events = new ArrayList<>();
    private OptionalLong endNanos = OptionalLong.empty();

    Pod(int ordinal, int number, String host, ChildProcess child) {
        this.ordinal = ordinal;
        this.number = number;
        this.host = host;
        this.child = child;
    }

    /** The number in its name. In a StatefulSet, its successor has the same. */
    int ordinal() {
        return ordinal;
    }

    /** The number of its namespace. */
    int number() {
        return number;
    }

    String host() {
        return host;
    }

    /** Whether the test has not ended it. */
    boolean isWanted() {
        return endNanos.isEmpty();
    }

    boolean isAlive() {
        return child.process().isAlive();
    }

    /** Whether each of its callers of locks and the counter has begun and finished several calls since then. */
    boolean hasWorkedSince(long nanos) {
        return Stream.of(Kind.GRANTED, Kind.GRANTED_FREE, Kind.COUNTED)
                .allMatch(kind -> callsSince(kind, nanos) >= CALLS_AS_PROOF);
    }

    /** Counts the calls that it has begun and finished since then. */
    long callsSince(Kind kind, long nanos) {
        return history().all(kind).filter(call -> call.dueNanos() > nanos).count();
    }

    /** The addresses that its Hazelcast lists; none before that has started. */
    Set<String> view() {
        return history()
                .all(Kind.VIEW)
                .reduce((older, newer) -> newer)
                .map(PodEvent::members)
                .orElse(Set.of());
    }

    PodHistory history() {
        // Before the reading: a pod prints before it releases, so a hold that is open then has lasted until now.
        long nowNanos = System.nanoTime();
        events.addAll(child.out().stream()
                .filter(line -> line.startsWith(PodEvent.PREFIX))
                .skip(events.size())
                .map(PodEvent::parse)
                .toList());
        return new PodHistory(host, events, endNanos.orElse(nowNanos));
    }

    void kill() {
        endNanos = OptionalLong.of(System.nanoTime());
        child.close();
    }

    /** Sends all SIGTERM at once, and kills those that do not end in time. */
    static void terminate(List<Pod> pods) {
        terminate(pods, () -> {});
    }

    /** @param meanwhile runs right after the signals */
    static void terminate(List<Pod> pods, Runnable meanwhile) {
        pods.forEach(pod -> pod.child.terminate());
        long deadlineNanos = System.nanoTime() + TERMINATION_TIMEOUT.toNanos();
        meanwhile.run();
        while (pods.stream().anyMatch(Pod::isAlive) && System.nanoTime() - deadlineNanos < 0) {
            Recovery.sleep(50);
        }
        pods.forEach(Pod::kill);
    }

    @Override
    public String toString() {
        return host;
    }
}
