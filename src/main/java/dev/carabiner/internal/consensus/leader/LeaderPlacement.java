package dev.carabiner.internal.consensus.leader;

import dev.carabiner.internal.consensus.voters.MemberLiveness;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Lets the lead move only to a follower whose advantage lasts, and not too often. */
public final class LeaderPlacement {
    /** The shortest time between two handovers by this member. */
    static final Duration HANDOVER_INTERVAL = Duration.ofSeconds(10);

    private final Duration delay;
    private final Map<String, Advantage> advantages = new HashMap<>();
    private Optional<Long> movedNanos = Optional.empty();

    /** The period in which all announcements of a voter showed an advantage. */
    private record Advantage(long sinceNanos, long untilNanos) {}

    /** @param delay how long an advantage must last */
    public LeaderPlacement(Duration delay) {
        this.delay = delay;
    }

    /** Records an announcement of a follower. Returns whether the follower should lead now. */
    public boolean shouldLead(String follower, boolean isBetter, long nowNanos) {
        advantages.values().removeIf(old -> nowNanos - old.untilNanos() >= MemberLiveness.SILENCE_TIMEOUT.toNanos());
        Advantage before = advantages.remove(follower);
        if (!isBetter) {
            return false;
        }
        long since = before == null ? nowNanos : before.sinceNanos();
        advantages.put(follower, new Advantage(since, nowNanos));
        boolean moves = nowNanos - since >= delay.toNanos()
                && movedNanos
                        .filter(last -> nowNanos - last < HANDOVER_INTERVAL.toNanos())
                        .isEmpty();
        if (moves) {
            movedNanos = Optional.of(nowNanos);
        }
        return moves;
    }
}
