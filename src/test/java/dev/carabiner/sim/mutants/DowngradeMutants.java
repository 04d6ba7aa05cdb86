package dev.carabiner.sim.mutants;

import static dev.carabiner.sim.mutants.Mutant.edit;

import java.util.List;

/** Mutants of how a writer becomes a reader. */
final class DowngradeMutants {
    private static final String GRANTS = "Grants";

    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "downgrade: lets no reader in",
                    "The readers at the head of the queue are granted with the downgrade.",
                    edit(GRANTS, "grantNext(lease.key().lock());", "")),
            Mutant.of(
                    "downgrade: is not written",
                    "The register holds the lease as a shared one.",
                    edit(GRANTS, "List.of()).shared()", "List.of())")),
            Mutant.of(
                    "downgrade: of permits",
                    "Only an exclusive lease becomes a shared one.",
                    edit(GRANTS, "return Refusals.notExclusive(lease.key());", "batch.replace(lease.shared());")));

    private DowngradeMutants() {}
}
