package dev.carabiner;

import java.time.Duration;

/**
 * How to acquire a lock.
 *
 * @param mode what the lease shares with other leases
 * @param permits how many of a semaphore's permits to take; 1 in other modes
 * @param limit how many permits the semaphore has in all; 1 in other modes
 * @param ttl how long the lease lives without a renewal: 100 ms to 24 h unless the members are
 *     configured otherwise
 * @param waiting how long to wait at most; zero takes the lock only if it is free
 * @param renewing whether the lease is renewed automatically until it is released
 * @param holder text that shows people who holds the lock; if empty, the name of the
 *     member or client
 * @param endsWithVerticle whether a lease of {@link Locks#acquire} ends when the verticle that asked
 *     for it is undeployed
 * @param atLeast how long after the grant the lock stays taken, even if it is released earlier
 */
public record LockOptions(
        Mode mode,
        int permits,
        int limit,
        Duration ttl,
        Duration waiting,
        boolean renewing,
        String holder,
        boolean endsWithVerticle,
        Duration atLeast) {
    private static final LockOptions DEFAULTS =
            new LockOptions(Mode.EXCLUSIVE, 1, 1, Duration.ofSeconds(30), Duration.ZERO, true, "");

    static final LockOptions FOR_PARTITIONS = DEFAULTS.withTtl(Duration.ofSeconds(10));

    /** What a lease shares with other leases of the same lock. */
    public enum Mode {
        /** Nothing: there is one holder at a time. */
        EXCLUSIVE,
        /** The lock with other readers. */
        SHARED,
        /** The permits of a semaphore. */
        PERMIT
    }

    public LockOptions {
        require(permits >= 1, "permits", permits, "at least 1");
        if (limit < permits) {
            throw refusal("limit", limit, "at least permits, " + permits);
        }
        require(mode == Mode.PERMIT || limit == 1, "limit", limit, "1 unless the mode is PERMIT");
        require(ttl.toMillis() > 0, "ttl", ttl, "at least 1 ms");
        require(!waiting.isNegative(), "waiting", waiting, "zero or more");
        require(!atLeast.isNegative(), "atLeast", atLeast, "zero or more");
    }

    /** Options without a minimum hold. */
    public LockOptions(
            Mode mode,
            int permits,
            int limit,
            Duration ttl,
            Duration waiting,
            boolean renewing,
            String holder,
            boolean endsWithVerticle) {
        this(mode, permits, limit, ttl, waiting, renewing, holder, endsWithVerticle, Duration.ZERO);
    }

    /** Options for a lease that outlasts its verticle. */
    public LockOptions(
            Mode mode, int permits, int limit, Duration ttl, Duration waiting, boolean renewing, String holder) {
        this(mode, permits, limit, ttl, waiting, renewing, holder, false);
    }

    static void require(boolean condition, String field, Object value, String expected) {
        if (!condition) {
            throw refusal(field, value, expected);
        }
    }

    private static IllegalArgumentException refusal(String field, Object value, String expected) {
        return new IllegalArgumentException(field + ": " + value + " (expected: " + expected + ")");
    }

    /** The defaults: exclusive, a time to live of 30 s, automatic renewal, no waiting. */
    public static LockOptions defaults() {
        return DEFAULTS;
    }

    /** The same options, for exclusive use. */
    public LockOptions exclusive() {
        return new LockOptions(Mode.EXCLUSIVE, 1, 1, ttl, waiting, renewing, holder, endsWithVerticle, atLeast);
    }

    /** The same options, for a reader, who shares the lock with other readers. */
    public LockOptions shared() {
        return new LockOptions(Mode.SHARED, 1, 1, ttl, waiting, renewing, holder, endsWithVerticle, atLeast);
    }

    /**
     * The same options, for some of a semaphore's permits. All callers must name the same limit.
     */
    public LockOptions permits(int wanted, int ofLimit) {
        return new LockOptions(Mode.PERMIT, wanted, ofLimit, ttl, waiting, renewing, holder, endsWithVerticle, atLeast);
    }

    /** The same options, with another time to live. */
    public LockOptions withTtl(Duration other) {
        return new LockOptions(mode, permits, limit, other, waiting, renewing, holder, endsWithVerticle, atLeast);
    }

    /** The same options, with another longest wait. */
    public LockOptions waitingFor(Duration atMost) {
        return new LockOptions(mode, permits, limit, ttl, atMost, renewing, holder, endsWithVerticle, atLeast);
    }

    /** The same options, waiting for as long as it takes (at most a hundred years). */
    public LockOptions waitingForEver() {
        return waitingFor(Duration.ofDays(36_500));
    }

    /**
     * The same options, without automatic renewal: the lease ends after its time to live unless the
     * holder calls {@link Lease#renew}.
     */
    public LockOptions withoutRenewal() {
        return new LockOptions(mode, permits, limit, ttl, waiting, false, holder, endsWithVerticle, atLeast);
    }

    /** The same options, with another text that shows people who holds the lock. */
    public LockOptions heldBy(String text) {
        return new LockOptions(mode, permits, limit, ttl, waiting, renewing, text, endsWithVerticle, atLeast);
    }

    /**
     * The same options, for a lease that ends with the verticle that asked for it, as one of
     * {@link Locks#withLock} does. If the lease is still held after the verticle's {@code stop()},
     * {@link Lease#lost} completes and the lease is released. Has no effect outside a verticle.
     */
    public LockOptions endingWithVerticle() {
        return new LockOptions(mode, permits, limit, ttl, waiting, renewing, holder, true, atLeast);
    }

    /**
     * The same options, with a minimum hold: the lock stays taken for this long after the grant, even
     * if the lease is released earlier. So a short job runs once, although its schedulers fire at
     * slightly different moments.
     *
     * <p>The members keep the lock after the release, also if this process ends. If it dies before
     * the release, the lease ends with its time to live. If the duration is beyond the members'
     * {@code locks.ttl.max}, the acquire fails with {@code bad_request}.
     */
    public LockOptions heldAtLeast(Duration duration) {
        return new LockOptions(mode, permits, limit, ttl, waiting, renewing, holder, endsWithVerticle, duration);
    }
}
