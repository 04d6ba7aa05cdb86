package dev.carabiner.sim.mutants;

import static dev.carabiner.sim.mutants.Mutant.edit;
import static dev.carabiner.sim.mutants.Mutant.failing;

import java.util.List;

/** Mutants of the budget for unsent responses. No simulation has sockets, so each names a test. */
final class BudgetMutants {
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "the promptest reader is closed first",
                    "The budget closes the reader that has taken nothing for the longest time.",
                    failing("ResponseBudgetTest#queued_beyondTheBudget_closesTheLongestStalledAndNotTheLargest"),
                    edit("ResponseBudget", ".reversed()", "")),
            Mutant.of(
                    "reading is no progress",
                    "A reader that takes its responses outlasts those that do not.",
                    failing("ResponseBudgetTest#queued_beyondTheBudget_sparesAnOlderReaderThatReads"),
                    edit("UnsentBytes", "if (known > 0) { progressNanos = budget.nowNanos();", "if (known > 0) {")),
            Mutant.of(
                    "one document spends the whole budget",
                    "A document beyond the budget can be read, and closes nobody.",
                    failing("ResponseBudgetTest#queued_oneDocumentBeyondTheBudget_closesNobody"),
                    edit("ResponseBudget", "Math.min(bytes, limitBytes / 2)", "bytes")));

    private BudgetMutants() {}
}
