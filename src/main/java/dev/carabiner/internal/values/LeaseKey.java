package dev.carabiner.internal.values;

/** Identifies a lease, and the wait before it: the lock and the lease id that its holder chose. */
public record LeaseKey(LockName lock, LeaseId leaseId) {
    @Override
    public String toString() {
        return lock + "#" + leaseId;
    }

    // Explicit, because a record's generated methods are slow until the JIT has optimized them.
    @Override
    public boolean equals(Object other) {
        return other instanceof LeaseKey that && leaseId.value().equals(that.leaseId.value()) && lock.equals(that.lock);
    }

    @Override
    public int hashCode() {
        return 31 * lock.hashCode() + leaseId.value().hashCode();
    }
}
