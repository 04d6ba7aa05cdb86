package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.Push;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A released lease keeps its lock for the time that its release asked for, whoever owns the shard,
 * unless an operator breaks it. No command changes that time, and its holder hears of no loss. The
 * lock is free again in time: only an owner that was handed nothing begins the current term anew.
 */
public final class MinimumHoldCheck implements LockCheck {
    private static final long TERM_MILLIS = 30_000;
    private static final long ROUNDING_NANOS = 2_000_000;

    /** How long the commits at the beginning and at the end of a term may take together. */
    private static final long COMMITS_NANOS = 1_500_000_000;

    private final long workingNanos;
    private final Duration coldStartGrace;

    /** @param workingNanos from when owners and registers do their work without delay */
    public MinimumHoldCheck(long workingNanos, Duration coldStartGrace) {
        this.workingNanos = workingNanos;
        this.coldStartGrace = coldStartGrace;
    }

    @Override
    public Optional<String> violation(LockHistory history) {
        return Keeping.all(history).stream()
                .flatMap(kept -> unasked(history, kept)
                        .or(() -> endsEarly(history, kept))
                        .or(() -> rewritten(kept))
                        .or(() -> endsLate(history, kept))
                        .or(() -> reportedLost(history, kept))
                        .map(what -> kept + " " + what)
                        .stream())
                .findFirst();
    }

    private static Optional<String> unasked(LockHistory history, Keeping kept) {
        boolean asked = kept.isInherited()
                || history.wasAsked(
                        kept.first(),
                        command -> command instanceof LockCommand.ReleaseAfter keep
                                && isFor(keep, kept)
                                && keep.afterMillis() == kept.lease().minimumHoldMillis());
        return asked ? Optional.empty() : Optional.of("though no release asked for that");
    }

    private static boolean isFor(LockCommand.ReleaseAfter keep, Keeping kept) {
        return keep.key().equals(kept.lease().key()) && GrantAnswers.means(keep.token(), kept.lease());
    }

    private static Optional<String> endsEarly(LockHistory history, Keeping kept) {
        long earliest = kept.first().formedNanos()
                + (long) (kept.lease().minimumHoldMillis() * 1e6 * (1 - history.drift()))
                - ROUNDING_NANOS;
        return kept.end()
                .filter(end -> end.same(kept.lease()).isPresent()
                        || (end.formedNanos() < earliest && !history.breaks().hasEnded(kept.lease(), end)))
                .map(end -> "is not kept any more in " + end);
    }

    private static Optional<String> rewritten(Keeping kept) {
        long millis = kept.lease().minimumHoldMillis();
        for (Stand stand : kept.stands()) {
            long next = kept.millisIn(stand);
            if (next != millis && next != millis - TERM_MILLIS) {
                return Optional.of("has " + next + " ms after " + millis + " ms in " + stand);
            }
            millis = next;
        }
        return Optional.empty();
    }

    /** Follows the end of the current term from value to value. Parked registers commit nothing, so that time does not count. */
    private Optional<String> endsLate(LockHistory history, Keeping kept) {
        long began = 0;
        long due = 0;
        Stand before = kept.before();
        for (Stand stand :
                Stream.concat(kept.stands().stream(), kept.end().stream()).toList()) {
            boolean first = stand.equals(kept.first());
            boolean claim = stand.epoch() != before.epoch();
            boolean ends = stand.same(kept.lease()).isEmpty();
            Optional<Long> handed = handedMillis(stand, kept);
            if (!first && !claim && !stand.isRaised()) {
                // An owner that hands over after the end of a term passes on a millisecond.
                long until = handed.map(left ->
                                left <= 1 ? 0 : stand.formedNanos() + (long) (left * 1e6 * (1 - history.drift())))
                        .orElse(stand.formedNanos());
                if (until > due && history.servedNanos(began, until) > due - began) {
                    return Optional.of("is due at " + LockHistory.seconds(due) + ", but lasts until "
                            + LockHistory.seconds(until) + " by " + stand);
                }
            }
            if (!ends && (first || claim || kept.millisIn(stand) != kept.millisIn(before))) {
                long term = Math.min(TERM_MILLIS, kept.millisIn(stand));
                long millis = stand.isNew()
                        ? coldStartGrace.toMillis() + term
                        : handedMillis(before, kept).orElse(term);
                began = Math.max(stand.atNanos(), workingNanos);
                due = began + (long) (millis * 1e6 * (1 + history.drift())) + COMMITS_NANOS;
            }
            before = stand;
        }
        return Optional.empty();
    }

    /** What a handover leaves of the current term: all of it, unless it names less. Empty for other values. */
    private static Optional<Long> handedMillis(Stand stand, Keeping kept) {
        return stand.state()
                .filter(state -> state.owner().isEmpty())
                .flatMap(state -> stand.same(kept.lease())
                        .map(lease -> state.remainingMillis()
                                .getOrDefault(lease.key(), Math.min(TERM_MILLIS, lease.minimumHoldMillis()))));
    }

    private static Optional<String> reportedLost(LockHistory history, Keeping kept) {
        return history.heard().stream()
                .filter(heard -> heard.push() instanceof Push.LeaseLost lost
                        && lost.key().equals(kept.lease().key())
                        && lost.token().equals(kept.lease().token())
                        && !isReleasedElsewhere(history, kept, lost)
                        && !isInUseInAnotherLife(history, kept))
                .map(heard -> "is reported by " + heard)
                .findFirst();
    }

    /** As with any release, the coordinator that spoke for the lease last is told if another one ends it. */
    private static boolean isReleasedElsewhere(LockHistory history, Keeping kept, Push.LeaseLost lost) {
        return lost.loss() == Push.Loss.RELEASED
                && history.wasAsked(
                        kept.first(),
                        command -> command instanceof LockCommand.ReleaseAfter keep
                                && isFor(keep, kept)
                                && !keep.origin().coordinator().equals(lost.coordinator()));
    }

    /** A register that loses its last commits may lose the release, or an end before it. */
    private static boolean isInUseInAnotherLife(LockHistory history, Keeping kept) {
        return history.stands().get(kept.first().shard()).stream()
                .anyMatch(stand -> stand.life() != kept.first().life()
                        && stand.isInUse(
                                kept.lease().key(), kept.lease().token().value()));
    }
}
