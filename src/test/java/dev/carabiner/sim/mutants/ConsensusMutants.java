package dev.carabiner.sim.mutants;

import static dev.carabiner.sim.mutants.Mutant.edit;
import static dev.carabiner.sim.mutants.Mutant.failing;

import java.util.List;

/**
 * Mutants of how members keep registers by consensus, and of how they use MicroRaft. Those without
 * a unit test are hunted in simulations of the consensus alone.
 */
final class ConsensusMutants {
    private static final String SEAT = "Seat";
    private static final String REGISTERS = "RegisterStateMachine";
    private static final String OPERATIONS = "PendingOperations";
    private static final String CONSENSUS = "Consensus";
    private static final String SELECTION = "VoterSelection";

    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "a seal names members that do not answer",
                    "The leader names only voters that live.",
                    failing("LivenessCheckTest#leader_ofWhoseVotersOneLeaves_doesNotNameAMemberThatHasJustDied"),
                    edit(
                            "LeaderDuties",
                            ".filter(voters -> livenessCheck.isComplete(reachableOthers(voters), nowNanos))",
                            "")),
            Mutant.of(
                    "any value is extended",
                    "A value is extended only if it still has the expected version.",
                    failing("VersionedRegisterTest#extend_anotherValueThanTheExpectedOne_changesNothing"),
                    edit("Registers", "present, extend.expected(), at", "present, present.version(), at")),
            Mutant.of(
                    "a turn confirms a shard that was lost",
                    "Each part of a turn has a result of its own.",
                    failing("OperationBatcherTest#write_ofALostShard_failsNoOther"),
                    edit("OperationBatcher", "matched ? at : Version.NONE", "at")),
            Mutant.of(
                    "a turn takes any value for the known one",
                    "A read confirms a batch only if it shows the same value.",
                    failing("OperationBatcherTest#read_ofALostShard_showsTheOtherValue"),
                    edit("OperationBatcher", "else if (matched)", "else if (true)")),
            Mutant.of(
                    "a second continuation overwrites the first",
                    "A value never changes, whatever is written behind it.",
                    failing("GrowingBytesTest#plus_twiceOnOneValue_givesTwoValues"),
                    edit("GrowingBytes", "|| shared.used != length", "")),
            Mutant.of(
                    "a leader that was replaced sends what it held back",
                    "An append carries only entries from the log of its leader.",
                    failing("SeatTest#append_thatWaitsWhenAnotherLeaderReplacesTheLog_neverLeaves"),
                    edit(SEAT, "replication.reset(); } else if", "} else if")),
            Mutant.of(
                    "the second follower gets no entries",
                    "A follower that fails delays a commit by a moment only.",
                    failing("ReplicationTest#follower_thatFallsSilent_delaysOneCommitOnly"),
                    edit("Replication", "follower.held && !catchingUp", "false")),
            Mutant.of(
                    "a leader counts as known after its connection has closed",
                    "Nothing is sent to a leader that is gone, for no answer would come.",
                    failing("SeatTest#leader_whoseConnectionHasClosed_isNamedOnlyOnceItIsHeardAgain"),
                    edit(
                            "ElectionTiming",
                            "leaderContactNanos = clock.elapsedNanos() - LEADER_TIMEOUT.toNanos();",
                            "")),
            Mutant.of(
                    "a refusal does not teach its term",
                    "A voter learns of a higher term from any other voter.",
                    failing("SeatTest#refusal_ofAHigherTerm_isLearntOnlyIfAMajorityHearsNoLeader"),
                    edit(SEAT, "forceTermIfLeaderless(refusal.getTerm());", "")),
            Mutant.of(
                    "one voter alone ends a term",
                    "A term ends early only if a majority hears no leader.",
                    failing("SeatTest#refusal_ofAHigherTerm_isLearntOnlyIfAMajorityHearsNoLeader"),
                    edit(SEAT, "if (!isLeader() && timing.hasMajorityTimedOut()) {", "if (true) {")),
            Mutant.of(
                    "an unknown outcome is taken for a refusal",
                    "An operation that got into a log may be applied, whatever its leader says.",
                    edit(
                            SEAT,
                            "if (appended) { return new OperationResult.Unknown();",
                            "if (appended) { return new OperationResult.Refused(OperationResult.Reason.NO_LEADER);")),
            Mutant.of(
                    "a write of unknown outcome is sent again",
                    "Its caller would be told that another write had won, and it was its own.",
                    edit(OPERATIONS, "if (call.operation.isRetryable()) {", "if (true) {")),
            Mutant.of(
                    "messages reach a seat of another generation",
                    "A message is for one seat.",
                    edit(CONSENSUS, "&& ownSeat.generation().number() == generation", "")),
            Mutant.of(
                    "a sealed generation goes on",
                    "Nothing changes after the seal.",
                    failing("RegisterStateMachineTest#seal_thatIsApplied_endsAllChangesAndFurtherSeals"),
                    edit(REGISTERS, "if (seal.isPresent()) {", "if (false) {")),
            Mutant.of(
                    "the last seal counts",
                    "The first seal that is applied counts.",
                    failing("RegisterStateMachineTest#seal_thatIsApplied_endsAllChangesAndFurtherSeals"),
                    edit(
                            REGISTERS,
                            "if (seal.isPresent()) {",
                            "if (seal.isPresent() && !(operation instanceof Operation.Seal)) {")),
            Mutant.of(
                    "a generation begins with nothing",
                    "A generation begins with the registers of the one before.",
                    edit(
                            CONSENSUS,
                            "startGeneration(new Packet.Start(generation.after(seal), seal.preferredLeader(), registers));",
                            "startGeneration(new Packet.Start(generation.after(seal), seal.preferredLeader(), new Registers()));")),
            Mutant.of(
                    "a generation begins on the bare news",
                    "A member needs the registers, and asks for them.",
                    edit(
                            CONSENSUS,
                            "policy.onOtherGeneration(from, announcement, seat, now);",
                            "if (generation().isPresent() && generations.isLater(announced)) {"
                                    + " startGeneration(new Packet.Start(announced, \"\", new Registers())); }"
                                    + " policy.onOtherGeneration(from, announcement, seat, now);")),
            Mutant.of(
                    "a member goes back to an earlier generation",
                    "A seat is never used again.",
                    failing("GenerationTrackerTest#begins_anEarlierOrTheSameGeneration_isIgnored"),
                    edit(
                            "GenerationTracker",
                            "generation.number() > reached.getOrDefault(generation.group(), -1L)",
                            "latest.filter(start -> start.generation().equals(generation)).isEmpty()")),
            Mutant.of(
                    "a member that has lost its seat takes it again",
                    "What a seat knew is gone with it, and so are its votes.",
                    failing("GenerationTrackerTest#begins_afterTheGroupWasLeft_onlyALaterGeneration"),
                    edit(
                            "GenerationTracker",
                            "reached.put(start.generation().group(), start.generation().number());",
                            "")),
            Mutant.of(
                    "a group forms before enough have taken it",
                    "A promise may have been taken back; only what was taken counts.",
                    failing("FormingTest#group_beginsOnlyWhenEnoughHaveTakenIt"),
                    edit("Forming", "made.filter(mine -> mine.accepted().size() >= mine.needed())", "made")),
            Mutant.of(
                    "a member promises itself to two",
                    "Of two groups that form at the same time, only one gets enough members.",
                    failing("FormingTest#promise_isGivenToOneAtATime"),
                    edit(
                            "Forming",
                            "if (!ownPromise.get().to().equals(lowest)) {",
                            "if (!ownPromise.get().to().equals(lowest)) { ownPromise = Optional.empty();")),
            Mutant.of(
                    "a new group serves at once",
                    "It serves only when a majority knows that it has begun.",
                    failing("SeatTest#firstGeneration_servesOnlyWhenAMajorityKnowsThatItHasBegun"),
                    edit(
                            SEAT,
                            "return stateMachine.lastApplied() >= Generation.OPENING_INDEX || !generation.isFirst();",
                            "return true;")),
            Mutant.of(
                    "too few voters serve",
                    "A parked generation only waits for the next one.",
                    failing("SeatTest#parkedGeneration_takesNothingButASeal"),
                    edit(SEAT, "|| (parked && !operation.isInternal())", "")),
            Mutant.of(
                    "an increment that was sent twice counts twice",
                    "A member hears the result of its operation, however often it asks.",
                    failing("CountersTest#operation_thatComesTwice_countsOnce"),
                    edit("Counters", "if (before != null) {", "if (false) {")),
            Mutant.of(
                    "the log has no bound in bytes",
                    "A generation ends when its log has become long.",
                    failing("RegisterStateMachineTest#log_ofLargeValues_endsSooner"),
                    edit("LogLimits", "|| logBytes >= 2 * bytes", "")),
            Mutant.of(
                    "a generation begins with old registers",
                    "A generation begins with the registers at the seal.",
                    edit(
                            CONSENSUS,
                            "seal.preferredLeader(), registers));",
                            "seal.preferredLeader(), generations.start().orElseThrow().registers()));")),
            Mutant.of(
                    "a seal is obeyed when it is appended",
                    "A seal counts only when it is applied.",
                    edit(
                            SEAT,
                            "returned[0] = true;",
                            "returned[0] = true; if (operation instanceof Operation.Seal s) { listener.onSealed(s, withUnappliedEntries()); }")),
            Mutant.of(
                    "a member without a seat is heard",
                    "A new life of a voter has no part in the generation of the old one.",
                    failing("SeatTest#append_ofAMemberThatDoesNotVote_isIgnored"),
                    edit(SEAT, "|| !generation.voters().contains(from)", "")),
            Mutant.of(
                    "as many members as seats form a group",
                    "It takes so many that no majority of an older group can be among the rest.",
                    failing("GroupSimulationTest#restart_ofThreeOfFiveBehindAPartition_formsNoSecondGroup"),
                    edit("VoterPlan", "Math.max(seats, founders - majority() + 1)", "seats")),
            Mutant.of(
                    "most of the next voters are new",
                    "A majority of the next voters has the registers.",
                    failing("VoterSelectionTest#voters_thatLeaveTogether_areReplacedOneAfterTheOther"),
                    edit(SELECTION, "chosen.size() < most &&", "")),
            Mutant.of(
                    "voters change while most are away",
                    "A seal is proposed only if a majority can commit it.",
                    failing("VoterSelectionTest#change_withoutAMajorityOfSeatsThatWereHeard_waits"),
                    edit(SELECTION, "reachableVoters < present.majority()", "false")),
            Mutant.of(
                    "a voter is replaced as soon as it is away",
                    "A short silence costs no seat.",
                    failing("VoterSelectionTest#voter_thatIsAwayForAMoment_keepsItsSeat"),
                    edit(SELECTION, "&& since.compareTo(REPLACEMENT_DELAY) >= 0", "")),
            Mutant.of(
                    "any member becomes a voter",
                    "Members that leave or only watch get no seat.",
                    failing("VoterSelectionTest#newcomers_thatAreTooNewOrLeaveOrOnlyWatch_doNotVote"),
                    edit(SELECTION, "reachable && votingStatus == VotingStatus.ELIGIBLE &&", "reachable &&")),
            Mutant.of(
                    "the registers are never parked",
                    "If too few voters stay, a smaller generation keeps the registers.",
                    failing("VoterSelectionTest#voters_ofWhomTooFewStay_parkTheRegistersWithOneOfThem"),
                    edit(SELECTION, "reachable.size() <= seats / 2", "false")),
            Mutant.of(
                    "a voter stays without a seat",
                    "A new generation gives it one.",
                    failing("VoterSelectionTest#voter_withoutTheSeatThatItShouldHave_getsOneInANewGeneration"),
                    edit(SELECTION, "(same && !unseated)", "same")),
            Mutant.of(
                    "a founder never gets its seat back",
                    "Only while founders vote is it sure that no second group forms.",
                    failing(
                            "VoterSelectionTest#founder_takesThePlaceOfAnotherMember_whenItHasBeenHereForLongAndAllIsWell"),
                    edit(SELECTION, "return newcomer.founder() &&", "return false &&")),
            Mutant.of(
                    "a priority wins over zones",
                    "A promotion keeps the voters spread.",
                    failing("PromotionTest#spare_neverNarrowsTheSpreadOverZones"),
                    edit("Promotion", "&& crowding(Location::zone) <= 0", "")),
            Mutant.of(
                    "a priority wins over a data directory",
                    "Only a member that may vote is promoted.",
                    failing("PromotionTest#spare_thatMustNotVote_isNotPromoted"),
                    edit("Promotion", "spare.mayBecomeVoter() &&", "")),
            Mutant.of(
                    "a member without a directory becomes a voter",
                    "It would forget its votes and its log.",
                    failing("OtherMembersTest#member_withoutADirectory_isNoCandidate_whateverItAnnounces"),
                    edit("MemberLiveness", "VoterIds.isDurable(each.getKey())", "true")),
            Mutant.of(
                    "a member without a directory helps to form a group",
                    "It would be one of the first voters.",
                    failing("JoiningTest#members_withoutADirectory_doNotHelpToFormAGroup"),
                    edit("Joining", "promise && VoterIds.isDurable(from)", "promise")),
            Mutant.of(
                    "a crash loop moves a seat each time",
                    "The delay of a promotion doubles.",
                    failing("PromotionDelaysTest#delay_doublesWithEachLostSeat_untilOneLasts"),
                    edit("PromotionDelays", "delays.next()", "delays.peek()")),
            Mutant.of(
                    "a voter goes while the others are silent",
                    "A generation begins only with a majority that is here.",
                    failing("VoterSelectionTest#voter_thatGoesWhileAnotherOneIsSilent_waits"),
                    edit("VoterSelection", "return !hasQuorum || (same", "return next.isEmpty() || (same")));

    private ConsensusMutants() {}
}
