package dev.carabiner.bench.member;

import dev.carabiner.Carabiner;
import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Leases that a member keeps while other callers are measured. */
final class KeptLeases {
    private static final LockOptions LASTING =
            Lockers.WAITING.withTtl(Duration.ofHours(24)).withoutRenewal();
    /** A holder renews a lease so often within its time to live. */
    private static final int RENEWALS_PER_TTL = 3;

    private final Carabiner member;

    // Owned by the context of the callers.
    private final List<Lease> kept = new ArrayList<>();

    KeptLeases(Carabiner member) {
        this.member = member;
    }

    Future<Void> keep(List<String> names) {
        return InFlight.forEach(names.size(), i -> acquire(names.get(i), LASTING));
    }

    /**
     * Acquires leases that renew themselves, evenly over one interval. Otherwise all renewals would
     * come at once, and most rounds would miss them.
     */
    Future<Void> keepRenewing(int count, Duration interval) {
        LockOptions options = Lockers.WAITING.withTtl(interval.multipliedBy(RENEWALS_PER_TTL));
        String prefix = "bench-" + member.name() + "-";
        long begunNanos = System.nanoTime();
        return InFlight.forEach(
                count,
                i -> at(begunNanos + interval.toNanos() * i / count).compose(due -> acquire(prefix + i, options)));
    }

    /** Fails if a lease was lost, because the load was then smaller than it should be. */
    Future<Void> release() {
        List<Lease> held = kept.stream().filter(Lease::isHeld).toList();
        int lost = kept.size() - held.size();
        kept.clear();
        return InFlight.forEach(held.size(), i -> held.get(i).release())
                .compose(released -> lost == 0
                        ? Future.succeededFuture()
                        : Future.failedFuture("leases lost: " + lost + " (expected: none)"));
    }

    private Future<Void> at(long dueNanos) {
        long leftNanos = dueNanos - System.nanoTime();
        return leftNanos > 0 ? member.vertx().timer(leftNanos, TimeUnit.NANOSECONDS) : Future.succeededFuture();
    }

    private Future<Lease> acquire(String name, LockOptions options) {
        return member.locks().acquire(name, options).onSuccess(kept::add);
    }
}
