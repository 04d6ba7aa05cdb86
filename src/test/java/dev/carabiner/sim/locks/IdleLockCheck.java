package dev.carabiner.sim.locks;

import dev.carabiner.internal.lock.rules.HeldLease;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Once the faults have ended, no client waits for long if its request fits beside the holders and
 * no other request is ahead of it.
 */
public final class IdleLockCheck implements LockCheck {
    /** Twice the interval at which a coordinator reclaims its waits, which is 2 s. */
    private static final long DELAY_LIMIT_NANOS = 4_000_000_000L;

    /** A request sent this much later is behind in the queue, however slow the sockets. */
    private static final long LATER_NANOS = 2_500_000_000L;

    private final long calmNanos;
    private final long recoveryNanos;
    private final Set<String> members;

    /**
     * @param recovery how long members may take after the faults until they serve all requests
     * @param members ids of the members that were running when the faults ended
     */
    public IdleLockCheck(long calmNanos, Duration recovery, Set<String> members) {
        this.calmNanos = calmNanos;
        this.recoveryNanos = recovery.toNanos();
        this.members = Set.copyOf(members);
    }

    @Override
    public Optional<String> violation(LockHistory history) {
        for (Call call : history.calls()) {
            long from = Math.max(call.sentNanos, calmNanos) + recoveryNanos;
            if (call.kind == Call.Kind.ACQUIRE && isAtWork(call) && from < call.answeredNanos) {
                List<Stand> stands = history.stands(call.key, from, call.answeredNanos);
                long freeSince = from;
                for (Stand stand : stands) {
                    long until = next(stands, stand, call.answeredNanos);
                    boolean free = !mayBeInGrace(stand) && isFree(history, stand, call, until);
                    freeSince = free ? freeSince : until;
                    if (until - freeSince > DELAY_LIMIT_NANOS) {
                        return Optional.of(call + " waits until " + LockHistory.seconds(call.answeredNanos)
                                + " though the lock is free since " + LockHistory.seconds(freeSince));
                    }
                }
            }
        }
        return Optional.empty();
    }

    private boolean isFree(LockHistory history, Stand stand, Call call, long untilNanos) {
        List<HeldLease> held = stand.held(call.key.lock());
        if (held.isEmpty()) {
            return true;
        }
        return call.request.filter(request -> fits(request, held)).isPresent()
                && isAloneInTheQueue(history, call, stand.atNanos(), untilNanos);
    }

    private static boolean fits(LeaseRequest request, List<HeldLease> held) {
        return switch (request.mode()) {
            case EXCLUSIVE -> false;
            case SHARED -> held.stream().allMatch(lease -> lease.request().mode() == LockMode.SHARED);
            case PERMIT ->
                held.stream().mapToInt(lease -> lease.request().permits()).sum() + request.permits()
                        <= held.stream()
                                .mapToInt(lease -> lease.request().limit())
                                .reduce(request.limit(), Math::min);
        };
    }

    private boolean isAloneInTheQueue(LockHistory history, Call call, long fromNanos, long untilNanos) {
        // A repeated request keeps its place in the queue. This request got its place when its
        // owner took it in: late if its member stood still, and perhaps not before the faults
        // had ended.
        Set<LeaseKey> earlier = history.calls().stream()
                .filter(other -> other.kind == Call.Kind.ACQUIRE
                        && other.sentNanos <= Math.max(call.arrivedNanos, calmNanos) + LATER_NANOS)
                .map(other -> other.key)
                .collect(Collectors.toSet());
        return history.calls().stream()
                .filter(other -> !other.key.equals(call.key)
                        && other.kind == Call.Kind.ACQUIRE
                        && earlier.contains(other.key)
                        && other.key.lock().equals(call.key.lock()))
                .allMatch(other -> other.sentNanos > untilNanos
                        || (other.outcome.isPresent() && other.answeredNanos < fromNanos)
                        || other.abandonedNanos.filter(gone -> gone < fromNanos).isPresent());
    }

    /**
     * Whether the register may be new: it has granted nothing yet, and a new register grants
     * nothing for a while.
     */
    private static boolean mayBeInGrace(Stand stand) {
        return stand.lastToken() % (1 << 20) == 0;
    }

    private boolean isAtWork(Call call) {
        return call.outcome.isPresent() && members.contains(call.member);
    }

    private static long next(List<Stand> stands, Stand stand, long end) {
        int next = stands.indexOf(stand) + 1;
        return next < stands.size() ? stands.get(next).atNanos() : end;
    }
}
