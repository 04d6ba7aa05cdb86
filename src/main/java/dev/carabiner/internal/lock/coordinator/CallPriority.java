package dev.carabiner.internal.lock.coordinator;

/** Decides which call is sent first when the window has room again; the highest comes first. */
public enum CallPriority {
    /** Extends leases: a renewal, a confirmation, or the retried acquire of a live lease. */
    RENEWAL,
    /** Ends or changes a lease or a wait: a release, cancel, withdrawal or downgrade. */
    RELEASE,
    /** Requests a new lease. Reads and breaks have this priority too. */
    ACQUIRE
}
