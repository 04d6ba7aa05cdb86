package dev.carabiner.internal.lock.coordinator;

import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LockName;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The calls for one shard that wait for room in the window, in one queue for each
 * {@link CallPriority}. It follows the ordering rule (see the page Architecture): a renewal takes
 * the earlier calls for its leases along, and a release enters its queue only when they have left.
 */
final class UnsentCalls {
    /** Beside releases, every fourth call is an acquire, so that a flood of them starves nobody. */
    private static final int ACQUIRE_SHARE = 4;

    // Owned by the coordination context.
    private final Set<Call> renewals = new LinkedHashSet<>();
    /** Renewals of a few leases. They cost little, so they do not wait for holders of thousands. */
    private final Set<Call> smallRenewals = new LinkedHashSet<>();

    private final RoundRobin<Call> releases = new RoundRobin<>();
    private final Set<Call> acquires = new LinkedHashSet<>();
    // The calls that are not among the renewals, in their order of arrival, queued or not.
    private final Map<LeaseKey, Set<Call>> byLease = new HashMap<>();
    private final Map<LockName, Set<Call>> byLock = new HashMap<>();
    private int position;

    void add(Call call) {
        if (call.target().isRenewal()) {
            call.target().leases().forEach(this::takeAlong);
            (mayGoFirst(call.target()) ? smallRenewals : renewals).add(call);
            return;
        }
        for (LeaseKey lease : call.target().leases()) {
            byLease.computeIfAbsent(lease, first -> new LinkedHashSet<>(2)).add(call);
            byLock.computeIfAbsent(lease.lock(), first -> new LinkedHashSet<>(2))
                    .add(call);
        }
        enqueueIfReady(call);
    }

    private boolean mayGoFirst(CallTarget renewal) {
        return renewal.weight() == 1
                && renewals.stream()
                        .allMatch(
                                earlier -> Collections.disjoint(earlier.target().leases(), renewal.leases()));
    }

    /**
     * Moves the calls of a lease to the renewals; with an acquire, all of its lock, for fairness.
     */
    private void takeAlong(LeaseKey lease) {
        Set<Call> own = byLease.getOrDefault(lease, Set.of());
        boolean hasAcquire = own.stream().anyMatch(acquires::contains);
        for (Call earlier : List.copyOf(hasAcquire ? byLock.getOrDefault(lease.lock(), own) : own)) {
            remove(earlier);
            renewals.add(earlier);
        }
    }

    /** Removes a call, if it is still here. */
    void remove(Call call) {
        if (smallRenewals.remove(call) || renewals.remove(call)) {
            return;
        }
        releases.remove(call.target().connection(), call);
        acquires.remove(call);
        for (LeaseKey lease : call.target().leases()) {
            byLock.computeIfPresent(lease.lock(), (lock, same) -> same.remove(call) && same.isEmpty() ? null : same);
            byLease.computeIfPresent(lease, (key, same) -> same.remove(call) && same.isEmpty() ? null : same);
            if (byLease.containsKey(lease)) {
                enqueueIfReady(byLease.get(lease).iterator().next());
            }
        }
    }

    /** The oldest call is always in a queue, so there is no call if the queues are empty. */
    boolean isEmpty() {
        return !hasRenewals() && releases.isEmpty() && acquires.isEmpty();
    }

    /** Whether the next call is a renewal, or one that a renewal takes along. */
    boolean hasRenewals() {
        return !smallRenewals.isEmpty() || !renewals.isEmpty();
    }

    /** Whether the next call is a renewal of a few leases, and passes the others. */
    boolean hasSmallRenewals() {
        return !smallRenewals.isEmpty();
    }

    /** Removes the next call; there must be one. */
    Call take() {
        Set<Call> urgent = smallRenewals.isEmpty() ? renewals : smallRenewals;
        Call next =
                urgent.isEmpty() ? nextReleaseOrAcquire() : urgent.iterator().next();
        remove(next);
        return next;
    }

    private Call nextReleaseOrAcquire() {
        position = (position + 1) % ACQUIRE_SHARE;
        if (position != 0) {
            return nextInTurn();
        }
        // An acquire passes no call for its lock, because a try behind a release must find it free.
        return acquires.stream()
                .filter(call ->
                        call.target().leases().stream().allMatch(lease -> isFirst(call, byLock.get(lease.lock()))))
                .findFirst()
                .orElseGet(this::nextInTurn);
    }

    private Call nextInTurn() {
        return releases.isEmpty() ? acquires.iterator().next() : releases.nextTurn();
    }

    private void enqueueIfReady(Call call) {
        if (call.target().priority() == CallPriority.ACQUIRE) {
            acquires.add(call);
        } else if (call.target().leases().stream().allMatch(lease -> isFirst(call, byLease.get(lease)))) {
            releases.add(call.target().connection(), call);
        }
    }

    private static boolean isFirst(Call call, @Nullable Set<Call> calls) {
        return calls == null || calls.iterator().next().equals(call);
    }
}
