package dev.carabiner.internal.cli.process;

import dev.carabiner.Lease;
import dev.carabiner.Lease.Loss;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** How long the leases of a job let it run, so that it is dead before another client gets a lock. */
final class LeaseTime {
    /**
     * How much of the lease is left when the job is killed, because killing takes time too. For a
     * short lease it is a tenth of the time to live.
     */
    private static final Duration KILL_MARGIN = Duration.ofMillis(200);

    private static final int KILL_MARGIN_PART = 10;
    private static final long CAUSE_TIMEOUT_MILLIS = 20;

    private final List<Lease> leases;
    private final Duration margin;
    private final Duration grace;

    /** @param grace is cut to half of {@code ttl}, so that one failed renewal does no harm */
    LeaseTime(List<Lease> leases, Duration ttl, Duration grace) {
        this.leases = List.copyOf(leases);
        this.margin = shorter(KILL_MARGIN, ttl.dividedBy(KILL_MARGIN_PART));
        this.grace = shorter(grace, ttl.dividedBy(2).minus(margin));
        // Request each future now. One that is first requested after the loss completes a moment
        // later, and untilKill would then cut the grace short.
        leases.forEach(lease -> {
            var _ = lease.lost();
        });
    }

    /** The time between TERM and KILL. */
    Duration grace() {
        return grace;
    }

    boolean isHeld() {
        return leases.stream().allMatch(Lease::isHeld);
    }

    /**
     * Returns the time until the job must be killed, unless a renewal succeeds. After a break, the
     * next holder does not wait. The job still gets its grace, because an operator who breaks a lease
     * accepts that.
     */
    Duration untilKill() {
        return leases.stream()
                .map(lease ->
                        wasEndedByOthers(lease) ? grace : lease.remaining().minus(margin))
                .min(Comparator.naturalOrder())
                .filter(Duration::isPositive)
                .orElse(Duration.ZERO);
    }

    /** Says why the job must get TERM now; empty if it may go on. */
    Optional<String> reasonToEnd() throws InterruptedException {
        return reasonWithin(grace);
    }

    /** Says why a job that has ended may have done so without its lock, or because the watchdog killed it. */
    Optional<String> reasonToDoubt() throws InterruptedException {
        return reasonWithin(Duration.ZERO);
    }

    private Optional<String> reasonWithin(Duration needed) throws InterruptedException {
        for (Lease lease : leases) {
            if (lease.remaining().compareTo(needed.plus(margin)) <= 0) {
                return Optional.of(GuardedCommand.called(lease, leases)
                        + (lease.isHeld() ? " cannot be renewed" : " was lost" + how(lease)));
            }
        }
        return Optional.empty();
    }

    /** The client learns how a lease was lost a moment after the loss; empty if it does not. */
    private static String how(Lease lease) throws InterruptedException {
        try {
            Loss loss = lease.lost()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get(CAUSE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
            return " (" + loss.name().toLowerCase(Locale.ROOT) + ")";
        } catch (TimeoutException | ExecutionException untold) {
            return "";
        }
    }

    private static boolean wasEndedByOthers(Lease lease) {
        return lease.lost().isComplete() && lease.lost().result() != Loss.EXPIRED;
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
