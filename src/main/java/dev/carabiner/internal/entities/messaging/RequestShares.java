package dev.carabiner.internal.entities.messaging;

import dev.carabiner.internal.protocol.LockFailures;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Divides a member's room for requests to entities by dynamic thresholds: each party may hold a
 * multiple of what is still free. So one alone gets most of the room, and leaves some for a
 * newcomer. Rivals approach equal shares as their requests end. Pure.
 */
final class RequestShares {
    private static final int BYTE_LIMIT = 32 << 20;

    /** What each request counts for at least, so that there are no more than 10,000. */
    private final long leastBytes;

    private final Map<Party, Long> held = new HashMap<>();
    private long free;

    /** @param heapBytes the share of the heap that the requests may take, if that is below 32 MiB */
    RequestShares(long heapBytes) {
        this.free = Math.min(heapBytes, BYTE_LIMIT);
        this.leastBytes = free / 10_000;
    }

    /**
     * A group of requests that may hold {@code factor} times the free room. A narrower group has a
     * smaller factor, so it leaves room for others within the wider group.
     */
    private record Party(String what, int factor, List<String> names) {}

    /**
     * Takes room for a request, and returns what gives it back.
     *
     * @throws OperationFailure {@code too_many}
     */
    Runnable take(String subject, String entity, String key, int bytes) {
        long cost = Math.max(bytes, leastBytes);
        List<Party> parties = List.of(
                new Party("from this subject to this key", 3, List.of(subject, entity, key)),
                new Party("from this subject to this type", 5, List.of(subject, entity)),
                new Party("from this subject", 9, List.of(subject)),
                new Party("to this key", 19, List.of(entity, key)),
                new Party("to this type", 49, List.of(entity)));
        for (Party party : parties) {
            if (held.getOrDefault(party, 0L) >= party.factor() * (free - cost)) {
                throw LockFailures.saturated("messages for entities at this member: too many " + party.what()
                        + " (expected: fewer in flight)");
            }
        }

        add(parties, cost);
        return () -> add(parties, -cost);
    }

    private void add(List<Party> parties, long bytes) {
        free -= bytes;
        for (Party party : parties) {
            held.merge(party, bytes, Long::sum);
            held.remove(party, 0L);
        }
    }
}
