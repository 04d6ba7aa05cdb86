package dev.carabiner.sim.mutants;

import static dev.carabiner.sim.mutants.Mutant.edit;
import static dev.carabiner.sim.mutants.Mutant.failing;

import java.util.List;

/**
 * Mutants that take the word of another member for a proof, or leave a cluster stuck. Those without
 * a unit test are for the group simulation.
 */
final class ProofMutants {
    private static final String CONSENSUS = "Consensus";
    private static final String OTHERS = "OtherMembers";
    private static final String RIVAL = "RivalCheck";
    private static final String LOST = "LostVoterTest#";

    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "a group ends on the word of another leader",
                    "That leader has to commit an entry first.",
                    failing("RivalGroupTest#leader_thatWakesFromAPause_doesNotDissolveTheGroupThatReplacedItsOwn"),
                    edit(
                            "GenerationPolicy",
                            "rival.probe(from, announcement.generation(), nowNanos);",
                            "yieldTo(announcement.generation(), nowNanos);")),
            Mutant.of(
                    "a voter that has given up its seat still counts",
                    "The others go on without it, or call for an operator.",
                    failing("QuorumLossPolicyTest#loss_isProvenByVotersThatGiveUpTheirSeats_andNotByRefusals"),
                    edit(OTHERS, "left.put(id, declared);", "")),
            Mutant.of(
                    "a follower far behind is searched for entry by entry",
                    "The leader doubles its step.",
                    edit("Replication", "Math.min(2 * follower.stepBack + 1, log.lastIndex())", "0")),
            Mutant.of(
                    "a voter that has served is taken for one that never did",
                    "It may have had a write that the last voter lacks.",
                    failing("GenerationTrackerTest#renounce_afterTheGroupWasLeft_saysWhetherItMayHaveServed"),
                    edit("GenerationTracker", "served.contains(group)", "false")),
            Mutant.of(
                    "a voter ends only at its address",
                    "A new life under its name is a proof too.",
                    edit(OTHERS, "sameNames.tick(watched, nowNanos);", "")),
            Mutant.of(
                    "only voters that were met have a name",
                    "News carry the names.",
                    failing("OtherMembersTest#news_giveTheNameOfAVoterThatWasNeverMet"),
                    edit(OTHERS, "sameNames.onAnnouncement(announcement, nowNanos);", "")),
            Mutant.of(
                    "only the survivor knows that it is one",
                    "All members name it.",
                    failing(LOST + "beginAnew_afterVotersCameBackAtOtherAddresses_worksThroughOneOfThem"),
                    edit("Survivors", "sender.send(id, lost)", "{}")),
            Mutant.of(
                    "a member leaves the last voter",
                    "It could form an empty group with others.",
                    failing("QuorumLossPolicyTest#memberWithoutASeat_staysInItsGroupOnlyIfItHearsAVoter"),
                    edit("QuorumLossPolicy", "&& !others.hasReachableVoter(view.nowNanos())", "")),
            Mutant.of(
                    "any survivor is named",
                    "The one with the longest log has lost the fewest commits.",
                    failing(LOST + "survivors_ofFiveVoters_areLedByTheOneWithTheLongerLog"),
                    edit("Survivors", "PROGRESS.reversed()", "PROGRESS")),
            Mutant.of(
                    "any answer of a namesake is a proof",
                    "It may be from an earlier life.",
                    failing(LOST + "namesake_thatAnswersAPingFromBeforeTheVoterWasKnown_provesNothing"),
                    edit("SameNameCheck", "ping < incarnation.pingBefore &&", "")),
            Mutant.of(
                    "any namesake is a proof",
                    "Only cluster.join vouches for a name.",
                    failing(LOST + "namesake_thatIsNotListed_provesNothingAboutAVoterWithoutADirectory"),
                    edit("SameNameCheck", "peers.isListed(id)", "true")),
            Mutant.of(
                    "a late proof counts",
                    "The member may have stood still.",
                    failing("RivalGroupTest#reply_thatRefusesOrIsLate_isNoProof"),
                    edit(RIVAL, "|| !isProbing(nowNanos)", "")),
            Mutant.of(
                    "two groups give way to each other",
                    "A member that waits for a proof gives none.",
                    failing("RivalGroupTest#member_thatWaitsForAProof_givesNone"),
                    edit(RIVAL, "PROBE.equals(call.operation()) &&", "false &&")),
            Mutant.of(
                    "a late pong counts",
                    "The member may have died while the leader stood still.",
                    failing("LivenessCheckTest#answer_thatIsReadAfterAPause_doesNotCount"),
                    edit("LivenessCheck", "&& nowNanos - begunNanos < TIMEOUT.toNanos()", "")),
            Mutant.of(
                    "a member without a seat believes in its leader for ever",
                    "It would report a cluster that serves.",
                    failing("ConsensusTest#leader_ofWhichNoVoterSpeaksAnyMore_isForgotten"),
                    edit(CONSENSUS, "announcedLeader = announcedLeader.filter(known -> !isLeaderless(now));", "")),
            Mutant.of(
                    "a member is forgotten while it counts",
                    "A count that is sent again would be applied twice.",
                    failing("ConsensusTest#leave_whileACountMayBeSentAgain_keepsItsResultUntilThen"),
                    edit("Departure", "|| !counters.isIdle()", "")));

    private ProofMutants() {}
}
