package dev.carabiner.internal.lock.coordinator;

import dev.carabiner.internal.values.LeaseKey;
import java.util.List;

/**
 * The shard and the leases that a call is about. The router queues the call by these.
 *
 * @param connection where a release comes from; connections take turns
 */
public record CallTarget(int shard, List<LeaseKey> leases, CallPriority priority, Object connection) {
    /** The connection of all calls that need no turns of their own. */
    public static final Object SHARED = new Object();

    /** The target of a call that names no lease, such as a read. */
    public static CallTarget of(int shard) {
        return new CallTarget(shard, List.of(), CallPriority.ACQUIRE, SHARED);
    }

    public static CallTarget renewal(int shard, List<LeaseKey> leases) {
        return new CallTarget(shard, leases, CallPriority.RENEWAL, SHARED);
    }

    public static CallTarget release(int shard, LeaseKey lease) {
        return new CallTarget(shard, List.of(lease), CallPriority.RELEASE, SHARED);
    }

    static CallTarget acquire(int shard, LeaseKey lease) {
        return new CallTarget(shard, List.of(lease), CallPriority.ACQUIRE, SHARED);
    }

    public CallTarget from(Object sender) {
        return new CallTarget(shard, leases, priority, sender);
    }

    boolean isRenewal() {
        return priority == CallPriority.RENEWAL;
    }

    boolean isAcquire() {
        return priority == CallPriority.ACQUIRE && !leases.isEmpty();
    }

    /** Returns the number of requests in the call: a bulk renewal counts once for each lease. */
    int requests() {
        return Math.max(1, leases.size());
    }

    /** Returns the room that the call takes in the window. Renewals in bulk are cheaper. */
    int weight() {
        return 1 + leases.size() / 8;
    }
}
