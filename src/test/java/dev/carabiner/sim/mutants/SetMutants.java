package dev.carabiner.sim.mutants;

import static dev.carabiner.sim.mutants.Mutant.edit;

import java.util.List;

/** Mutants of how a holder takes several locks, all or none. */
final class SetMutants {
    private static final String SET = "SetAcquisition";
    private static final String NAMES = "LockNames";
    private static final String LEASES = "HolderLeaseSet";

    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "set: in the order of its caller",
                    "All callers take their locks in one order.",
                    edit(SET, "names = LockNames.inOrder(wanted);", "names = List.copyOf(wanted);")),
            Mutant.of(
                    "set: in the order of Java's strings",
                    "Callers in all languages agree on the order.",
                    edit(NAMES, "new TreeSet<>(BY_UTF_8)", "new TreeSet<>()")),
            Mutant.of(
                    "set: gives nothing back",
                    "A set that fails releases what it has taken.",
                    edit(SET, "acquired.forEach(lease -> steps.add(lease.releaseHere()));", "")),
            Mutant.of(
                    "set: gives back with its minimum hold",
                    "The minimum hold begins when the set is whole.",
                    edit(SET, "acquired.add(lease);", "acquired.add(lease); lease.holdAtLeast(options.atLeast());")),
            Mutant.of(
                    "set: not renewed while it waits",
                    "The leases that a set has are renewed until it is whole.",
                    edit(
                            SET,
                            "wait, true, options.holder()",
                            "wait, acquired.size() + 1 == names.size(), options.holder()")),
            Mutant.of(
                    "set: waits on after a loss",
                    "A set that loses a lease before it is whole fails at once.",
                    edit(SET, "lease.ended().onComplete(ended -> onLost(lease));", "")),
            Mutant.of(
                    "set: a whole wait for each name",
                    "A set has one wait for all its names.",
                    edit(SET, "Duration.ZERO : left);", "Duration.ZERO : options.waiting());")),
            Mutant.of(
                    "set: lost only with its first name",
                    "A set is lost with any of its leases.",
                    edit(
                            LEASES,
                            "leases.forEach(lease -> loss.apply(lease)",
                            "leases.subList(0, 1).forEach(lease -> loss.apply(lease)")));

    private SetMutants() {}
}
