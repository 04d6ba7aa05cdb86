package dev.carabiner.sim.mutants;

import static dev.carabiner.sim.mutants.Mutant.edit;
import static dev.carabiner.sim.mutants.Mutant.failing;

import java.util.List;

/** Mutants of flow control. They show only under load, so each names a unit test. */
final class LoadMutants {
    static final Mutant BULK_CONFIRMS_ENDED = Mutant.of(
            "a bulk renewal confirms what its batch ends",
            "Each renewed lease stands in what was committed.",
            failing("LockRulesCrowdTest#renewAll_checksEachLease_andRenewsNoneThatTheBatchEnds"),
            edit("Batch", "instanceof LockReply.Each each", "instanceof LockReply.Each each && false"));

    static final Mutant BULK_REPEATS_FIRST_REPLY = Mutant.of(
            "a bulk renewal gives each lease the first one's reply",
            "Each lease of a bulk renewal has its own outcome.",
            failing("LockRulesCrowdTest#renewAll_checksEachLease_andRenewsNoneThatTheBatchEnds"),
            edit(
                    "LockRules",
                    "command.each().stream().map(renewals::renew).toList()",
                    "java.util.Collections.nCopies(command.grants().size(),"
                            + " command.each().stream().map(renewals::renew).toList().get(0))"));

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
                    edit("RoundRobin", "queues.remove(connection);", "")),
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
                    "a reclaim ahead of the ring replaces the last one",
                    "A wait that a draining member sends away keeps its place.",
                    failing("ShardLaneTest#reclaims_aheadOfTheRing_keepThePlaceOfARedirectedWait"),
                    edit("LaneServices", "ring.view().version() < newestRingVersion", "false")),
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
                    "a retried acquire closes its first attempt",
                    "Waits that arrive in an outage keep their order.",
                    failing("ShardLaneTest#waits_thatArriveInAnOutage_keepTheirOrder"),
                    edit("Call", "target().isAcquire() ? 1 : 0", "0")),
            Mutant.of(
                    "each moved reply begins the pause anew",
                    "Calls that are moved keep their order.",
                    failing("ShardLaneTest#waits_thatAreMovedAfterAnOutage_keepTheirOrder"),
                    edit("Call", "&& !moving", "")),
            Mutant.of(
                    "a batch does not grow with distance",
                    "A far owner keeps up with the renewals of a crowded shard.",
                    failing("ShardLaneTest#batch_growsWithTheDistanceToTheQuorum_upToABound"),
                    edit("LaneServices", "Math.min(growth,", "Math.min(1,")),
            Mutant.of(
                    "releases take no turns",
                    "A flood of releases holds up no other connection.",
                    failing("LockRouterTest#release_behindTheFloodOfAnotherConnection_takesTurnsWithIt"),
                    edit("CallTarget", "priority, sender", "priority, SHARED")),
            Mutant.of(
                    "a shard takes the whole window",
                    "A burst is spread over its shards.",
                    failing("BacklogTest#burst_overSeveralShards_givesEachItsShareOfTheWindow"),
                    edit("AcquireBacklog", "turns.add(shard)", "turns.push(shard)")),
            Mutant.of(
                    "a bulk renewal is repeated early",
                    "Late responses do not multiply renewals.",
                    failing("RenewalScheduleTest#lateResponseInBulk_isAwaitedUntilTheNextRenewalIsDue"),
                    edit("RenewalSchedule", "shortest.part(RENEWALS_PER_TTL,", "shortest.part(6,")),
            Mutant.of(
                    "renewals have no reserve",
                    "Releases cannot keep a renewal waiting.",
                    failing("LockRouterTest#renewals_besideAFullWindow_haveABoundedReserve"),
                    edit("LockRouter", "!calls.hasRenewals()", "true")),
            Mutant.of(
                    "large renewals fill the reserve of small ones",
                    "A holder of thousands of leases cannot keep the renewal of a few waiting.",
                    failing("LockRouterTest#smallRenewal_passesLargeOnes_butNoneOfItsOwnLease"),
                    edit("LockRouter", "? smallReserve : reserve", "? reserve : reserve")),
            Mutant.of(
                    "a slow member is taken for dead",
                    "A client stays with a member that has a quorum, and awaits its renewals.",
                    failing("LoadSimulationTest#burst_whoseStarvedLeaderIsPaused_costsNoLease"),
                    edit("Connection", "announced::hasWelcome", "() -> false"),
                    edit("JsonLink", "timeout.equals(RenewalTimeout.DEFAULT)", "true")),
            Mutant.of(
                    "a stuck member is taken for slow",
                    "A client leaves a stuck member before its leases end.",
                    failing("LoadSimulationTest#client_ofAStuckMember_keepsItsLeases"),
                    edit("HealthProbe", "wasSentWithin(TIMEOUT, nowNanos)", "true"),
                    edit("FailoverPolicy", "call.isRunningOutAt(nowNanos)", "false")),
            BULK_CONFIRMS_ENDED,
            BULK_REPEATS_FIRST_REPLY,
            Mutant.of(
                    "an overtaken release is taken for a copy",
                    "No release is dropped.",
                    failing("LaneInboxTest#offer_ofAllReleasesThatCanBeInFlight_inReverse_dropsNone"),
                    edit("Watermarks", "REPLAY_WINDOWS = 16", "REPLAY_WINDOWS = 1")),
            Mutant.of(
                    "registers never shrink",
                    "Shards are gathered after a large table was emptied.",
                    failing("ManyLeasesTest#register_afterManyLeasesHaveEnded_isSmallAgain"),
                    edit("StoredShard", "value.length() > 3 * liveBytes + 2 * MIN_CHANGE_BYTES", "false")),
            Mutant.of(
                    "a request joins a read in flight",
                    "A response shows a state from after its request.",
                    failing("LockReadsTest#get_whileAnOlderStateIsOnItsWay_showsTheNewOne"),
                    edit("SharedReads", "inFlight.next(work)", "inFlight.outcome.future()")),
            Mutant.of(
                    "a read waits for any slow one before it",
                    "Sharing makes no read time out.",
                    failing("LockReadsTest#get_behindASlowRead_stillHasItsOwnTime"),
                    edit("SharedReads", "Duration.ofMillis(100)", "Duration.ofSeconds(2)")),
            Mutant.of(
                    "all large documents are read at once",
                    "Only a few large reads are in progress.",
                    failing("LockReadsTest#get_ofALockThatIsKnownToBeLarge_sendsNothingBeforeItsTurn"),
                    edit("FairQueue", "running += weight;", "")),
            Mutant.of(
                    "large documents are built without a pause",
                    "On a busy processor, they would fill the loop that carries renewals.",
                    failing("LockReadsTest#get_ofALargeLock_onASlowProcessor_leavesTheGatewayIdleMostOfTheTime"),
                    edit("DutyCycle", "PAUSE_FACTOR = 3", "PAUSE_FACTOR = 0")),
            Mutant.of(
                    "a large lock is read before its turn",
                    "Reads that wait cost the owner nothing.",
                    failing("LockReadsTest#get_ofALockThatIsKnownToBeLarge_sendsNothingBeforeItsTurn"),
                    edit("LockReads", "if (largeQueries.containsKey(query))", "if (false)")),
            Mutant.of(
                    "readers take no turns",
                    "A crowd of readers holds up no other connection.",
                    failing("LockReadsTest#get_besideACrowd_takesTurnsWithIt"),
                    edit("FairQueue", "byConnection.remove(next.connection);", "")),
            Mutant.of(
                    "small reads wait behind large ones",
                    "A small read does not starve.",
                    failing("LockReadsTest#get_ofASmallLock_passesLargeReadsOfItsOwnConnection"),
                    edit("LockReads", "&& !small.isFull()", "&& false")),
            Mutant.of(
                    "each read of a batch has its own view",
                    "A step visits the holders of a lock once.",
                    failing("LockRulesCrowdTest#get_manyInOneBatch_shareOneView_ofTheStateAfterIt"),
                    edit(
                            "LockRules",
                            "batch.finalView(command.lock())",
                            "batch.view(command.lock(), Integer.MAX_VALUE)")),
            Mutant.of(
                    "large replies leave at once",
                    "Other replies pass large ones.",
                    failing("LargeRepliesTest#offer_ofManyLargeReplies_sendsThemAtTheRate_andSmallOnesAtOnce"),
                    edit("LargeReplies", "bytes <= SMALL_LIMIT", "true")),
            Mutant.of(
                    "a retried read gets a second large reply",
                    "A retry adds no load to a slow owner.",
                    failing("LargeRepliesTest#offer_whenTheFirstAttemptMayStillWait_addsNoLoad"),
                    edit("LargeReplies", "!mayBeForRetry()", "true")),
            Mutant.of(
                    "all watchers get their events at once",
                    "The events of a crowd of watchers are paced.",
                    failing("WatchesTest#changes_forACrowdOfWatchers_arePacedInOrder_andRenewalsAreDroppedFirst"),
                    edit("Watches", "deliveries.run(events,", "deliveries.run(0,")),
            Mutant.of(
                    "an event passes an older document",
                    "A watcher never takes an older state for the newer.",
                    failing(
                            "SessionWatchTest#change_whileAWatchedLockIsRead_isToldAfterTheResponse_andWaitsForNoLaterRead"),
                    edit("SessionWatch", "topic -> includes(topic, lock)", "topic -> false")),
            Mutant.of(
                    "a slow release reports a loss",
                    "A lease that expires after its use was not lost.",
                    failing("HolderLocksTest#release_soSlowThatTheLeaseExpires_isDone"),
                    edit("HolderLease", "|| expiredAfterUse(release)", "")),
            Mutant.of(
                    "a slow release hides a break",
                    "A lease that was broken is reported lost.",
                    failing("HolderLocksTest#release_ofALeaseThatEndedTooSoon_isLostHoweverSlow"),
                    edit("RetriedRelease", "ErrorDetails.isExpiry(failure)", "true")));

    private LoadMutants() {}
}
