package dev.carabiner.internal.lock.coordinator;

import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LockName;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * The calls for one shard that wait for room in the window, in one queue for each
 * {@link CallPriority}. It follows the ordering rule (see the page Architecture): a call that must
 * not pass an earlier one joins the queue of that one.
 *
 * <p>Only a renewal may pass a call for the same lock, because a try behind a release must find the
 * lock free.
 */
final class UnsentCalls {
    /** Beside releases, every fourth call is an acquire, so that a flood of them starves nobody. */
    private static final int ACQUIRE_SHARE = 4;

    // Owned by the coordination context.
    private final Set<Call> renewals = new LinkedHashSet<>();
    private final IndexedQueue releases = new IndexedQueue();
    private final IndexedQueue acquires = new IndexedQueue();
    private int position;

    private static final class IndexedQueue {
        final Set<Call> calls = new LinkedHashSet<>();
        final Map<LeaseKey, Integer> byLease = new HashMap<>();
        final Map<LockName, Integer> byLock = new HashMap<>();

        boolean mustPrecede(CallTarget later) {
            return later.leases().stream()
                    .anyMatch(key -> later.isRenewal() ? byLease.containsKey(key) : byLock.containsKey(key.lock()));
        }

        void add(Call call) {
            calls.add(call);
            count(call.target(), 1);
        }

        void remove(Call call) {
            if (calls.remove(call)) {
                count(call.target(), -1);
            }
        }

        private void count(CallTarget target, int sign) {
            for (LeaseKey key : target.leases()) {
                // A renewal that waits here must not hold up later renewals of its leases.
                if (!target.isRenewal()) {
                    byLease.merge(key, sign, (count, more) -> count + more == 0 ? null : count + more);
                }
                byLock.merge(key.lock(), sign, (count, more) -> count + more == 0 ? null : count + more);
            }
        }
    }

    void add(Call call) {
        CallTarget target = call.target();
        if (acquires.mustPrecede(target)) {
            acquires.add(call);
        } else if (releases.mustPrecede(target) || target.priority() == CallPriority.RELEASE) {
            releases.add(call);
        } else if (target.isRenewal()) {
            renewals.add(call);
        } else {
            acquires.add(call);
        }
    }

    void remove(Call call) {
        renewals.remove(call);
        releases.remove(call);
        acquires.remove(call);
    }

    boolean isEmpty() {
        return renewals.isEmpty() && releases.calls.isEmpty() && acquires.calls.isEmpty();
    }

    /** Removes the next call; there must be one. */
    Call take() {
        Set<Call> from = renewals;
        if (from.isEmpty()) {
            position = (position + 1) % ACQUIRE_SHARE;
            boolean takesAcquire = releases.calls.isEmpty() || (position == 0 && !acquires.calls.isEmpty());
            from = takesAcquire ? acquires.calls : releases.calls;
        }
        Call next = from.iterator().next();
        remove(next);
        return next;
    }
}
