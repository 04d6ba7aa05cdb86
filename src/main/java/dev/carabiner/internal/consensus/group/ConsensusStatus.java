package dev.carabiner.internal.consensus.group;

import dev.carabiner.internal.consensus.state.Generation;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state of the consensus, as one member sees it.
 *
 * @param generation the latest that the member knows; empty before a group has formed
 * @param present its voters that are reachable, and have not given up their seats
 * @param out its voters that will never take part again; known only while there is no leader
 * @param slow its voters whose disks are slow
 * @param starved its voters that lack processor time
 * @param priorities those above 0 of the connected members, by id
 * @param ready how many members are ready to form a group, as long as there is none
 * @param needed how many members forming needs
 * @param incompatible how many fresh members will not form a group with this member, for example
 *     because they were given other addresses
 * @param lastVoter a voter of a group that has lost its quorum; no new group forms beside it
 * @param survivors the voters that wait for an operator; the best for {@code --begin-anew} is first
 */
public record ConsensusStatus(
        Optional<Generation> generation,
        Optional<String> leader,
        List<String> present,
        List<String> out,
        List<String> slow,
        List<String> starved,
        Map<String, Integer> priorities,
        int ready,
        int needed,
        int incompatible,
        Optional<String> lastVoter,
        List<String> survivors) {
    /** The status before the first one was read. */
    public static final ConsensusStatus UNKNOWN = new ConsensusStatus(
            Optional.empty(),
            Optional.empty(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Map.of(),
            0,
            0,
            0,
            Optional.empty(),
            List.of());

    public ConsensusStatus {
        present = List.copyOf(present);
        out = List.copyOf(out);
        slow = List.copyOf(slow);
        starved = List.copyOf(starved);
        priorities = Map.copyOf(priorities);
        survivors = List.copyOf(survivors);
    }

    /** Whether enough voters are reachable to elect a leader. */
    public boolean hasMajority() {
        return generation.filter(known -> present.size() >= known.majority()).isPresent();
    }
}
