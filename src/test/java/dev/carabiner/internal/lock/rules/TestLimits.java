package dev.carabiner.internal.lock.rules;

import java.util.Set;

/** Lowers the limits that no setting changes, so that a few callers reach them. */
public final class TestLimits {
    private TestLimits() {}

    public static LockLimits withBulk(LockLimits limits, int items) {
        return copy(limits, items, limits.window());
    }

    public static LockLimits withWindow(LockLimits limits, int acquires) {
        return copy(limits, limits.bulk(), acquires);
    }

    private static LockLimits copy(LockLimits limits, int bulk, int window) {
        return new LockLimits(
                limits.waitersPerLock(),
                limits.waitersPerShard(),
                limits.leasesPerShard(),
                limits.batch(),
                bulk,
                limits.tombstoneBytes(),
                limits.leaseBytes(),
                window);
    }

    public static Ownership.Reclaims reclaimsOf(Set<String> coordinators) {
        return new Ownership.Reclaims(coordinators, LockLimits.RECLAIM_PERIOD);
    }
}
