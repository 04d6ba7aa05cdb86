package dev.carabiner.sim.mutants;

import java.util.List;
import java.util.stream.Stream;

/** Lists all mutants. */
final class Mutants {
    private Mutants() {}

    static List<Mutant> all() {
        return Stream.of(
                        CommitMutants.ALL,
                        OwnerMutants.ALL,
                        FloorMutants.ALL,
                        GraceMutants.ALL,
                        RuleMutants.ALL,
                        EndingMutants.ALL,
                        CoordinatorMutants.ALL,
                        HolderMutants.ALL,
                        SetMutants.ALL,
                        MinimumHoldMutants.ALL,
                        DowngradeMutants.ALL,
                        LoadMutants.ALL,
                        BudgetMutants.ALL,
                        HistoryMutants.ALL,
                        RestartMutants.ALL,
                        OutageMutants.ALL,
                        MemberMutants.ALL,
                        SpreadMutants.ALL,
                        ConsensusMutants.ALL,
                        GroupMutants.ALL,
                        FormingMutants.ALL,
                        ProofMutants.ALL,
                        JournalMutants.ALL,
                        SlowDiskMutants.ALL)
                .flatMap(List::stream)
                .toList();
    }
}
