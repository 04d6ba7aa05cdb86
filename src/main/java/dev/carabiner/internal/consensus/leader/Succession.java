package dev.carabiner.internal.consensus.leader;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/** Ranks the voters as leaders: by reach, then health, then priority, then distance. Pure. */
final class Succession {
    /** A smaller difference in distance does not count. */
    private static final Duration LEAST_GAIN = Duration.ofMillis(20);

    private static final Comparator<Contender> BEST_FIRST = Comparator.comparingInt((Contender voter) -> -voter.reach())
            .thenComparing(Contender::health)
            .thenComparingInt(voter -> -voter.priority());

    private Succession() {}

    /** From best to worst. */
    enum Health {
        HEALTHY,
        /** It was slow when it led, and may look healthy only because it is idle. */
        GAVE_WAY,
        LATE
    }

    /** A voter that could lead. Its {@code reach} is how many members it is connected to. */
    record Contender(String id, int reach, Health health, int priority, Duration toQuorum) {}

    /** Returns the ids, the best voter first. Equal ones keep their order. */
    static List<String> order(List<Contender> voters) {
        // Only clear differences count, so that all voters find the same order.
        Comparator<Contender> nearestFirst = Comparator.comparingLong(voter ->
                voters.stream().filter(other -> isClearlyNearer(other, voter)).count());
        return voters.stream()
                .sorted(BEST_FIRST.thenComparing(nearestFirst))
                .map(Contender::id)
                .toList();
    }

    static boolean shouldReplace(Contender leader, Contender voter, List<Contender> followers) {
        // No other follower may be clearly better still, or a second change of leader would follow.
        return isClearlyBetter(voter, leader) && followers.stream().noneMatch(other -> isClearlyBetter(other, voter));
    }

    private static boolean isClearlyBetter(Contender one, Contender other) {
        return one.reach() >= other.reach()
                && one.health() == Health.HEALTHY
                && (one.priority() == other.priority()
                        ? isClearlyNearer(one, other)
                        : one.priority() > other.priority());
    }

    private static boolean isClearlyNearer(Contender one, Contender other) {
        Duration gain = other.toQuorum().minus(one.toQuorum());
        return gain.compareTo(LEAST_GAIN) >= 0 && gain.compareTo(one.toQuorum()) >= 0;
    }
}
