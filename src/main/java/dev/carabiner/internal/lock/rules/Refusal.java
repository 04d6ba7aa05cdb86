package dev.carabiner.internal.lock.rules;

/** Why a command was refused. */
public enum Refusal {
    /** Other clients hold the lock or wait for it, and the caller would not wait. */
    HELD,
    /**
     * The lease id is in use with other arguments, or the mode or limit contradicts how the lock is
     * in use.
     */
    CONFLICT,
    /** The lease is not held any more, or the wait was given up. */
    LOST,
    /** A limit of the shard is reached. */
    TOO_MANY,
    /** The lease belongs to another subject. */
    FORBIDDEN,
    /** The owner cannot take the command now; nothing was done. */
    UNAVAILABLE
}
