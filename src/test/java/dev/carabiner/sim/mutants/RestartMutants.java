package dev.carabiner.sim.mutants;

import static dev.carabiner.sim.mutants.Mutant.edit;
import static dev.carabiner.sim.mutants.Mutant.failing;

import java.util.List;

/** Mutants of what keeps the state, and the time of leases, over a restart. */
final class RestartMutants {
    static final Mutant STALE_CHECKPOINT = Mutant.of(
            "a renewal leaves the checkpoint",
            "What extends a lease beyond its checkpoint is committed.",
            failing("CheckpointsTest#extension_afterACheckpoint_isCommitted"),
            edit("Batch", "lease.checkpointMillis() < termMillis", "false"));

    static final List<Mutant> ALL = List.of(
            STALE_CHECKPOINT,
            Mutant.of(
                    "a shorter renewal leaves the checkpoint",
                    "A renewal for less than the longest ttl moves the checkpoint too.",
                    edit(
                            "Batch",
                            "termMillis < lease.ttlMillis() ? termMillis : 0",
                            "termMillis < lease.ttlMillis() ? lease.checkpointMillis() : 0")),
            Mutant.of(
                    "a checkpoint is a second short",
                    "A checkpoint is never less than the remaining time.",
                    edit(
                            "Checkpoints",
                            "withCheckpointMillis(leftMillis)",
                            "withCheckpointMillis(Math.max(1, leftMillis - 1_000))")),
            Mutant.of(
                    "half a checkpoint after a claim",
                    "A new owner gives a lease all the time of its checkpoint.",
                    edit(
                            "Ownership",
                            "lease.termAfterClaimMillis()",
                            "lease.checkpointMillis() > 0 ? lease.checkpointMillis() / 2 : lease.termMillis()")),
            Mutant.of(
                    "a handover ends a term at its next checkpoint",
                    "A handover passes on the time until the deadline.",
                    edit("Ownership", "timer.deadlineNanos - now.nanos()", "timer.dueNanos - now.nanos()")),
            Mutant.of(
                    "a claim ignores a handover's remaining times",
                    "An orderly change of owner prolongs no lease.",
                    edit(
                            "Ownership",
                            "remaining.getOrDefault(lease.key(), lease.termAfterClaimMillis())",
                            "lease.termAfterClaimMillis()")),
            Mutant.of(
                    "a claim ignores checkpoints",
                    "A new owner goes on from the checkpoint.",
                    failing("CheckpointsTest#owners_thatEachLastTenSeconds_letALeaseEnd"),
                    edit("Ownership", "lease.termAfterClaimMillis()", "lease.termMillis()")),
            Mutant.of(
                    "checkpoints outlast a new beginning",
                    "A register that lacks commits may lack a renewal.",
                    failing("CheckpointsTest#beginAnew_dropsCheckpoints"),
                    edit("ShardState", "incomplete ? withoutCheckpoints().leases : leases", "leases")),
            Mutant.of(
                    "a repeated release does not say so",
                    "Sound work is never reported lost.",
                    failing("OwnerCrashTest#release_committedByTheDeadOwner_saysThatItWasRepeated"),
                    edit("Call", "sends > 1", "false")),
            Mutant.of(
                    "a cancel tells no coordinator",
                    "A wait ends with its cancel.",
                    failing("OwnerCrashTest#wait_cancelledThroughAnotherMember_isNotGrantedByTheNextOwner"),
                    edit("Terminations", "waiting.ifPresent(this::notifyCancelled);", "")),
            Mutant.of(
                    "all voters may stop with their seats",
                    "The group parks where no quorum would stay.",
                    failing("OrderlyRestartTest#two_thatStopAtOnce_needNotComeBack"),
                    edit(
                            "VoterSelection",
                            "voter.votingStatus() == VotingStatus.ELIGIBLE || voter.votingStatus() == VotingStatus.PREPARING_TO_LEAVE",
                            "true")),
            Mutant.of(
                    "the only voter waits for a successor",
                    "No member can take its seat, so it stops at once.",
                    failing("OnlyVoterTest#voter_thatStops_waitsForNoOtherMember"),
                    edit("Departure", "|| (plan.seats() == 1 && generations.isVoter())", "")),
            Mutant.of(
                    "a journal gives way without a trace",
                    "The state that gives way is kept.",
                    failing("OrderlyRestartTest#journal_thatGivesWayToMembersWhoRememberNothing_isKept"),
                    edit("Consensus", "stored = storage.keepSuperseded();", "stored = false;")),
            Mutant.of(
                    "a survivor that begins anew counts as gone",
                    "No empty group forms beside the member that has gone on with the state.",
                    failing("OrderlyRestartTest#survivor_thatDiesAtAnyMomentOfANewBeginning_isAwaited"),
                    edit("OtherMembers", "announcement.generation().isContinuedAloneBy(id)", "false")),
            Mutant.of(
                    "surplus voters stay",
                    "A generation has as many seats as were asked for.",
                    failing("OrderlyRestartTest#fiveVoters_startedAsThree_becomeThree"),
                    edit("VoterSelection", "present.voters().size() == healthy", "true")),
            Mutant.of(
                    "names of voters are forgotten",
                    "The journal keeps the names of voters without a directory.",
                    failing("LostVoterTest#storedVoters_withoutDirectories_areProvenOutByTheirStoredNames"),
                    edit("Consensus", "others.sameNames().remember(storage.names(), now());", "")),
            Mutant.of(
                    "a restarted spare raises the tokens",
                    "Only the first leader after an outage raises them.",
                    failing("OrderlyRestartTest#spare_thatLeadsFirstAfterItsRestart_raisesNoTokens"),
                    edit("Consensus", "recovery.onAnnouncement(from, announcement);", "")));

    private RestartMutants() {}
}
