package dev.carabiner.internal.holder.recipes;

import dev.carabiner.Participant;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Decides whom one participant counts for its quota. It has no clock, thread or I/O.
 *
 * <p>A process in a crash loop joins again and again, and each of its places lasts for a time to
 * live. It would get most of the partitions, and run none. So if two younger participants in a row
 * have gone soon after they joined, the next ones count only after a probation. Participants need
 * not agree on this, because one that counts fewer others only raises its own quota.
 */
final class Probation {
    private static final Duration MIN_LENGTH = Duration.ofSeconds(30);

    /** Short lives are remembered for so many times the length of the probation. */
    private static final int MEMORY_FACTOR = 4;

    private final long lengthNanos;

    /** When each participant was first seen, by token. */
    private final TreeMap<Long, Long> sinceNanos = new TreeMap<>();

    private long shortLivedToken;
    private long shortLivedNanos;
    private boolean active;

    /** @param ttl that of the places */
    Probation(Duration ttl, long nowNanos) {
        this.lengthNanos = Math.max(MIN_LENGTH.toNanos(), 3 * ttl.toNanos());
        this.shortLivedNanos = nowNanos - MEMORY_FACTOR * lengthNanos;
    }

    /** @param all in the order of their tokens; one of them has {@code ownToken} */
    List<Participant> counted(List<Participant> all, long ownToken, long nowNanos) {
        Set<Long> tokens = all.stream().map(Participant::token).collect(Collectors.toSet());
        Map<Long, Long> gone = new TreeMap<>(sinceNanos);
        gone.keySet().removeAll(tokens);
        sinceNanos.keySet().retainAll(tokens);
        tokens.forEach(token -> sinceNanos.putIfAbsent(token, nowNanos));
        active &= remembers(nowNanos);
        gone.forEach((token, since) -> {
            if (token > ownToken && nowNanos - since < lengthNanos) {
                livedShortly(token, nowNanos);
            }
        });
        return all.stream()
                .filter(one -> !active || one.token() <= ownToken || !isNew(one.token(), nowNanos))
                .toList();
    }

    private void livedShortly(long token, long nowNanos) {
        Long nextThatStays = sinceNanos.higherKey(Math.min(token, shortLivedToken));
        boolean inARow = nextThatStays == null || nextThatStays > Math.max(token, shortLivedToken);
        active |= inARow && remembers(nowNanos);
        shortLivedToken = token;
        shortLivedNanos = nowNanos;
    }

    private boolean remembers(long nowNanos) {
        return nowNanos - shortLivedNanos < MEMORY_FACTOR * lengthNanos;
    }

    /** Whether a participant has yet to show that it stays. */
    boolean isNew(long token, long nowNanos) {
        return nowNanos - sinceNanos.getOrDefault(token, nowNanos) < lengthNanos;
    }
}
