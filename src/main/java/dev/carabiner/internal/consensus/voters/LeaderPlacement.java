package dev.carabiner.internal.consensus.voters;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds a voter that should lead instead of this one, because it hears more members. A member that
 * does not reach the leader cannot use the registers, even if it reaches all others.
 */
public final class LeaderPlacement {
    /** Longer than two voters can disagree about a member that has died. */
    static final Duration DELAY = Duration.ofSeconds(2);

    /** How often this member gives up the lead at most. */
    static final Duration INTERVAL = Duration.ofSeconds(10);

    private final Map<String, Advantage> advantages = new HashMap<>();
    private Optional<Long> movedNanos = Optional.empty();

    /** From when to when a voter has said, without a pause, that it hears more members. */
    private record Advantage(long sinceNanos, long untilNanos) {}

    /** Takes news of a follower. Returns whether it should lead now. */
    public boolean shouldLead(String follower, boolean hearsMore, long nowNanos) {
        advantages.values().removeIf(old -> nowNanos - old.untilNanos() >= MemberLiveness.SILENCE_TIMEOUT.toNanos());
        Advantage before = advantages.remove(follower);
        if (!hearsMore) {
            return false;
        }
        long since = before == null ? nowNanos : before.sinceNanos();
        advantages.put(follower, new Advantage(since, nowNanos));
        boolean moves = nowNanos - since >= DELAY.toNanos()
                && movedNanos
                        .filter(last -> nowNanos - last < INTERVAL.toNanos())
                        .isEmpty();
        if (moves) {
            movedNanos = Optional.of(nowNanos);
        }
        return moves;
    }
}
