package dev.carabiner.internal.protocol;

/** The names of the events about locks. */
public final class LockEvents {
    /** Sent to clients that watch a lock. */
    public static final String CHANGED = "lock.changed";
    /** Sent to the holder of a lost lease. */
    public static final String LOST = "lock.lost";

    private LockEvents() {}
}
