package dev.carabiner.internal.lock.coordinator;

import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LockName;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * The calls for one shard that wait for room in the window. Renewals go first. Of the rest, every
 * fourth call is one that asks, so that a flood of releases starves nobody.
 *
 * <p>A renewal never passes a call for its lease, and no other call passes one for its lock: a try
 * behind a release must find the lock free. Such a call joins the line of the earlier one.
 */
final class UnsentCalls {
    private static final int ASKING_TURN = 4;

    // Owned by the coordination context.
    private final Set<LockRouter.Call> keeping = new LinkedHashSet<>();
    private final Line ending = new Line();
    private final Line asking = new Line();
    private int turn;

    private static final class Line {
        final Set<LockRouter.Call> calls = new LinkedHashSet<>();
        final Map<LeaseKey, Integer> byLease = new HashMap<>();
        final Map<LockName, Integer> byLock = new HashMap<>();

        boolean precedes(Errand later) {
            return later.leases().stream()
                    .anyMatch(key -> later.urgent() ? byLease.containsKey(key) : byLock.containsKey(key.lock()));
        }

        void add(LockRouter.Call call) {
            calls.add(call);
            count(call.errand, 1);
        }

        void remove(LockRouter.Call call) {
            if (calls.remove(call)) {
                count(call.errand, -1);
            }
        }

        private void count(Errand errand, int sign) {
            for (LeaseKey key : errand.leases()) {
                if (!errand.urgent()) { // Or a renewal that waits here would draw all its repeats after it.
                    byLease.merge(key, sign, (count, more) -> count + more == 0 ? null : count + more);
                }
                byLock.merge(key.lock(), sign, (count, more) -> count + more == 0 ? null : count + more);
            }
        }
    }

    void add(LockRouter.Call call) {
        Errand errand = call.errand;
        if (asking.precedes(errand)) {
            asking.add(call);
        } else if (ending.precedes(errand) || errand.kind() == Errand.Kind.ENDING) {
            ending.add(call);
        } else if (errand.urgent()) {
            keeping.add(call);
        } else {
            asking.add(call);
        }
    }

    void remove(LockRouter.Call call) {
        keeping.remove(call);
        ending.remove(call);
        asking.remove(call);
    }

    boolean isEmpty() {
        return keeping.isEmpty() && ending.calls.isEmpty() && asking.calls.isEmpty();
    }

    /** Removes the next call; there must be one. */
    LockRouter.Call take() {
        Set<LockRouter.Call> from = keeping;
        if (from.isEmpty()) {
            turn = (turn + 1) % ASKING_TURN;
            from = ending.calls.isEmpty() || (turn == 0 && !asking.calls.isEmpty()) ? asking.calls : ending.calls;
        }
        LockRouter.Call next = from.iterator().next();
        remove(next);
        return next;
    }
}
