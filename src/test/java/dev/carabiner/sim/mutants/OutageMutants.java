package dev.carabiner.sim.mutants;

import static dev.carabiner.sim.mutants.Mutant.edit;
import static dev.carabiner.sim.mutants.Mutant.failing;

import java.util.List;

/** Mutants of how a group comes back: with voters that are absent, or from restored journals. */
final class OutageMutants {
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "absent: a parked group forgets its voters",
                    "They get the seats that would be vacant.",
                    failing("AbsentVoterTest#voter_thatCrashedBeforeAllOthersRestarted_makesAQuorum"),
                    edit("AbsentVoters", "shrunk ? present.members() : Stream.empty()", "Stream.<String>empty()")),
            Mutant.of(
                    "absent: a drained voter gets its seat back",
                    "It has given it up.",
                    failing("AbsentVoterTest#voter_thatIsDrainedWhileTheGroupIsParked_getsNoSeat"),
                    edit("AbsentVoters", "status != VotingStatus.LEAVING &&", "")),
            Mutant.of(
                    "absent: only the leader knows of a drain",
                    "It may restart before the group resumes.",
                    failing("AbsentVoterTest#voter_thatIsDrainedWhileTheGroupIsParked_getsNoSeat"),
                    edit("AbsentVoters", "allMatch(this::mayReturn)", "allMatch(any -> true)")),
            Mutant.of(
                    "absent: a stop counts as a drain",
                    "A voter that stops means to come back.",
                    failing("AbsentVoterTest#voters_ofFive_thatStoppedOrCrashed_makeAQuorum"),
                    edit("Departure", "&& mayReturn", "&& false")),
            Mutant.of(
                    "absent: a lost directory gets its seat back",
                    "It cannot come back.",
                    failing("AbsentVoterTest#voter_whoseDirectoryIsLost_getsNoSeat"),
                    edit("AbsentVoters", "&& !others.isNameTaken(voter)", "")),
            Mutant.of(
                    "restore: a timeline takes the next number",
                    "Another history may have that one.",
                    failing("RestoreTest#history_ofAsManyGenerationsAsTheRestoredOne_givesWay"),
                    edit(
                            "OutageRecovery",
                            "present.numberAt(environment.ticker().wallMillis())",
                            "present.number() + 1")),
            Mutant.of(
                    "restore: a single voter begins a timeline",
                    "Its old copy would win over the group that has grown.",
                    failing("RestoreTest#oldCopy_ofASingleVoter_doesNotWinOverTheGroupThatHasGrown"),
                    edit("OutageRecovery", "|| present.voters().size() == 1", "")),
            Mutant.of(
                    "restore: an inherited seal ends the outage",
                    "It may come from a backup.",
                    failing("RestoreTest#backup_thatEndsWithTheSealOfATimeline_getsANewFloor"),
                    edit("OutageRecovery", "&& seat.isSealedInThisTerm()", "")),
            Mutant.of(
                    "restore: a slow start of a timeline is an outage",
                    "The group would never serve.",
                    failing("RestoreTest#timeline_whoseFirstElectionTakesLong_isNotBegunAgain"),
                    edit("OutageRecovery", "timelineUnused = true;", "")),
            Mutant.of(
                    "restore: restarts of the others are no outage",
                    "A voter that lags may lead old copies.",
                    failing("RestoreTest#laggingVoter_thatLeadsTwoOldCopies_raisesTheTokens"),
                    edit("OutageRecovery", "restarted.add(member);", "")),
            Mutant.of(
                    "restore: a long wait is no outage",
                    "The others may have served, and been restored, meanwhile.",
                    failing("RestoreTest#laggingVoter_thatLeadsOneOldCopyAfterALongWait_raisesTheTokens"),
                    edit("OutageRecovery", "RestartCheck.TIMEOUT.toNanos()", "Long.MAX_VALUE")),
            Mutant.of(
                    "restore: a skipped generation counts as the past",
                    "It belongs to another history.",
                    failing("RestoreTest#history_inALaterGeneration_givesWayToTheRestoredOne"),
                    edit("ForkCheck", "timeline.skips(present.number())", "false")),
            Mutant.of(
                    "restore: the journal does not mark commits",
                    "A fork within a generation would go unnoticed.",
                    failing("RestoreTest#history_inTheGenerationOfTheBackup_givesWay"),
                    edit("SeatLog", "state.markCommitted(lastApplied());", "")),
            Mutant.of(
                    "restore: every entry counts as committed",
                    "An entry that was never committed is no fork.",
                    failing("RestoreTest#formerLeader_withEntriesThatWereNeverCommitted_reportsNoFork"),
                    edit("SeatState", ".limit(committed)", "")),
            Mutant.of(
                    "restore: a former voter follows without a look",
                    "Only the registers show a fork.",
                    failing("RestoreTest#member_thatReturnsManyOutagesLater_andIsNoVoterAnyMore_reportsTheFork"),
                    edit("GenerationPolicy", "|| storage.seat().isPresent()", "")),
            Mutant.of(
                    "restore: a falling floor goes unnoticed",
                    "It shows a fork without timelines.",
                    failing("ForkCheckTest#floor_thatFalls_isAForkAndRestrictsVotes"),
                    edit("ForkCheck", "next.floor() >= known.floor()", "true")),
            Mutant.of(
                    "restore: the loser of a fork votes at once",
                    "It has forgotten its votes in the other history.",
                    failing("ForkCheckTest#floor_thatFalls_isAForkAndRestrictsVotes"),
                    edit("ForkCheck", "restart.onFork(environment.ticker().nanoTime());", "")),
            Mutant.of(
                    "restore: the losing journal is dropped",
                    "It is kept as journal.superseded.",
                    failing("RestoreTest#history_inALaterGeneration_givesWayToTheRestoredOne"),
                    edit("ForkCheck", "environment.storage().keepSuperseded()", "false")));

    private OutageMutants() {}
}
