package dev.carabiner.internal.hazelcast;

import dev.carabiner.internal.mesh.DiscoveredMember;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides which member starts the Hazelcast cluster, if several start at the same moment: the one
 * with the lowest name of those that see each other. The others join it. Akka's cluster bootstrap
 * chooses in the same way. Left to itself, Hazelcast takes seconds for it, and can end with two
 * clusters that have to merge.
 */
final class SeedChoice {
    /** The notice in which a member tells where its Hazelcast listens. */
    static final String NOTICE = "hazelcast";

    /** The text of that notice while a member starts the cluster, and has no address yet. */
    static final String STARTS = "starts";

    private SeedChoice() {}

    /**
     * Decides for one member. Ask again later if this returns empty.
     *
     * @param name of this member
     * @param incarnation the id of this member's incarnation
     * @param searched whether it has had time to find the others
     * @return the addresses to join, none if this member starts the cluster; empty if it
     *     has to wait
     */
    static Optional<List<String>> addresses(
            String name, String incarnation, boolean searched, Collection<DiscoveredMember> neighbours) {
        List<String> addresses = addresses(neighbours);
        if (!addresses.isEmpty()) {
            return Optional.of(addresses);
        }
        boolean first = neighbours.stream().allMatch(other -> isAfter(other, name, incarnation));
        return searched && first ? Optional.of(List.of()) : Optional.empty();
    }

    /** Returns where Hazelcast listens at these members, if they have announced it. */
    static List<String> addresses(Collection<DiscoveredMember> neighbours) {
        return neighbours.stream()
                .flatMap(other -> other.notices().stream())
                .flatMap(notices -> Optional.ofNullable(notices.get(NOTICE)).stream())
                .filter(text -> !text.equals(STARTS))
                .sorted()
                .toList();
    }

    /** Whether another member waits for this one, and has not begun to start the cluster itself. */
    private static boolean isAfter(DiscoveredMember other, String name, String incarnation) {
        boolean undecided =
                other.notices().filter(known -> !known.containsKey(NOTICE)).isPresent();
        return undecided
                && Comparator.comparing(DiscoveredMember::name)
                                .thenComparing(DiscoveredMember::incarnation)
                                .compare(other, new DiscoveredMember(name, incarnation, Optional.empty()))
                        > 0;
    }
}
