package dev.carabiner.sim.mutants;

import static dev.carabiner.sim.mutants.Mutant.edit;
import static dev.carabiner.sim.mutants.Mutant.failing;

import java.util.List;

/** Mutants of flow control. They show only under load, so each names a unit test. */
final class LoadMutants {
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "acquires pass each other in the backlog",
                    "The acquires of one lock keep their order across connections.",
                    failing("BacklogTest#acquires_ofOneLock_keepTheirOrderAcrossConnections"),
                    edit("AcquireBacklog", "lastOfLock.put(node.lock(), node)", "null")),
            Mutant.of(
                    "connections take no turns",
                    "A burst holds up no other connection.",
                    failing("BacklogTest#burst_isSentOnce_andHoldsUpNoOtherConnection"),
                    edit("AcquireBacklog", "byConnection.remove(next.connection);", "")),
            Mutant.of(
                    "a release passes its acquire in the backlog",
                    "Requests for one lease id keep their order.",
                    failing("BacklogTest#release_behindItsAcquire_doesNotPassIt"),
                    edit("LockOperations", "if (admission.isEmpty())", "if (true)")),
            Mutant.of(
                    "a release passes its acquire in the inbox",
                    "Commands for one lease id keep their order.",
                    failing("LaneInboxTest#next_ofMoreThanFits_letsAReleasePassAllButItsOwnAcquire"),
                    edit("LaneInbox", "passedKeys.addAll(keysOf(command));", "")),
            Mutant.of(
                    "a renewal passes its own lease among the unsent calls",
                    "Calls for one lease keep their order.",
                    failing("LockRouterTest#bulkRenewal_behindAFloodOfReleases_takesTheCallOfItsLeaseAlong"),
                    edit("UnsentCalls", "call.target().leases().forEach(this::takeAlong);", "")),
            Mutant.of(
                    "a try passes the release of its lock",
                    "A try behind a release finds the lock free.",
                    failing("LockRouterTest#acquire_behindManyReleases_passesAllButThoseOfItsLock"),
                    edit("UnsentCalls", "isFirst(call, byLock.get(lease.lock()))", "true")),
            Mutant.of(
                    "every overdue call is repeated",
                    "No timer multiplies requests while an owner is slow.",
                    failing("LockRouterTest#calls_toASlowOwner_areNotRepeatedButForOneProbeASecond"),
                    edit("LossProbe", "if (attempt < newestReplied)", "if (true)")),
            Mutant.of(
                    "a bulk renewal confirms what its batch ends",
                    "Each renewed lease stands in what was committed.",
                    failing("LockRulesCrowdTest#renewAll_checksEachLease_andRenewsNoneThatTheBatchEnds"),
                    edit("Batch", "instanceof LockReply.Each each", "instanceof LockReply.Each each && false")),
            Mutant.of(
                    "registers never shrink",
                    "Shards are gathered after a large table was emptied.",
                    failing("ManyLeasesTest#register_afterManyLeasesHaveEnded_isSmallAgain"),
                    edit("StoredShard", "value.length() > 3 * liveBytes + 2 * MIN_CHANGE_BYTES", "false")));

    private LoadMutants() {}
}
