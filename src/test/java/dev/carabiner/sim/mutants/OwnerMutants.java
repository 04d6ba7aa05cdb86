package dev.carabiner.sim.mutants;

import static dev.carabiner.sim.mutants.Mutant.edit;
import static dev.carabiner.sim.mutants.Mutant.failing;

import java.util.List;

/** Mutants of how a shard passes from owner to owner. */
final class OwnerMutants {
    private static final String CLAIM = "ShardClaim";
    private static final String INBOX = "HandoverInbox";
    private static final String OWNERSHIP = "Ownership";

    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "a claim goes by an old ring",
                    "The new owner of a shard asks the present members for their waits.",
                    failing("ShardLaneTest#claim_processSuspendedAfterItHasReadTheRing_readsItAgain"),
                    edit(CLAIM, "> RING_AGE_LIMIT.toNanos()", "> Long.MAX_VALUE")),
            Mutant.of(
                    "an outage ends leases",
                    "A holder that had nobody to renew with gets another term.",
                    failing("ShardLaneTest#lease_withoutAQuorumForLongerThanItsTtl_lastsAgain"),
                    edit("ShardLane", "unservedNanos > OUTAGE.toNanos()", "false")),
            Mutant.of(
                    "a slow claim is written again",
                    "A claim that is committed is kept, however long that took.",
                    failing("ShardLaneTest#claim_thatTakesLongToCommit_isServedWithANewRing_andNotWrittenAgain"),
                    edit(CLAIM, "own.stored().bytes().equals(bytes)", "false")),
            Mutant.of(
                    "serve what was only read",
                    "A claim is a write, or the former owner goes on serving beside.",
                    edit(
                            CLAIM,
                            "new Commit(services, register, bytes, next).run()",
                            "(bytes == null ? new Commit(services, register, bytes, next).run()"
                                    + " : Future.succeededFuture(Optional.of("
                                    + "dev.carabiner.internal.lock.messages.StoredShard.read(bytes))))")),
            Mutant.of(
                    "half a ttl after a claim",
                    "All leases found at a claim start a full ttl anew.",
                    edit(
                            OWNERSHIP,
                            "remaining.getOrDefault(lease.key(), lease.termAfterClaimMillis())",
                            "remaining.getOrDefault(lease.key(), lease.termAfterClaimMillis() / 2)")),
            Mutant.of(
                    "count from before the claim",
                    "That ttl counts from the confirmation of the claim.",
                    edit(CLAIM, "private boolean closed;", "private boolean closed; private long startedNanos;"),
                    edit(
                            CLAIM,
                            "Future<Optional<ShardLane.Serving>> run(boolean ringIsNew) {",
                            "Future<Optional<ShardLane.Serving>> run(boolean ringIsNew) { startedNanos = services.now().nanos();"),
                    edit(
                            CLAIM,
                            "ClockReading now = services.now();",
                            "ClockReading now = new ClockReading(startedNanos, services.now().wallMillis());")),
            Mutant.of(
                    "remaining times are used twice",
                    "The next claim uses the remaining times and removes them in the same commit.",
                    failing("OwnershipTest#claim_secondOneAfterAHandover_doesNotUseTheRemainingTimesAgain"),
                    edit(OWNERSHIP, "token, last.leases(), Map.of())", "token, last.leases(), last.remainingMillis())"),
                    edit("ShardState", "owner.isEmpty() || remainingMillis.isEmpty()", "true")),
            Mutant.of(
                    "tokens restart at 1",
                    "A register that does not exist yet starts at the seconds since 1970.",
                    edit(OWNERSHIP, "Optional.of(owner), \"\", base,", "Optional.of(owner), \"\", FencingToken.NONE,")),
            Mutant.of(
                    "no grace for a new register",
                    "A register created anew grants nothing until the grace has passed.",
                    edit(OWNERSHIP, ".orElse(true);", ".orElse(false);")),
            Mutant.of(
                    "the grace ends with its first owner",
                    "The grace belongs to the register: every owner of a young register waits.",
                    edit(
                            OWNERSHIP,
                            "return transfer.map(moved -> Duration.ofMillis(moved.graceMillis())).orElse(grace);",
                            "return found.isPresent() ? Duration.ZERO : grace;")),
            Mutant.of(
                    "no reclaim period",
                    "After a claim without a handover, older waits can be reclaimed before any grant.",
                    failing("OwnershipTest#reclaimPeriod_queuesNewcomersAndGrantsInTheOrderOfTickets"),
                    edit(
                            OWNERSHIP,
                            "soft.startReclaimPeriod(reclaims.coordinators(), now.nanos() + reclaims.period().toNanos());",
                            "soft.startReclaimPeriod(Set.of(), now.nanos());")),
            Mutant.of(
                    "tombstones stay behind",
                    "Tombstones follow an orderly handover.",
                    edit(OWNERSHIP, "new SoftTransfer(waits, ended,", "new SoftTransfer(waits, List.of(),")),
            Mutant.of(
                    "waits stay behind",
                    "Waits follow an orderly handover.",
                    failing("OwnershipTest#handOver_orderly_carriesWaitsInOrderAndTombstones"),
                    edit(OWNERSHIP, "new SoftTransfer(waits, ended,", "new SoftTransfer(List.of(), ended,")),
            Mutant.of(
                    "unconfirmed grants stay behind",
                    "A grant that was handed over unconfirmed can still be undone by its coordinator.",
                    failing("OwnershipTest#handOver_ofAGrantThatNoCoordinatorHasConfirmed_letsItsWaitGoOn"),
                    edit(OWNERSHIP, "if (timer != null && timer.unconfirmed)", "if (timer == null)")),
            Mutant.of(
                    "a handover fits any state",
                    "A handover belongs to exactly the state that it committed.",
                    failing("ShardLaneTest#claim_afterAnotherOwnerHasCommitted_doesNotUseAnOldHandover"),
                    edit(
                            INBOX,
                            "parts = partsOf(commitId);",
                            "parts = partsOf(handovers.keySet().stream().findAny().orElse(commitId));")),
            Mutant.of(
                    "a handover is one message",
                    "A message between members carries so much that no event loop is held up.",
                    failing("ShardLaneTest#handOver_ofManyWaits_comesInPartsAndKeepsTheirOrder"),
                    edit("Outbox", "handed.get().inParts(bulk)", "List.of(handed.get())")),
            Mutant.of(
                    "the first part of a handover is the last awaited",
                    "While parts of a handover keep coming, the claimer waits for the rest.",
                    failing("ShardLaneTest#claim_whilePartsOfTheHandoverKeepComing_waitsForAllOfThem"),
                    edit(CLAIM, "else if (handoverTimer.isPresent()) { awaitHandover(); }", "")),
            Mutant.of(
                    "a handover lasts as long as its parts keep coming",
                    "A former owner that never comes to an end delays a claim by 2 s at most.",
                    failing("ShardLaneTest#claim_partsOfTheHandoverNeverEnd_goesOnAfterTwoSeconds"),
                    edit(CLAIM, "handoverEndNanos - services.now().nanos()", "Long.MAX_VALUE")),
            Mutant.of(
                    "a large shard is awaited no longer than a small one",
                    "A claim does not race with a handover that is merely slow.",
                    failing("ShardLaneTest#claim_ofALargeShard_awaitsASlowHandover"),
                    edit(CLAIM, "this::onSilence", "this::stopAwaitingHandover")),
            Mutant.of(
                    "a late handover is ignored",
                    "A claim writes nothing that is known to fail.",
                    failing("ShardLaneTest#claim_whoseReadALateHandoverHasOutdated_readsAgainBeforeItWrites"),
                    edit(CLAIM, "repliedLate = true", "repliedLate = false")),
            Mutant.of(
                    "some waits of a handover are taken for all",
                    "If waits are missing from a handover, their coordinators reclaim them before any grant.",
                    failing("HandoverInboxTest#received_withoutSomeOfTheWaits_isNothing"),
                    edit(INBOX, "if (!parts.containsKey(i))", "if (parts.isEmpty())")),
            Mutant.of(
                    "parts of two handovers make one",
                    "The parts of a handover belong to one state of the register.",
                    failing("HandoverInboxTest#received_partsOfTwoHandovers_hasNothingOfTheFormer"),
                    edit(
                            INBOX,
                            "first -> new TreeMap<>()",
                            "first -> handovers.values().stream().findAny().orElseGet(TreeMap::new)")),
            Mutant.of(
                    "a late part displaces a handover",
                    "Waits and tombstones survive an orderly change of owner, whatever else arrives.",
                    failing("HandoverInboxTest#received_afterALatePartOfAnEarlierHandover_isStillWhole"),
                    edit(INBOX, "HANDOVER_LIMIT = 4", "HANDOVER_LIMIT = 1")),
            Mutant.of(
                    "a lopsided table is spread",
                    "A shard that holds most of a large table does not move without need.",
                    failing("LockPlacementTest#lopsidedTable_staysWithItsLeader"),
                    edit("LockPlacement", "lopsided = large &&", "lopsided = false &&")),
            Mutant.of(
                    "no remaining times",
                    "A handover commits the remaining times, or a holder that renewed late is expired early.",
                    edit(OWNERSHIP, "leftNanos / 1_000_000 + 1", "leftNanos / 2_000_000")));

    private OwnerMutants() {}
}
