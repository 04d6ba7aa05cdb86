package dev.carabiner.internal.consensus.leader;

import dev.carabiner.internal.base.timing.Backoff;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Tracks which members have been healthy for long enough to take a seat for their priority. The
 * delay doubles each time that one soon loses its seat again, until it outlasts a crash loop.
 *
 * <p>Every member tracks this, because the one that crashes is usually the leader.
 */
final class PromotionDelays {
    private static final Duration FIRST_DELAY = Duration.ofSeconds(30);

    /** The longest delay. A member starts afresh after it has voted, or been away, for so long. */
    private static final Duration DELAY_LIMIT = Duration.ofMinutes(16);

    // Owned by the coordination context.
    private final Map<String, Entry> byName = new HashMap<>();

    private static final class Entry {
        private final Backoff delays = new Backoff(FIRST_DELAY, DELAY_LIMIT);
        private String id = "";
        private boolean votes;
        private Duration delay = FIRST_DELAY;
        private Duration seenAt = Duration.ZERO;
        private Duration seatedAt = Duration.ZERO;
        private Duration healthySince = Duration.ZERO;

        void setVotes(boolean votesNow, Duration now) {
            if (!votes) {
                seatedAt = now;
            } else if (!votesNow) {
                if (now.minus(seatedAt).compareTo(DELAY_LIMIT) >= 0) {
                    delays.reset();
                }
                delay = delays.next();
                healthySince = now;
            }
            votes = votesNow;
        }
    }

    /** Records that a member with a priority is connected. Its name outlasts a restart. */
    void onSeen(String name, String id, Duration now) {
        Entry entry = byName.computeIfAbsent(name, first -> new Entry());
        entry.seenAt = now;
        if (!entry.id.equals(id)) {
            entry.id = id;
            entry.healthySince = now;
        }
    }

    void tick(List<String> voters, Predicate<String> isHealthy, Duration now) {
        byName.values().removeIf(entry -> now.minus(entry.seenAt).compareTo(DELAY_LIMIT) >= 0);
        for (Entry entry : byName.values()) {
            entry.setVotes(voters.contains(entry.id), now);
            if (!isHealthy.test(entry.id)) {
                entry.healthySince = now;
            }
        }
    }

    /** Returns the ids of the spares whose delay is over. */
    List<String> passed(Duration now) {
        return byName.values().stream()
                .filter(entry -> !entry.votes && now.minus(entry.healthySince).compareTo(entry.delay) >= 0)
                .map(entry -> entry.id)
                .toList();
    }
}
