package dev.carabiner.sim.mutants;

import static dev.carabiner.sim.mutants.Mutant.edit;
import static dev.carabiner.sim.mutants.Mutant.failing;

import java.util.List;

/** Mutants of the history of past leases. No lock depends on it, so each names a unit test. */
final class HistoryMutants {
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "a member without a history is a successor",
                    "A successor stays, and keeps a history.",
                    failing("HistoryHandoverTest#member_withoutAHistory_isNoSuccessor"),
                    edit("HistoryHandover", "history.isRecording() && take(", "take(")),
            Mutant.of(
                    "a late receipt confirms the piece in flight",
                    "A piece is sent until its own receipt comes.",
                    failing("HistoryHandoverTest#piece_thatIsLost_isSentAgain_andALateReceiptSkipsNone"),
                    edit("HistoryHandover", "!isInFlight(receipt.number())", "successors.isEmpty()")),
            Mutant.of(
                    "a history counts as complete while leases may still end",
                    "The history says where it may be incomplete.",
                    failing("HistoryHandoverTest#member_thatStillServesAShard_leavesAGap"),
                    edit("LockMember", "taken && isFinal", "taken")),
            Mutant.of(
                    "inherited leases evict newer ones",
                    "The oldest leases make room first.",
                    failing("PastLeasesTest#floodOfOlderNames_leavesANewerLockItsLease"),
                    edit("PastLeases", "lock.leases.get(0).endedMillis()", "-lock.leases.get(0).endedMillis()")),
            Mutant.of(
                    "a burst of queries is answered in one iteration",
                    "Renewals pass queries about history and deadlocks.",
                    failing("DiagnosisTest#burstOfQueries_isAnsweredOverSeveralIterations_andItsExcessIsDropped"),
                    edit("Surveys", "QUERY_BYTES = ITERATION_BYTES / 2", "QUERY_BYTES = 0")));

    private HistoryMutants() {}
}
