package dev.carabiner.sim.mutants;

import static dev.carabiner.sim.mutants.Mutant.edit;
import static dev.carabiner.sim.mutants.Mutant.failing;

import java.util.List;

/** Mutants of how groups begin and end, who leads them, and how their registers are handed over. */
final class GroupMutants {
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "a group that ends takes its tokens with it",
                    "Its members raise the tokens of the group that they join.",
                    failing("GroupChangeTest#groups_thatMeet_goOnInTheOlderOne_aboveTheTokensOfBoth"),
                    edit("TokenFloor", "new Operation.Raise(requested.floor())", "new Operation.Raise(0)")),
            Mutant.of(
                    "a member uses the registers before it has raised them",
                    "Its clients never get a lower token than before.",
                    failing("GroupChangeTest#groups_thatMeet_goOnInTheOlderOne_aboveTheTokensOfBoth"),
                    edit("Consensus", "floor.isDueIn(generation.get()) &&", "false &&")),
            Mutant.of(
                    "the older of two groups ends",
                    "The younger one does.",
                    failing("GroupChangeTest#groups_thatMeet_goOnInTheOlderOne_aboveTheTokensOfBoth"),
                    edit("QuorumLossPolicy", "return outlasted &&", "return !outlasted &&")),
            Mutant.of(
                    "a member forgets the group to which it yields",
                    "If their connection closes, it would form an empty one.",
                    failing("RivalGroupTest#member_thatLeavesItsGroupBesideARival_formsNoneDuringAShortCut"),
                    edit("GenerationPolicy", "joining.onGroupHeardOf();", "")),
            Mutant.of(
                    "the members of a dissolved group form a new one at once",
                    "They wait for the group that has won.",
                    failing("RivalGroupTest#members_ofADissolvedGroup_waitForTheRival_butNotForEver"),
                    edit(
                            "Consensus",
                            "joining.onGroupHeardOf(); transitions.abandonGroup",
                            "transitions.abandonGroup")),
            Mutant.of(
                    "a member goes on alone with the old tokens",
                    "The others may have issued more.",
                    failing("GroupChangeTest#member_thatGoesOnAlone_raisesTheTokens"),
                    edit("Consensus", "raised.withNewVersions(first)", "registers.withNewVersions(first)")),
            Mutant.of(
                    "the last of three voters goes on alone",
                    "The other two may have committed without it.",
                    failing("GroupChangeTest#lastVoter_thatMayLackCommits_waitsForAnOperator"),
                    edit("QuorumLossPolicy", "&& hasAllCommits(view)", "")),
            Mutant.of(
                    "an operator begins anew behind a firewall",
                    "A refused connection proves nothing.",
                    failing("QuorumLossPolicyTest#loss_isProvenByVotersThatGiveUpTheirSeats_andNotByRefusals"),
                    edit(
                            "QuorumLossPolicy",
                            "others.count(present, id -> others.isOut(present, id))",
                            "others.count(present, others::hasEnded)")),
            Mutant.of(
                    "members form a group without a join list",
                    "A partition may hide the group that runs.",
                    failing("GroupChangeTest#threeNewMembers_behindAPartitionWithoutAJoinList_waitForTheGroup"),
                    edit("Joining", "peers.mayForm()", "true")),
            Mutant.of(
                    "a name with several members counts as one founder",
                    "The number of founders is unknown then.",
                    failing("MeshPeersTest#refusal_whereANameLeadsToSeveralMembers_isNoEnd"),
                    edit("BootstrapPolicy", "oneEach &&", "")),
            Mutant.of(
                    "a refusal always counts as an end",
                    "Without known founders, a firewall would make a second group.",
                    failing("MeshPeersTest#refusal_whereANameLeadsToSeveralMembers_isNoEnd"),
                    edit("BootstrapPolicy", "founderCount() == 0", "false")),
            Mutant.of(
                    "a refusal proves that a member was replaced",
                    "A firewall refuses too.",
                    failing("MeshPeersTest#refusal_amongKnownFounders_isAnEndButNoProof"),
                    edit("MeshPeers", "(id), Evidence.REPLACED", "(id), Evidence.REFUSED")),
            Mutant.of(
                    "a member forms a group although it has heard of one",
                    "It joins that group, or waits for an operator.",
                    failing("RivalGroupTest#members_ofADissolvedGroup_waitForTheRival_butNotForEver"),
                    edit(
                            "Joining",
                            "private boolean knowsOfGroup() {",
                            "private boolean knowsOfGroup() { if (true) return false;")),
            Mutant.of(
                    "new members form an empty group beside the last voter",
                    "They wait for an operator.",
                    failing("JoiningTest#member_thatHearsTheLastVoterOfALostGroup_formsNoEmptyOne"),
                    edit("Joining", "keeper.isPresent()", "false")),
            Mutant.of(
                    "the search ends during a handshake",
                    "That peer may have a group.",
                    failing("SeedsTest#hasSearched_duringAHandshake_isFalse"),
                    edit("Seeds", "&& handshakes == 0", "")),
            Mutant.of(
                    "silence counts as a refusal",
                    "A silent member may be running.",
                    failing("FailureDetectorTest#hasEnded_ofASilentMember_isFalse"),
                    edit("FailureDetector", "Mesh.isRefused(outcome.cause())", "true")),
            Mutant.of(
                    "a voter skips an entry that it cannot apply",
                    "Its registers would differ from those of the others.",
                    failing("GroupChangeTest#voter_thatCannotApplyAnEntry_appliesItLater"),
                    edit("RegisterStateMachine", "fail(thrown);", "")),
            Mutant.of(
                    "a leader stays out of a member's reach",
                    "The voter that hears most members leads.",
                    failing("LeadershipTest#leader_thatOneMemberCannotReach_givesWayToAVoterThatAllReach"),
                    edit(
                            "Consensus",
                            "leaderChanges.onAnnouncement(seat.orElseThrow(), from, announcement, now);",
                            "")),
            Mutant.of(
                    "a leader gives way at once",
                    "Voters miss a dead member at different times.",
                    failing("LeadershipTest#leader_thatMissesADeadMemberFirst_stays"),
                    edit("LeaderRules", "&& advantage.get().lasted().compareTo(delay) >= 0", "")),
            Mutant.of(
                    "two voters stand at the same time",
                    "Far apart, they would split the vote again and again.",
                    failing("SeatTest#preVotes_thatCross_letTheHigherIdStandOnlyInItsNextRound"),
                    edit("Seat", "&& timing.trySitOut()", "&& false")),
            Mutant.of(
                    "survivors that are not listed never meet",
                    "All members name the same one for --begin-anew.",
                    failing("AbsentVoterTest#copies_ofMembersThatAreNotListed_areKnownToAll"),
                    edit("ConsensusHost", "ids.connectAll();", "")),
            Mutant.of(
                    "the time-out ignores stalls",
                    "A machine that stalls costs no election.",
                    failing("LeadershipTest#leader_thatIsSilent_isReplacedOnlyAfterThePresentTimeout"),
                    edit("SeatClock", "timeout.get().toMillis()", "0")),
            Mutant.of(
                    "a former leader removes members",
                    "Its write is not forwarded.",
                    failing("LeadershipTest#compareAndSetAsLeader_ofAFollower_isNotForwarded"),
                    edit("Consensus", "this::proposeAsLeader", "operations::begin")),
            Mutant.of(
                    "a voter goes on alone behind a seal that did not need it",
                    "The others may have gone on.",
                    failing("GroupChangeTest#voter_withASealThatOthersCouldCarryOutWithoutIt_doesNotGoOnAlone"),
                    edit("QuorumLossPolicy", "rest.size() <= voters.size() / 2 &&", "")),
            Mutant.of(
                    "pieces are not checked",
                    "A seat begins only with registers that have the digest of their source.",
                    failing("StateTransferTest#registers_withAWrongPiece_areDropped"),
                    edit("StateTransfer", "digest == registers.digest()", "true")));

    private GroupMutants() {}
}
