package dev.carabiner.sim.mutants;

import static dev.carabiner.sim.mutants.Mutant.edit;
import static dev.carabiner.sim.mutants.Mutant.failing;

import java.util.List;

/** Mutants that leave the lead with a slow disk, or pass it around among several. */
final class SlowDiskMutants {
    private static final String GIVES_WAY =
            "DurableClusterTest#leader_whoseSyncsAreSlowButCauseNoTimeout_givesWayAtOnce";
    private static final String STAYS = "DurableClusterTest#leader_whenAllDisksBecomeSlow_staysAlsoThroughASeal";

    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "a slow leader stays",
                    "Every commit waits for the leader's disk.",
                    failing(GIVES_WAY),
                    edit("LeaderChanges", "leading.stepDown();", "")),
            Mutant.of(
                    "followers time out on a leader that has stepped down",
                    "The cluster would be without a leader for a stretched timeout.",
                    failing(GIVES_WAY),
                    edit("Consensus", "ownSeat -> ownSeat.onLeaderGone(from)", "ownSeat -> {}")),
            Mutant.of(
                    "a slow leader gives way to slow voters",
                    "The lead would go round.",
                    failing(STAYS),
                    edit("SlowVoters", "&& !isLate(voter)", "")),
            Mutant.of(
                    "the first election of a generation ignores the new files",
                    "It would time out before its votes are synced.",
                    failing(STAYS),
                    edit("ElectionTiming", "lastLogIndex == 0 ? 2 * SYNCS_IN_A_TIMEOUT :", "")));

    private SlowDiskMutants() {}
}
