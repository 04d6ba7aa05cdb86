package dev.carabiner.internal.consensus.leader;

import dev.carabiner.internal.consensus.packets.Vitals;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.ports.Distances;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Keeps the round trips to the other members, and their {@link Vitals}.
 *
 * <p>A probe also waits in the event loops at both ends, and load must not look like distance. So
 * the distance falls with any quick probe, but rises only by what the stalls cannot explain.
 */
final class RoundTrips {
    private static final int RECENT_SAMPLES = 7;

    /** A new link starts with the quickest of so many probes, because its members may never be idle. */
    private static final int FIRST_SAMPLES = 4;

    /** How many iterations of a busy loop a probe and its reply may wait for. */
    private static final int STALLS_IN_A_TRIP = 4;

    /** The longest distance, and the longest stall, for which timeouts grow. */
    private static final Duration DELAY_LIMIT = Duration.ofMillis(500);

    private final String self;

    // Owned by the coordination context.
    private final Map<String, Link> links = new HashMap<>();

    private static final class Link {
        private final Deque<Duration> samples = new ArrayDeque<>();
        private Duration distance = Duration.ZERO;
        private Vitals vitals;

        Link(Vitals vitals) {
            this.vitals = vitals;
        }

        Duration median() {
            return samples.stream().sorted().toList().get(samples.size() / 2);
        }
    }

    RoundTrips(String self) {
        this.self = self;
    }

    void onReply(String from, Duration took, Vitals vitals, Duration ownStall) {
        Link link = links.computeIfAbsent(from, first -> new Link(vitals));
        link.vitals = vitals;
        link.samples.add(took);
        if (link.samples.size() > RECENT_SAMPLES) {
            link.samples.remove();
        } else if (link.samples.size() >= FIRST_SAMPLES) {
            link.distance = Collections.min(link.samples);
        }
        Duration quickest = Collections.min(link.samples);
        Duration unexplained = quickest.minus(ownStall.plus(vitals.stall()).multipliedBy(STALLS_IN_A_TRIP));
        link.distance =
                Collections.min(List.of(Collections.max(List.of(link.distance, unexplained)), quickest, DELAY_LIMIT));
    }

    void onDisconnected(String id) {
        links.remove(id);
    }

    Optional<Vitals> vitalsOf(String id) {
        return Optional.ofNullable(links.get(id)).map(link -> link.vitals);
    }

    /** Returns the distance of the nearest quorum; zero if none responds. */
    Duration toQuorum(Generation present) {
        return toQuorum(present, link -> link.distance).orElse(Duration.ZERO);
    }

    /** Returns the median round trip to a quorum, load included; the limit if none responds. */
    Duration medianToQuorum(Generation present) {
        return toQuorum(present, Link::median).orElse(DELAY_LIMIT);
    }

    private Optional<Duration> toQuorum(Generation present, Function<Link, Duration> roundTrip) {
        return present.members()
                .flatMap(id -> id.equals(self)
                        ? Stream.of(Duration.ZERO)
                        : Stream.ofNullable(links.get(id)).map(roundTrip))
                .sorted()
                .skip(present.majority() - 1L)
                .findFirst();
    }

    /** Returns the round trip from this member to the leader, plus the leader's to a quorum. */
    Duration commit(Generation present, Optional<String> leader) {
        return leader.map(links::get)
                .map(link -> link.distance.plus(Collections.min(List.of(link.vitals.commit(), link.vitals.quorum()))))
                .orElseGet(() -> toQuorum(present));
    }

    Distances distances(Duration commit) {
        Map<String, Duration> paths = new HashMap<>(Map.of(self, commit.multipliedBy(2)));
        links.forEach((id, link) ->
                paths.put(id, link.distance.plus(link.vitals.commit().multipliedBy(2))));
        Map<String, Duration> replies = new HashMap<>();
        links.forEach((id, link) ->
                replies.put(id, link.distance.plus(Collections.min(List.of(link.vitals.stall(), DELAY_LIMIT)))));
        return new Distances(paths, commit, replies);
    }
}
