package dev.carabiner.sim.mutants;

import static dev.carabiner.sim.mutants.Mutant.edit;
import static dev.carabiner.sim.mutants.Mutant.failing;

import java.util.List;

/** Mutants of what becomes of the leases in a shard that may lack commits. */
final class GraceMutants {
    private static final String RENEWALS = "Renewals";
    private static final String OWNERSHIP = "Ownership";
    private static final String TEST = "LockRulesGraceTest#";
    private static final String REFUSAL = "if (soft.isInGrace()) { return Refusals.inGrace(batch); } ";

    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "grace: a lease is renewed",
                    "A lease that may have ended is not confirmed during the grace.",
                    failing(TEST + "renew_isConfirmedOnlyAfterTheGrace"),
                    edit(RENEWALS, REFUSAL + "return act.apply(", "return act.apply(")),
            Mutant.of(
                    "grace: a grant is confirmed",
                    "A lease that may have ended is not confirmed during the grace.",
                    failing(TEST + "confirm_isConfirmedOnlyAfterTheGrace"),
                    edit(
                            RENEWALS,
                            REFUSAL + "HeldLease lease = addInvocation(found",
                            "HeldLease lease = addInvocation(found")),
            Mutant.of(
                    "grace: an acquire is repeated",
                    "A lease that may have ended is not confirmed during the grace.",
                    failing(TEST + "repeatedAcquire_isConfirmedOnlyAfterTheGrace"),
                    edit(
                            RENEWALS,
                            REFUSAL + "HeldLease lease = addInvocation(held",
                            "HeldLease lease = addInvocation(held")),
            Mutant.of(
                    "grace: a token is current",
                    "A lease that may have ended is not confirmed during the grace.",
                    failing(TEST + "check_isConfirmedOnlyAfterTheGrace"),
                    edit("LockRules", "current && batch.soft.isInGrace()", "false")),
            Mutant.of(
                    "grace: a lease expires in it",
                    "A holder has a whole time to live in which it can renew.",
                    failing(TEST + "lease_lastsOneTtlBeyondTheGrace"),
                    edit(OWNERSHIP, "graceLeft.toMillis() + lease.termMillis()", "lease.termMillis()")),
            Mutant.of(
                    "grace: as short after --begin-anew as in a new cluster",
                    "A lease that the survivor lacks ends before the new group grants its lock.",
                    failing("GraceTest#anew_ownerCrashesInTheGrace_startsItAgain"),
                    edit("ShardClaim", "&& register.mayBeBegunAnew()", "&& false")),
            Mutant.of(
                    "grace: a grant starts it",
                    "A shard that has all its commits refuses no renewal.",
                    failing(TEST + "nextToken_isNeverABase"),
                    edit("FencingToken", "next.isBase() ? next.next() : next", "next")),
            Mutant.of(
                    "grace: a claim starts it",
                    "A shard that has all its commits refuses no renewal.",
                    failing("OwnershipTest#claim_registerThatMayRollBack_raisesTokensToTheBase"),
                    edit(OWNERSHIP, "last.lastToken().movedTo(base)", "base")));

    private GraceMutants() {}
}
