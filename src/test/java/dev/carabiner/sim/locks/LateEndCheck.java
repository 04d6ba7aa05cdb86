package dev.carabiner.sim.locks;

import static dev.carabiner.sim.locks.HolderLife.NEVER;

import dev.carabiner.internal.values.LeaseKey;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Nothing stays queued or held for a caller that is gone, has cancelled, or has ended its work. The
 * library withdraws its waits at once. Within the documented bounds it stops renewing its leases,
 * and releases those under which it knows no work to run. A lease of a plain {@code acquire} or of
 * {@code getLock} outlasts its verticle. Other checks show that the service carries these calls out.
 */
public final class LateEndCheck implements LockCheck {
    @Override
    public Optional<String> violation(LockHistory history) {
        for (Demand demand : history.demands()) {
            Map<LeaseKey, Call> lastAcquires = new LinkedHashMap<>();
            demand.calls.stream()
                    .filter(call -> call.kind == Call.Kind.ACQUIRE)
                    .forEach(call -> lastAcquires.put(call.key, call));
            for (Call acquire : lastAcquires.values()) {
                Optional<String> violation =
                        staysQueued(history, demand, acquire).or(() -> staysHeld(history, demand, acquire.key));
                if (violation.isPresent()) {
                    return violation.map(what -> acquire.key + " of " + demand + " " + what);
                }
            }
        }
        return Optional.empty();
    }

    /** From when the caller wants no grant. */
    private static long unwantedNanos(Demand demand) {
        long left = Math.min(demand.origin.goneNanos, demand.cancelledNanos);
        return Math.min(Math.min(left, demand.emptyHandedNanos), closedNanos(demand));
    }

    private static long closedNanos(Demand demand) {
        return demand.kind == Demand.Kind.GET_LOCK ? NEVER : demand.life().closedNanos;
    }

    private static Optional<String> staysQueued(LockHistory history, Demand demand, Call acquire) {
        long due = demand.life().reacted(unwantedNanos(demand));
        boolean open = acquire.receivedNanos.orElse(NEVER) > due && !isEndedBy(demand, acquire.key, due);
        return due < history.now() && (open || acquire.sentNanos > due)
                ? Optional.of("is still asked for at " + LockHistory.seconds(due))
                : Optional.empty();
    }

    private static boolean isEndedBy(Demand demand, LeaseKey key, long nanos) {
        return demand.reportedLostNanos(key) <= nanos || demand.endings(key).anyMatch(call -> call.sentNanos <= nanos);
    }

    private static Optional<String> staysHeld(LockHistory history, Demand demand, LeaseKey key) {
        Optional<Call> grant =
                demand.grants().filter(call -> call.key.equals(key)).findFirst();
        if (grant.isEmpty()) {
            return Optional.empty();
        }
        Optional<Work> work = demand.workUnder(key);
        long over = work.map(running -> Math.min(running.endedNanos, boundNanos(history, demand)))
                .orElseGet(() -> demand.isSet() ? givenBackNanos(history, demand) : unwantedNanos(demand));
        long due =
                demand.life().reacted(Math.max(over, grant.get().receivedNanos.orElseThrow()));
        if (due >= history.now()) {
            return Optional.empty();
        }
        // HeldAtLeastCheck judges the renewals that ask for another time to live.
        if (demand.calls(key, Call.Kind.RENEW).anyMatch(call -> call.sentNanos > due && call.millis == 0)) {
            return Optional.of("is still renewed after " + LockHistory.seconds(due));
        }
        boolean leftToExpire = demand.kind.showsItsWork()
                && work.filter(running -> running.endedNanos > over).isPresent();
        return leftToExpire
                        || isEndedBy(demand, key, due)
                        || work.orElseGet(() -> new Work(demand, grant.get(), due))
                                .mayEverHaveExpired(due, history.drift())
                ? Optional.empty()
                : Optional.of("is not released by " + LockHistory.seconds(due));
    }

    /** A set gives its leases back before it fails, and no later than the other leases of its caller end. */
    private static long givenBackNanos(LockHistory history, Demand set) {
        long closed = Math.min(closedNanos(set), closeBoundNanos(history, set.life()));
        return Math.min(set.emptyHandedNanos, Math.min(closed, goneBoundNanos(history, set.origin)));
    }

    /** When the library must end a lease although its work still runs. */
    private static long boundNanos(LockHistory history, Demand demand) {
        if (demand.kind == Demand.Kind.SINGLETON || demand.kind == Demand.Kind.GET_LOCK) {
            return NEVER;
        }
        long closed = Math.min(closedNanos(demand), closeBoundNanos(history, demand.life()));
        long ended = Math.min(demand.cancelledNanos, closed);
        return demand.kind == Demand.Kind.ACQUIRE ? ended : Math.min(ended, goneBoundNanos(history, demand.origin));
    }

    /** The leases of a verticle that is gone wait for its work under {@code withLock}, within the bound. */
    private static long goneBoundNanos(LockHistory history, Demand.Origin origin) {
        long worked = origin.demands.stream()
                .filter(demand -> demand.kind == Demand.Kind.WITH_LOCK)
                .flatMap(demand -> demand.works.stream())
                .mapToLong(work -> work.endedNanos)
                .reduce(origin.goneNanos, Math::max);
        return Math.min(worked, origin.life.after(origin.goneNanos, slowest(history, Demand.WORK_BOUND)));
    }

    /** Closing waits for singletons, however long they take, and then for work within the bound. */
    private static long closeBoundNanos(LockHistory history, HolderLife life) {
        long resigned = history.demands().stream()
                .filter(demand -> demand.kind == Demand.Kind.SINGLETON && demand.life() == life)
                .mapToLong(LateEndCheck::resignedNanos)
                .reduce(life.closingNanos, Math::max);
        return life.after(resigned, slowest(history, Demand.WORK_BOUND));
    }

    /** When the last instance had stopped, and the last call had been answered or given up. */
    private static long resignedNanos(Demand singleton) {
        long stopped =
                singleton.works.stream().mapToLong(work -> work.endedNanos).reduce(0, Math::max);
        return singleton.calls.stream()
                .filter(call -> call.kind == Call.Kind.RELEASE || call.kind == Call.Kind.CANCEL)
                .mapToLong(call -> call.receivedNanos.orElse(NEVER))
                .reduce(stopped, Math::max);
    }

    private static Duration slowest(LockHistory history, Duration span) {
        return Duration.ofNanos((long) (span.toNanos() / (1 - history.drift() / 2)));
    }
}
