package dev.carabiner.sim.mutants;

import static dev.carabiner.sim.mutants.Mutant.edit;
import static dev.carabiner.sim.mutants.Mutant.failing;

import java.util.List;

/** Mutants of how leases and waits end, and stay ended. */
final class EndingMutants {
    private static final String ENDINGS = "Terminations";

    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "expire half a second early",
                    "A lease never expires before its ttl has passed.",
                    edit(ENDINGS, "first().dueNanos >= 0", "first().dueNanos >= -500_000_000L"),
                    edit("Terminations", "timer.deadlineNanos >= 0", "timer.deadlineNanos >= -500_000_000L")),
            Mutant.of(
                    "a release frees any holder",
                    "A release by a stale holder ends no other lease.",
                    edit(
                            ENDINGS,
                            "Optional<HeldLease> held = batch.find(command.key()); if (held.isEmpty()) { return retriedRelease",
                            "Optional<HeldLease> held = batch.held(command.key().lock()).stream().findFirst();"
                                    + " if (held.isEmpty()) { return retriedRelease")),
            Mutant.of(
                    "no tombstones",
                    "A late copy of a request whose lease has ended revives nothing.",
                    edit("Tombstones", "memory.freed(log.add(ended, bytes));", "if (true) { return; }")),
            Mutant.of(
                    "tombstones last a second",
                    "Tombstones last a minute.",
                    edit("Tombstones", ">= LockLimits.TOMBSTONE_LIFETIME.toNanos()", ">= 1_000_000_000L")),
            Mutant.of(
                    "expired leases leave no tombstone",
                    "A late copy of a request whose lease has expired revives nothing.",
                    failing("LockRulesEndTest#ended_expired_isRefusedForAMinuteAndForgottenAfter"),
                    edit(ENDINGS, "addTombstone(lease, LeaseTombstone.End.EXPIRED);", "")),
            Mutant.of(
                    "broken leases leave no tombstone",
                    "A late copy of a request whose lease was broken revives nothing.",
                    failing("LockRulesEndTest#breakLeases_repeated_isAnsweredTheSameAndSparesTheSuccessor"),
                    edit(ENDINGS, "addTombstone(lease, LeaseTombstone.End.BROKEN);", "")),
            Mutant.of(
                    "a cancel ends only what is there",
                    "The cancel of an acquire that is still under way finds it refused when it arrives.",
                    edit(ENDINGS, "soft.tombstones.add(end);", "")),
            Mutant.of(
                    "a withdrawal ends only what is there",
                    "An acquire of an invocation that was withdrawn is refused when it arrives late.",
                    failing("LockRulesWaitTest#withdraw_ownWait_endsItAndItsLateCopies"),
                    edit(
                            ENDINGS,
                            "soft.tombstones.add(LeaseTombstone.withdrawn(key, invocations, batch.now.nanos()));",
                            "")),
            Mutant.of(
                    "a withdrawal ends whatever stands",
                    "A withdrawal ends only the invocation that it names.",
                    edit(
                            ENDINGS,
                            "held.filter(lease -> isLastWithdrawal(lease, invocation));",
                            "held.filter(lease -> invocation.number() >= 0);")),
            Mutant.of(
                    "a withdrawal ends what was renewed",
                    "A coordinator never ends a lease that was renewed.",
                    edit(ENDINGS, "if (timer == null || timer.undoableBy.isEmpty())", "if (timer == null)")),
            Mutant.of(
                    "a withdrawal is forgotten",
                    "A lease ends with the last of the invocations that were told of it.",
                    failing("LockRulesWaitTest#withdraw_ofAllInvocationsThatWereToldOfTheGrant_endsIt"),
                    edit(ENDINGS, "batch.setUndoableBy(lease, rest);", "rest.size();")),
            Mutant.of(
                    "a break ends whatever stands",
                    "A break ends the grants that it names, and not their successors.",
                    edit(
                            ENDINGS,
                            "if (named.contains(lease.token()) && batch.wasCommitted(lease.token()))",
                            "if (command.tokens().size() > 0)")),
            Mutant.of(
                    "a closed socket ends whatever stands",
                    "A closed socket ends a lease only if no other socket has renewed it since.",
                    edit("LeaseTimer", "return !countedOnElsewhere", "return true || !countedOnElsewhere")),
            Mutant.of(
                    "a closed socket ends what was renewed for longer",
                    "A client counts on its lease for as long as any answer has allowed.",
                    failing("LockRulesEndTest#close_afterARenewalForLonger_waitsForTheOtherSocketAsLong"),
                    edit("LeaseTimer", "< longestTtlMillis * 1_000_000", "< longestTtlMillis * 100_000")),
            Mutant.of(
                    "a closed socket ends what the next one of its coordinator holds",
                    "Attempts sent after a socket was closed belong to other sockets.",
                    failing("LockRulesEndTest#close_thatComesAgainBehindTheNextSocketOfItsCoordinator_isRefused"),
                    edit("LeaseTimer", "&& use.number() <= last.number()", "")),
            Mutant.of(
                    "an overtaken renewal takes the lease back",
                    "The last attempt of a coordinator is the one with the greatest number.",
                    failing(
                            "LockRulesEndTest#close_afterAnOvertakenRenewal_leavesTheLeaseToTheLaterSocketOfItsCoordinator"),
                    edit("LeaseTimer", "Math.max(lastAttempt, attempt.number())", "attempt.number()")),
            Mutant.of(
                    "a late acquire takes the lease back",
                    "A closed socket ends no lease that the client may use over another socket of the member.",
                    failing("LossSubscriptionsTest#leave_afterALateAcquireOverAReplacedConnection_sparesTheLease"),
                    edit(
                            "LossSubscriptions",
                            "return releaseOnClose && !contested && others.isEmpty();",
                            "return releaseOnClose && !contested;")),
            Mutant.of(
                    "the newest tombstones are dropped first",
                    "The memory of ended leases is bounded, and what ended last is remembered longest.",
                    failing("TombstoneMemoryTest#add_beyondTheLimit_dropsTheOldestOfAllShards"),
                    edit("TombstoneMemory", "shard.oldestNanos() > nowNanos", "shard.oldestNanos() < nowNanos")),
            Mutant.of(
                    "tombstones of a lost shard take memory for ever",
                    "A member that has given a shard up remembers as much of its other shards as before.",
                    failing("TombstoneMemoryTest#clear_givesItsBytesBack"),
                    edit("Tombstones", "while (!isEmpty()) {", "if (!isEmpty()) {")),
            Mutant.of(
                    "a repeated break looks for holders again",
                    "A break ends the leases that were held when it was asked for, however often it is repeated.",
                    failing(
                            "LockOperationsTest#breakLeases_answerLost_isRepeatedForTheSameHoldersAndSparesTheirSuccessors"),
                    edit(
                            "LockOperations",
                            "Duration.ofNanos(deadlineNanos - locks.ticker().nanoTime())));",
                            "Duration.ofMillis(300)).recover(noReply -> breakLeases(args)));")),
            Mutant.of(
                    "a renewal is repeated after its socket has closed",
                    "A lease that ends with its socket ends when that socket closes.",
                    failing("SessionLeasesTest#closedByClient_whileARenewalIsUnanswered_endsTheLease"),
                    edit("SessionLeases", "args, principal, () -> !closed", "args, principal, () -> true")),
            Mutant.of(
                    "a release ends the newest grant of its id",
                    "A command that names a grant ends no other.",
                    failing("LockRulesEndTest#release_ofAnEarlierGrant_leavesTheNewerOneOfItsId"),
                    edit("HeldLease", "return named.isEmpty() || named.get().equals(token);", "return true;")),
            Mutant.of(
                    "a renewal renews the newest grant of its id",
                    "A renewal that names a lost grant gets lost, even if its lease id was granted again.",
                    failing("LockRulesEndTest#leaseGrantedAgainAfterTheLossOfTheRegister_isLostToItsFirstToken"),
                    edit(
                            "Renewals",
                            "command.token(), command.principal(), found -> renew(",
                            "Optional.empty(), command.principal(), found -> renew(")),
            Mutant.of(
                    "the next waiter is not granted when a lease expires",
                    "A lock does not stay free while a client waits.",
                    edit(ENDINGS, "} grants.grantNext(timer.key.lock());", "}")),
            Mutant.of(
                    "drop waits before reading their reclaims",
                    "The owner keeps a wait that was reclaimed in time, however slow the owner was.",
                    failing("LockRulesWaitTest#reclaim_thatASlowOwnerReadsLate_findsItsWait"),
                    edit(
                            "LockRules",
                            "terminations.expireDue();",
                            "terminations.expireDue(); terminations.dropUnreclaimed();")));

    private EndingMutants() {}
}
