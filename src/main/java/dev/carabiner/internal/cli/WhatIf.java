package dev.carabiner.internal.cli;

import dev.carabiner.ring.HashRing;
import dev.carabiner.ring.MovedRange;
import dev.carabiner.ring.MovedReplicas;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Shows what a change of the ring would move, without making the change.
 *
 * @param before the present ring
 * @param after the ring after the change
 * @param ranges exactly the ranges of keys that would get another owner
 */
record WhatIf(HashRing before, HashRing after, List<MovedRange> ranges) {
    WhatIf {
        ranges = List.copyOf(ranges);
    }

    /**
     * Computes the effect of these changes, made one after the other.
     *
     * @throws IllegalArgumentException if one of them is impossible
     */
    static WhatIf of(HashRing ring, List<ProposedChange> changes) {
        HashRing after = ring;
        for (ProposedChange change : changes) {
            after = change.applyTo(after);
        }
        return new WhatIf(ring, after, ring.diff(after));
    }

    /**
     * The keys that would move from one member to another.
     *
     * @param from the present owner, if there is one
     * @param to the future owner, if there would be one
     * @param share the fraction of all keys, 0 to 1
     * @param ranges the number of ranges that would move
     */
    record Flow(Optional<String> from, Optional<String> to, double share, int ranges) {}

    /** The fraction of all keys that would get another owner, 0 to 1. */
    double moved() {
        return MovedRange.share(ranges);
    }

    /** How much each member would pass to each other member, in order of names. */
    List<Flow> flows() {
        Map<String, Flow> flows = new TreeMap<>();
        for (MovedRange range : ranges) {
            // A name never contains a control character, so this separator is safe.
            String route = range.from().orElse("") + "\0" + range.to().orElse("");
            Flow piece = new Flow(range.from(), range.to(), MovedRange.share(List.of(range)), 1);
            flows.merge(
                    route,
                    piece,
                    (flow, more) -> new Flow(
                            flow.from(), flow.to(), flow.share() + more.share(), flow.ranges() + more.ranges()));
        }
        return List.copyOf(flows.values());
    }

    /**
     * How much data would have to be copied so that each key is on its first {@code count} replicas
     * again, as a multiple of all keys. 0.5 means half of the data once, or a quarter of it to two
     * members each.
     *
     * @throws IllegalArgumentException if the count is below 1
     */
    double copied(int count) {
        return MovedReplicas.copied(before.diffReplicas(after, count));
    }
}
