package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * What the holders of a semaphore have taken, and which limits they have. Immutable.
 *
 * @param limits how many holders have each limit
 * @param fixed the same count, for the holders that allow no other limit; one entry at most
 */
record Permits(long taken, PSortedMap<Integer, Integer> limits, PSortedMap<Integer, Integer> fixed) {
    static final Permits NONE = new Permits(0, TreePMap.empty(), TreePMap.empty());

    /** Adds a holder, or removes it if {@code sign} is -1. Other modes have no permits. */
    Permits plus(HeldLease lease, int sign) {
        LeaseRequest request = lease.request();
        return request.mode() != LockMode.PERMIT
                ? this
                : new Permits(
                        taken + (long) sign * request.permits(),
                        counted(limits, request.limit(), sign),
                        request.fixesLimit() ? counted(fixed, request.limit(), sign) : fixed);
    }

    /** The smallest limit of all holders. */
    int limit() {
        return limits.isEmpty() ? Integer.MAX_VALUE : limits.firstKey();
    }

    boolean hasRoomFor(LeaseRequest request) {
        return taken + request.permits() <= Math.min(limit(), request.limit());
    }

    private static PSortedMap<Integer, Integer> counted(PSortedMap<Integer, Integer> counts, int limit, int more) {
        int count = counts.getOrDefault(limit, 0) + more;
        return count == 0 ? counts.minus(limit) : counts.plus(limit, count);
    }
}
