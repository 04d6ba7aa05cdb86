package dev.carabiner.internal.consensus.storage;

import java.util.Map;
import java.util.Set;

/**
 * The seats that a member has given up for good. Others rely on them, so they survive a restart.
 *
 * @param reached for each group, the latest generation in which the member can take no new seat
 * @param served the groups that may have served with the member in their quorum
 * @param last the group that it left last; empty if there is none
 */
public record LeftGroups(Map<String, Long> reached, Set<String> served, String last) {
    static final LeftGroups NONE = new LeftGroups(Map.of(), Set.of(), "");

    public LeftGroups {
        reached = Map.copyOf(reached);
        served = Set.copyOf(served);
    }
}
