package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.Push;
import dev.carabiner.internal.values.LeaseKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The pushes that owners have sent, whether or not they arrived. */
final class SentPushes {
    /** An owner that ends one lease again and again would fill the heap before the run is judged. */
    private static final int PUSH_LIMIT = 10_000;

    /** A push as an owner sent it. */
    record Sent(String owner, Push push, long atNanos) {}

    // Owned by the simulation, which has one thread.
    private final Map<LeaseKey, List<Sent>> byKey = new HashMap<>();

    void add(Sent sent) {
        List<Sent> ofLease = byKey.computeIfAbsent(sent.push().key(), first -> new ArrayList<>());
        ofLease.add(sent);
        if (ofLease.size() > PUSH_LIMIT) {
            throw new AssertionError("more than " + PUSH_LIMIT + " pushes for one lease, such as " + sent);
        }
    }

    Stream<Sent> of(LeaseKey key) {
        return byKey.getOrDefault(key, List.of()).stream();
    }

    Stream<Push.GrantedFromQueue> grants() {
        return byKey.values().stream()
                .flatMap(List::stream)
                .flatMap(
                        sent -> sent.push() instanceof Push.GrantedFromQueue grant ? Stream.of(grant) : Stream.empty());
    }

    /** Whether an owner sent word within this span, both ends included, that this wait has ended. */
    boolean hasEndOfWait(LeaseKey key, long fromNanos, long untilNanos) {
        return of(key).anyMatch(sent ->
                sent.push() instanceof Push.WaitEnded && sent.atNanos() >= fromNanos && sent.atNanos() <= untilNanos);
    }
}
