package dev.carabiner.sim.mutants;

import static dev.carabiner.sim.mutants.Mutant.edit;
import static dev.carabiner.sim.mutants.Mutant.failing;

import java.util.List;

/** Mutants of the rules that decide which request is granted, in which order and for how long. */
final class RuleMutants {
    private static final String GRANTS = "Grants";
    private static final String ADMISSION = "Acquires";
    private static final String RENEWALS = "Renewals";
    private static final String RULES = "LockRules";
    private static final String IS_NEXT = "return soft.waits.size(request.key().lock()) == 0 && fits(request);";

    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "newcomers pass the queue",
                    "First come, first granted.",
                    edit(GRANTS, IS_NEXT, "return fits(request);")),
            Mutant.of(
                    "readers pass a waiting writer",
                    "A waiting writer is not overtaken by later readers.",
                    edit(
                            GRANTS,
                            IS_NEXT,
                            "return (request.mode() == LockMode.SHARED || soft.waits.size(request.key().lock()) == 0)"
                                    + " && fits(request);")),
            Mutant.of(
                    "permits are counted by leases",
                    "Permits never exceed the limit.",
                    edit(
                            "Holders",
                            "permits(held).hasRoomFor(request)",
                            "held.size() + request.permits() <= request.limit()")),
            Mutant.of(
                    "writers beside readers",
                    "An exclusive holder is alone.",
                    edit(
                            "Holders",
                            "case EXCLUSIVE -> held.isEmpty();",
                            "case EXCLUSIVE -> held.stream()"
                                    + ".noneMatch(lease -> lease.request().mode() == LockMode.EXCLUSIVE);")),
            Mutant.of(
                    "a repeat is a new request",
                    "A request repeated with the same lease id has the effect of one.",
                    edit(
                            ADMISSION,
                            "Optional<HeldLease> held = batch.find(request.key());",
                            "Optional<HeldLease> held = Optional.empty();")),
            Mutant.of(
                    "a repeat renews nothing",
                    "A repeated acquire of a live lease counts as a renewal.",
                    edit(
                            RENEWALS,
                            "renewed(lease, command.origin()); batch.requireLiveAtEnd(lease); return new LockReply.Granted",
                            "timerOf(lease).unconfirmed = false; return new LockReply.Granted")),
            Mutant.of(
                    "a repeat leaves the lease with the first coordinator",
                    "A coordinator undoes a grant only if no other invocation has asked for it since.",
                    edit(
                            RENEWALS,
                            "batch.setUndoableBy(lease, timerOf(lease).undoableAfterGrantTo(invocation));",
                            "lease;")),
            Mutant.of(
                    "a renewal restarts no time",
                    "No lease expires before its ttl has passed since its last acknowledged renewal.",
                    edit(
                            RENEWALS,
                            "LockChange.Cause.RENEWED); batch.startTermWhenVerified(lease, timer.ttlMillis);",
                            "LockChange.Cause.RENEWED);")),
            Mutant.of(
                    "a confirmation restarts no time",
                    "The holder counts from the sending of the confirmation.",
                    edit(
                            RENEWALS,
                            "recordUse(timer, command.origin()); batch.startTermWhenVerified(lease, timer.ttlMillis);",
                            "recordUse(timer, command.origin());")),
            Mutant.of(
                    "a renewal is confirmed though its lease has ended",
                    "A renewal is confirmed only if its lease stands in what was committed.",
                    failing("LockRulesBatchTest#renew_thenReleaseInTheSameBatch_isNotConfirmed"),
                    edit("Batch", "replies.replaceAll(this::refuseIfEnded);", "")),
            Mutant.of(
                    "the register does not record who was told",
                    "The register names who may undo a lease before a caller is told that it is held.",
                    failing("LockRulesWaitTest#withdraw_afterAClaim_leavesWhatAnotherCoordinatorWasToldOf"),
                    edit("Batch", "replace(next); return next;", "return lease;")),
            Mutant.of(
                    "a claim forgets who may undo a grant",
                    "A grant whose owner died before the coordinator had it can be undone at the next owner.",
                    failing("LockRulesWaitTest#withdraw_grantWhoseOwnerDiedBeforeTheConfirmation_endsIt"),
                    edit("Ownership", "timer.restoreInvocations(lease.undoableBy());", "")),
            Mutant.of(
                    "the first part of a reclaim is taken for all",
                    "A new owner waits for all parts of a coordinator's reclaim.",
                    failing("OwnershipTest#reclaimPeriod_aReclaimInParts_isWaitedForToItsLastPart"),
                    edit("SoftState", "&& parts.size() == part.count()", "")),
            Mutant.of(
                    "a late copy shortens",
                    "No renewal brings the end of a lease nearer.",
                    edit("SoftState", "if (endNanos - timer.deadlineNanos <= 0) { return; }", "")),
            Mutant.of(
                    "a shorter ttl is stored",
                    "The next owner grants the longest time that was promised.",
                    failing("LockRulesBatchTest#renew_forLess_theNextOwnerGrantsTheLongestAnew"),
                    edit(
                            RENEWALS,
                            "if (timer.ttlMillis > lease.ttlMillis())",
                            "if (timer.ttlMillis != lease.ttlMillis())")),
            Mutant.of(
                    "wall clocks decide",
                    "No wall clock decides anything but the token base.",
                    edit(
                            "LaneServices",
                            "new ClockReading(ticker.nanoTime(), ticker.wallMillis())",
                            "new ClockReading(ticker.wallMillis() * 1_000_000, ticker.wallMillis())")),
            Mutant.of(
                    "unconfirmed grants last their ttl",
                    "A waiter that is gone delays the next one by 3 s at most.",
                    failing("DrainedCoordinatorTest#letGo_callerNeverComesBack_delaysTheNextForThreeSecondsAtMost"),
                    edit(
                            GRANTS,
                            "Math.min(request.ttlMillis(), LockLimits.CONFIRMATION_TIMEOUT.toMillis())",
                            "request.ttlMillis()")),
            Mutant.of(
                    "drop the ticket",
                    "A wait is always inserted by the ticket of its first queueing.",
                    edit(
                            ADMISSION,
                            "command.ticket().orElseGet(() -> soft.nextTicket(lock))",
                            "soft.nextTicket(lock)")),
            Mutant.of(
                    "a reclaimed wait goes to the end",
                    "A wait that moves to a new owner keeps its ticket.",
                    failing("ShardLaneTest#claim_memberJoinsWhileItCommits_itsWaitsKeepTheirPlace"),
                    edit(
                            ADMISSION,
                            "enqueue(wait.request(), wait.ticket(),",
                            "enqueue(wait.request(), soft.nextTicket(wait.request().key().lock()),")),
            Mutant.of(
                    "newcomers of another mode end an older wait",
                    "First come, first granted, for all waits reclaimed within the reclaim period.",
                    failing("OwnershipTest#reclaimPeriod_anOlderWaitOfAnotherMode_endsTheNewcomers"),
                    edit(
                            GRANTS,
                            "waiter -> ticket.isEmpty() || waiter.ticket.compareTo(ticket.get()) < 0",
                            "waiter -> true")),
            Mutant.of(
                    "a confirmed batch restarts the time of another grant",
                    "A time to live belongs to one grant, not to its lease id.",
                    failing("LockRulesBatchTest#acquire_afterAWithdrawalInTheSameStep_doesNotInheritItsTime"),
                    edit(RULES, "timer != null && timer.token.equals(armed.token())", "timer != null")),
            Mutant.of(
                    "an older place is not given back",
                    "An attempt that knew of no ticket does not cost the place that another attempt had.",
                    failing("LockRulesBatchTest#acquire_withAnOlderTicketThanItsWaitHasHere_movesUpToIt"),
                    edit(
                            ADMISSION,
                            "ticket.filter(older -> older.compareTo(waiter.ticket) < 0 && isFree(waiter, older))",
                            "ticket.filter(older -> false)")),
            Mutant.of(
                    "tries do not wait for the end of the reclaim period",
                    "The answer held is given only for a lock that is held.",
                    edit(
                            ADMISSION,
                            "if (soft.areGrantsPaused() && !command.mayWait())",
                            "if (soft.areGrantsPaused() && !command.mayWait() && command.invocation() < 0)")),
            Mutant.of(
                    "tokens of short-lived leases are not burned",
                    "A batch in which a lease came and went has changed the shard.",
                    Mutant.failing("LockRulesGrantTest#acquire_andReleaseInOneBatch_burnsTheToken"),
                    edit(
                            "Batch",
                            "ShardState next = changed",
                            "changed = changed && !leases.equals(before.leases()); ShardState next = changed")),
            Mutant.of(
                    "one token a batch",
                    "Tokens strictly increase per lock in the order of grants.",
                    edit(
                            "Batch",
                            "lastToken = lastToken.next();\n        HeldLease",
                            "lastToken = lastToken.equals(before.lastToken()) ? lastToken.next() : lastToken;\n"
                                    + "        HeldLease")),
            Mutant.of(
                    "look in the middle of a batch",
                    "An answer shows what the register held, not what stood between two commands.",
                    edit(
                            RULES,
                            "return command instanceof LockCommand.Get",
                            "return command.origin().number() < 0 && command instanceof LockCommand.Get")),
            Mutant.of(
                    "grant before the reclaims of the batch",
                    "A wait that has reached its owner is not passed by a later one.",
                    failing("LockRulesBatchTest#expiry_inTheStepThatReclaimsAnOlderWait_grantsToThatWait"),
                    edit(RULES, "grants.suspend();", "")),
            Mutant.of(
                    "break what is about to be granted",
                    "No client is told of a lease that the register never held.",
                    failing("LockRulesBatchTest#breakLeases_behindAnAcquire_sparesWhatIsAboutToBeGranted"),
                    edit(
                            RULES,
                            "return command instanceof LockCommand.Break;",
                            "return command.origin().number() < 0 && command instanceof LockCommand.Break;")));

    private RuleMutants() {}
}
