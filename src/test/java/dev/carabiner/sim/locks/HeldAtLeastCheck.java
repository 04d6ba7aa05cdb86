package dev.carabiner.sim.locks;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * A production holder passes on exactly the minimum hold that is left, however the lease comes to be
 * released, and none for what its caller never got. Where work outlasts a close, the holder renews
 * the lease for the remainder. Other checks show that the service carries these calls out.
 */
public final class HeldAtLeastCheck implements LockCheck {
    private static final long ROUNDING_NANOS = 2_000_000;

    @Override
    public Optional<String> violation(LockHistory history) {
        for (Demand demand : history.demands()) {
            for (Call call : demand.calls) {
                Optional<String> violation = switch (call.kind) {
                    case RELEASE -> released(history, demand, call);
                    case RENEW -> call.millis == 0 ? Optional.empty() : renewed(history, demand, call);
                    default -> Optional.empty();
                };
                if (violation.isPresent()) {
                    return violation.map(what -> call + ", sent at " + LockHistory.seconds(call.sentNanos) + " for "
                            + demand + " with a minimum hold of " + demand.options.atLeast() + ", " + what);
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<String> released(LockHistory history, Demand demand, Call release) {
        Optional<Work> work = workUnder(demand, release);
        if (release.millis > 0
                && (demand.refusal.isPresent() || demand.options.atLeast().isZero())) {
            return Optional.of("keeps a lock that should be free");
        }
        // A cancel gives up the minimum hold too.
        if (work.isEmpty() || release.sentNanos >= demand.cancelledNanos) {
            return Optional.empty();
        }
        if (release.millis * 1_000_000 < leastLeftNanos(history, work.get(), release.sentNanos)) {
            return Optional.of("frees the lock too early");
        }
        if (release.millis * 1_000_000 > mostLeftNanos(history, work.get(), release.sentNanos)) {
            return Optional.of("keeps the lock for too long");
        }
        return Optional.empty();
    }

    private static Optional<String> renewed(LockHistory history, Demand demand, Call renewal) {
        boolean abandons = workUnder(demand, renewal)
                .filter(work -> work.endedNanos >= renewal.sentNanos
                        && work.toldNanos >= renewal.sentNanos
                        && work.toldNanos <= demand.life().reacted(renewal.sentNanos))
                .isPresent();
        if (!abandons) {
            return Optional.of("leaves no running work");
        }
        return workUnder(demand, renewal)
                .filter(work -> renewal.millis != work.request().ttlMillis()
                        && (renewal.millis < work.request().ttlMillis()
                                || renewal.millis * 1_000_000 > mostLeftNanos(history, work, renewal.sentNanos)))
                .map(work -> "asks for neither the remainder nor its time to live, whichever is longer");
    }

    private static Optional<Work> workUnder(Demand demand, Call call) {
        return demand.workUnder(call.key).filter(work -> work.token() == call.token);
    }

    /** What is left by the holder's clock at least. The hold began when all its grants had arrived, or later. */
    private static long leastLeftNanos(LockHistory history, Work work, long nanos) {
        Stream<Work> together = work.demand.isSet() ? work.demand.works.stream() : Stream.of(work);
        long granted = together.mapToLong(each -> each.grant.receivedNanos.orElseThrow())
                .max()
                .orElseThrow();
        return work.demand.options.atLeast().toNanos()
                - (long) ((nanos - granted) * (1 + history.drift() / 2))
                - ROUNDING_NANOS;
    }

    /** What is left by the holder's clock at most. The hold began before the work did. */
    private static long mostLeftNanos(LockHistory history, Work work, long nanos) {
        long passed = (long) ((nanos - work.beganNanos) * (1 - history.drift() / 2));
        return Math.max(0, work.demand.options.atLeast().toNanos() - passed + ROUNDING_NANOS);
    }
}
