package dev.carabiner.internal.consensus.leader;

import dev.carabiner.internal.consensus.leader.Occasion.Advantage;
import dev.carabiner.internal.consensus.voters.MemberLiveness;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Tracks for how long each follower has been better than this leader in one respect. */
final class Advantages {
    // Owned by the coordination context.
    private final Map<String, Streak> streaks = new HashMap<>();
    private Optional<Long> handoverNanos = Optional.empty();

    /** The period in which all announcements of a follower showed an advantage. */
    private record Streak(long sinceNanos, long untilNanos) {}

    void onAnnouncement(String follower, boolean isBetter, long nowNanos) {
        streaks.values().removeIf(old -> nowNanos - old.untilNanos() >= MemberLiveness.SILENCE_TIMEOUT.toNanos());
        Streak before = streaks.remove(follower);
        if (isBetter) {
            streaks.put(follower, new Streak(before == null ? nowNanos : before.sinceNanos(), nowNanos));
        }
    }

    void onHandover(long nowNanos) {
        handoverNanos = Optional.of(nowNanos);
    }

    Optional<Advantage> of(String follower, long nowNanos) {
        return Optional.ofNullable(streaks.get(follower))
                .map(streak -> new Advantage(
                        Duration.ofNanos(nowNanos - streak.sinceNanos()),
                        handoverNanos.map(last -> Duration.ofNanos(nowNanos - last))));
    }
}
