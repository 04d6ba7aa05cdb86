package dev.carabiner.sim.mutants;

import static dev.carabiner.sim.mutants.Mutant.edit;
import static dev.carabiner.sim.mutants.Mutant.failing;

import java.util.List;

/** Mutants of the minimum hold, at the owner and at the holder. */
final class MinimumHoldMutants {
    private static final String ENDINGS = "Terminations";
    private static final String BATCH = "Batch";
    private static final String OWNERSHIP = "Ownership";
    private static final String LEASE = "HolderLease";
    private static final String HOLD = "MinimumHold";

    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "kept: a retry prolongs it",
                    "A repeated release changes nothing.",
                    failing("LockRulesMinimumHoldTest#keep_repeatedLater_prolongsNothing"),
                    edit(
                            ENDINGS,
                            "LockReply releaseAfter(LockCommand.ReleaseAfter command) {",
                            "LockReply releaseAfter(LockCommand.ReleaseAfter command) { Optional.ofNullable(soft.timers.get(command.key()))"
                                    + ".map(timer -> timer.lease).filter(HeldLease::isInMinimumHold).ifPresent(kept -> batch.startMinimumHold(kept, kept.minimumHoldMillis()));")),
            Mutant.of(
                    "kept: still in use",
                    "A kept lease is released to every command of its holder.",
                    edit(BATCH, "|| timer.lease.isInMinimumHold()", "")),
            Mutant.of(
                    "kept: its token is current",
                    "The holder of a kept lease works no more.",
                    edit("LockRules", ".filter(lease -> !lease.isInMinimumHold())", "")),
            Mutant.of(
                    "kept: for one term only",
                    "A long minimum hold goes on after its first term.",
                    edit(ENDINGS, "lease.holdAfterTermMillis() > 0", "false")),
            Mutant.of(
                    "kept: a new owner counts its time to live",
                    "A new owner counts the time that the release asked for.",
                    edit(
                            OWNERSHIP,
                            "remaining.getOrDefault(lease.key(), lease.termAfterClaimMillis())",
                            "remaining.getOrDefault(lease.key(), lease.ttlMillis())")),
            Mutant.of(
                    "kept: a handover begins it anew",
                    "A former owner passes on what is left of a minimum hold.",
                    edit(
                            OWNERSHIP,
                            "timer != null && timer.armed",
                            "timer != null && timer.armed && !lease.isInMinimumHold()")),
            Mutant.of(
                    "kept: its end is reported as a loss",
                    "The holder of a kept lease hears of no loss.",
                    edit(
                            ENDINGS,
                            "if (lease.isInMinimumHold()) {",
                            "if (lease.isInMinimumHold()) { batch.push(new Push.LeaseLost("
                                    + "batch.toStep().next().owner().orElseThrow(), timer.key, lease.token(), Push.Loss.EXPIRED, \"\"));")),
            Mutant.of(
                    "kept: a close releases plainly",
                    "A close and an undeployment send the minimum hold too.",
                    edit(LEASE, "notifyGone().transform(", "holdAtLeast(Duration.ZERO); notifyGone().transform(")),
            Mutant.of(
                    "kept: a lease under work gets no renewal",
                    "A holder that closes under work renews for the remainder of the hold.",
                    failing("MinimumHoldTest#close_underWorkThatDoesNotEnd_leavesTheLeaseToExpireAfterTheHold"),
                    edit(HOLD, "untilNanos - terms.untilNanos() <= 0", "terms.ttlMillis() > 0")));

    private MinimumHoldMutants() {}
}
