package dev.carabiner.internal.consensus.group;

import dev.carabiner.internal.consensus.state.Generation;
import java.util.List;
import java.util.Optional;

/**
 * How the registers stand, as one member sees it.
 *
 * @param generation the latest that the member knows; empty before a group has formed
 * @param present the voters of it that are here, and have not given up their seats
 * @param out the voters of it that will never take part again; known only while there is no leader
 * @param ready how many members are ready to form a group, as long as there is none
 * @param needed how many that takes
 * @param strangers how many members know of no group either, but form none with this one, for they
 *     were given other addresses
 * @param lastVoter a voter of a group that has lost its majority; no new group forms beside it
 * @param survivors the voters that wait for an operator, first the one to begin anew with
 */
public record ConsensusStatus(
        Optional<Generation> generation,
        Optional<String> leader,
        List<String> present,
        List<String> out,
        int ready,
        int needed,
        int strangers,
        Optional<String> lastVoter,
        List<String> survivors) {
    /** What a member knows before it has looked. */
    public static final ConsensusStatus UNKNOWN = new ConsensusStatus(
            Optional.empty(), Optional.empty(), List.of(), List.of(), 0, 0, 0, Optional.empty(), List.of());

    public ConsensusStatus {
        present = List.copyOf(present);
        out = List.copyOf(out);
        survivors = List.copyOf(survivors);
    }

    /** Whether so many voters are here that they can elect a leader, if there is none now. */
    public boolean hasMajority() {
        return generation.filter(known -> present.size() >= known.majority()).isPresent();
    }
}
