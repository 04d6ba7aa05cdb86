package dev.carabiner.sim.mutants;

import static dev.carabiner.sim.mutants.Mutant.edit;

import java.util.List;

/** Mutants of who may form a group, and when. Fifty seeds catch each. */
final class FormingMutants {
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "a member forms a group before it has searched",
                    "A running member may be at any seed.",
                    edit("BootstrapPolicy", "mesh.hasSearched() &&", "")),
            Mutant.of(
                    "a member forms a group before a peer's hello",
                    "That peer may have a group.",
                    edit("BootstrapPolicy", "ids.knowsAllConnected() &&", "")),
            Mutant.of(
                    "a member with other settings stores a group",
                    "Its start is about to fail.",
                    edit("BootstrapPolicy", "!mesh.discoveredMembers().isEmpty()", "false")),
            Mutant.of(
                    "a member of another cluster stores a group",
                    "Its start is about to fail.",
                    edit("BootstrapPolicy", "mesh.unknownPeer().isPresent()", "false")),
            Mutant.of(
                    "a short list may form a group",
                    "Hosts that it lacks may have one.",
                    edit("BootstrapPolicy", "configured == JoinList.SUFFICIENT", "configured != JoinList.NON_VOTER")),
            Mutant.of(
                    "every member counts as one on loopback",
                    "Only there can no partition hide a group.",
                    edit("JoinList", "!loopback", "false")),
            Mutant.of(
                    "founders are not counted",
                    "Those that are missing must be too few for a quorum.",
                    edit("BootstrapPolicy", "? found.size() : 0", "? 0 : 0")),
            Mutant.of(
                    "a list that is too short names the founders",
                    "They could never fill the seats.",
                    edit("BootstrapPolicy", "&& found.size() >= plan.seats()", "")),
            Mutant.of(
                    "every member is a founder",
                    "Only those at the seeds are counted.",
                    edit("BootstrapPolicy", "ids.isAmong(id, mesh.membersAtSeeds())", "true")),
            Mutant.of(
                    "the search ends before each seed is dialled",
                    "A running member may be at any seed.",
                    edit("Seeds", "state.dialled && isConnected(state)", "isConnected(state)")),
            Mutant.of(
                    "the search ends without a member that has responded",
                    "Its connection may have ended at once.",
                    edit("Seeds", "state.dialled && isConnected(state)", "state.dialled")),
            Mutant.of(
                    "a guessed address is dialled only once",
                    "A member on a busy host can miss a handshake.",
                    edit("Seeds", "state.dials >= GUESS_DIAL_LIMIT", "true")),
            Mutant.of(
                    "a member forms alone beside one that is not known to be fresh",
                    "That one may have a group.",
                    edit("Joining", "others.fresh().containsAll(connected)", "true")),
            Mutant.of(
                    "only voters tell a fresh member of their group",
                    "It may know the address of none.",
                    edit("Announcements", "others.fresh().stream()", "Stream.empty()")),
            Mutant.of(
                    "a member proposes a group before a connected voter has spoken",
                    "It may have the last copy of the registers.",
                    edit("Joining", ": !awaitsAnnouncement()", ": true")),
            Mutant.of(
                    "a member accepts a group before a connected voter has spoken",
                    "The proposer may not reach that voter.",
                    edit("Joining", "&& !awaitsAnnouncement()", "")),
            Mutant.of(
                    "a member without a vote forms a group",
                    "It waits for a voter.",
                    edit("Joining", "votingStatus == VotingStatus.ELIGIBLE &&", "")),
            Mutant.of(
                    "members with different lists form a group",
                    "The longer list may hide a quorum.",
                    edit("Joining", "&& fresh.founderCount() == peers.founderCount()", "")),
            Mutant.of(
                    "three of six founders form a group",
                    "The other three could form one too.",
                    edit("Joining", "plan.neededToForm(founders)", "plan.seats()")));

    private FormingMutants() {}
}
