package dev.carabiner.internal.consensus.voters;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds a voter that should lead instead of this one, because it reaches more members. A member
 * that does not reach the leader cannot use the registers, even if it reaches all others.
 */
public final class LeaderPlacement {
    /** How long an advantage must last: longer than two voters can disagree about a dead member. */
    static final Duration HANDOVER_DELAY = Duration.ofSeconds(2);

    /** The shortest time between two handovers by this member. */
    static final Duration HANDOVER_INTERVAL = Duration.ofSeconds(10);

    private final Map<String, Advantage> advantages = new HashMap<>();
    private Optional<Long> movedNanos = Optional.empty();

    /** The period in which all announcements of a voter showed that it reaches more members. */
    private record Advantage(long sinceNanos, long untilNanos) {}

    /** Records an announcement of a follower. Returns whether the follower should lead now. */
    public boolean shouldLead(String follower, boolean reachesMore, long nowNanos) {
        advantages.values().removeIf(old -> nowNanos - old.untilNanos() >= MemberLiveness.SILENCE_TIMEOUT.toNanos());
        Advantage before = advantages.remove(follower);
        if (!reachesMore) {
            return false;
        }
        long since = before == null ? nowNanos : before.sinceNanos();
        advantages.put(follower, new Advantage(since, nowNanos));
        boolean moves = nowNanos - since >= HANDOVER_DELAY.toNanos()
                && movedNanos
                        .filter(last -> nowNanos - last < HANDOVER_INTERVAL.toNanos())
                        .isEmpty();
        if (moves) {
            movedNanos = Optional.of(nowNanos);
        }
        return moves;
    }
}
