package dev.carabiner.sim.mutants;

import static dev.carabiner.sim.mutants.Mutant.edit;
import static dev.carabiner.sim.mutants.Mutant.failing;

import java.util.List;

/** Mutants that speak before the disk has it, or trust it too much. Those without a unit test are for the power simulation. */
final class JournalMutants {
    private static final String CONSENSUS = "Consensus";
    private static final String SEAT = "Seat";
    private static final String LOG = "SeatLog";
    private static final String STORAGE = "JournalStorage";
    private static final String CONTENT = "JournalContent";
    private static final String JOURNAL = "Journal";
    private static final String CLUSTER_TEST = "DurableClusterTest#";
    private static final String CONTENT_TEST = "JournalContentTest#";
    private static final String SEND = "log.afterStored(() -> listener.send(to, message));";

    static final List<Mutant> ALL = List.of(
            sendsAtOnce("an acknowledgement", "message instanceof AppendEntriesSuccessResponse"),
            Mutant.of(
                    "a repeated acknowledgement does not wait for the disk",
                    "The first one may still be waiting.",
                    edit(SEAT, "private int ledTerm;", "private int ledTerm; private long told;"),
                    edit(
                            SEAT,
                            SEND,
                            "boolean again = message instanceof AppendEntriesSuccessResponse ok && ok.getLastLogIndex() == told;"
                                    + " if (message instanceof AppendEntriesSuccessResponse ok) { told = ok.getLastLogIndex(); }"
                                    + " if (again) { listener.send(to, message); } else { " + SEND + " }")),
            sendsAtOnce("a vote", "message instanceof VoteResponse"),
            sendsAtOnce("a vote request", "message instanceof io.microraft.model.message.VoteRequest"),
            Mutant.of(
                    "a leader does not wait for its disk",
                    "It counts itself among those that have an entry.",
                    edit(
                            SEAT,
                            "log.afterStored(appended.getLastLogIndex(), () -> handle(from, message));",
                            "handle(from, message);")),
            Mutant.of(
                    "answers do not wait for the disk",
                    "A single voter applies an entry before its sync.",
                    edit(SEAT, "log.afterStored(index, () -> executor.whenIdle(task));", "executor.whenIdle(task);")),
            Mutant.of(
                    "term and vote are not written",
                    "A voter could vote twice in a term.",
                    edit(
                            LOG,
                            "storage.append(state, out -> JournalRecords.term(out, state.term(), state.vote()));",
                            "")),
            Mutant.of(
                    "a cut is not written",
                    "The entries behind it would come back at other places.",
                    failing("JournalContentTest#seat_ofSeveralMegabytes_comesBackFromItsLog_andFromTheNextCheckpoint"),
                    edit(LOG, "storage.append(state, out -> JournalRecords.cut(out, index));", "")),
            Mutant.of(
                    "reads are not synced",
                    "Another entry could take the place of one that was applied.",
                    failing(CLUSTER_TEST + "read_thatWasAnswered_isOnTheDisksOfAQuorum"),
                    edit(
                            LOG,
                            "storage.append(state, out -> JournalRecords.entry(out, entry));",
                            "if (!(((Operation) entry.getOperation()).unwrapped() instanceof Operation.Read)) {"
                                    + " storage.append(state, out -> JournalRecords.entry(out, entry)); }")),
            Mutant.of(
                    "calls are numbered from 0 in each process",
                    "The log would answer new calls.",
                    edit(CONSENSUS, "this::forward, storage.firstNumber()", "this::forward, 0")),
            Mutant.of(
                    "counts are numbered from 0 in each process",
                    "The group would take them for repeats.",
                    edit(CONSENSUS, "operations, storage.firstNumber()", "operations, 0")),
            Mutant.of(
                    "a seat is dropped before the next generation has committed",
                    "Its voters may not have stored the registers.",
                    failing(CONTENT_TEST + "seat_thatTheNextGenerationLacks_isKeptUntilThatHasCommitted"),
                    edit(STORAGE, "generations.hasCommitted()", "true")),
            Mutant.of(
                    "the directory is not synced",
                    "A loss of power would bring the old file back.",
                    edit(JOURNAL, ".compose(renamed -> disk.syncDirectory())", "")),
            Mutant.of(
                    "a start speaks before it has rewritten its journal",
                    "It may have read the cache.",
                    failing(CONTENT_TEST + "open_completesOnlyWhenTheNewFileIsSynced"),
                    edit(
                            STORAGE,
                            "storage.afterSyncExcept(0, () -> storage.opened.tryComplete(storage));",
                            "storage.checkpoint = 0; storage.opened.tryComplete(storage);")),
            Mutant.of(
                    "a corrupt middle is taken for a torn tail",
                    "Entries that were acknowledged would be forgotten.",
                    edit("JournalFile", "return hasSuccessor(bytes, at, salt, bad)", "return false")),
            Mutant.of(
                    "a damaged journal keeps its id",
                    "The voter has forgotten what it promised.",
                    edit(CONTENT, "found -> damage().isEmpty()", "found -> true")),
            Mutant.of(
                    "a failed sync is repeated",
                    "The second one succeeds without the data.",
                    edit(
                            JOURNAL,
                            "return disk.append(bytes)",
                            "return disk.append(bytes).recover(failure -> disk.append(Buffer.buffer(new byte[0])))")),
            Mutant.of(
                    "a member is fresh before its journal says so",
                    "A restart would bring its seat back.",
                    edit(
                            CONSENSUS,
                            "if (storage.save(generations) && generation().isEmpty())",
                            "if ((storage.save(generations) || true) && generation().isEmpty())")),
            Mutant.of(
                    "seats that were given up are forgotten",
                    "The same id could take one again.",
                    edit("GenerationTracker", "new LeftGroups(givenUp, served, lastLeftGroup)", "LeftGroups.NONE")),
            Mutant.of(
                    "going on alone takes two files",
                    "A loss of power in between would take the registers.",
                    edit(
                            CONSENSUS,
                            "Generation first = Generation.continuing(",
                            "var _ = storage.save(generations); Generation first = Generation.continuing(")),
            Mutant.of(
                    "settings are not compared",
                    "Locks would be looked for in other shards.",
                    failing(CONTENT_TEST + "refusal_namesTheSettingThatDiffers"),
                    edit(CONTENT, "return found.equals(own)", "return true")),
            Mutant.of(
                    "a restarted member votes at once",
                    "Its journal may be an old copy.",
                    edit("RestartCheck", "return !isRestricted(nowNanos)", "return true")),
            Mutant.of(
                    "a restarted member votes in a term that others have reached",
                    "It may have voted in it before.",
                    failing("RestartCheckTest#vote_inATermThatAnotherVoterHasReached_isRefused"),
                    edit("RestartCheck", "id.equals(voter) ||", "true ||")),
            Mutant.of(
                    "a candidate that may not stand stays one",
                    "Its term would run ahead, and keep the voter with the longest log from standing.",
                    failing(CLUSTER_TEST + "candidate_thatMayNotStandYet_doesNotDelayTheOthers"),
                    edit(SEAT, "executor.whenIdle(() -> forceTerm(message.getTerm() + 1));", "")),
            Mutant.of(
                    "a leader believes a follower that has forgotten entries",
                    "That follower would never catch up.",
                    failing("SeatTest#leader_whoseFollowerLacksAnEntryThatItAcknowledged_stepsDown"),
                    edit(SEAT, "refusal.getTerm() == term &&", "false &&")),
            Mutant.of(
                    "a restart raises no token floor",
                    "Most journals may be old copies.",
                    failing(CLUSTER_TEST + "all_thatLosePower_serveWithinASecond_underAHigherTokenFloor"),
                    edit("OutageRecovery", "&& followsOutage(present)", "&& false")),
            Mutant.of(
                    "elections do not wait for slow disks",
                    "Each would end before its votes are synced.",
                    failing(CLUSTER_TEST + "voters_whoseSyncsAllTakeLongerThanAnElection_stillElectALeader"),
                    edit("ElectionTiming", "BACKOFF_LIMIT = 8", "BACKOFF_LIMIT = 1"),
                    edit("ElectionTiming", "SYNCS_IN_A_TIMEOUT = 4", "SYNCS_IN_A_TIMEOUT = 0")));

    private JournalMutants() {}

    private static Mutant sendsAtOnce(String what, String condition) {
        return Mutant.of(
                what + " does not wait for the disk",
                "The journal must have what a message implies.",
                edit(SEAT, SEND, "if (" + condition + ") { listener.send(to, message); } else { " + SEND + " }"));
    }
}
