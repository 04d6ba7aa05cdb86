package dev.carabiner.internal.values;

import java.nio.charset.StandardCharsets;

/**
 * A request to hold a lock.
 *
 * @param permits how many permits to hold; 1 unless the mode is {@link LockMode#PERMIT}
 * @param limit how many permits the lock has in all; 1 unless the mode is {@link LockMode#PERMIT}
 * @param ttlMillis how long a grant lasts without a renewal
 * @param holder free text shown to people
 * @param metadata a JSON object as text, stored unchanged
 * @param subject the subject of the caller; empty if callers are not authenticated
 * @param otherLimits whether the request may share a semaphore with requests that have another
 *     limit
 */
public record LeaseRequest(
        LeaseKey key,
        LockMode mode,
        int permits,
        int limit,
        long ttlMillis,
        String holder,
        String metadata,
        String subject,
        boolean otherLimits) {
    /** The metadata of a request that has none. */
    public static final String NO_METADATA = "{}";

    /** The longest subject, in bytes of UTF-8. The register stores it with each lease. */
    public static final int MAX_SUBJECT_BYTES = 256;

    /** The approximate size of a lease in a register, without its strings. */
    private static final int FIXED_BYTES = 100;

    public LeaseRequest {
        // No UTF-16 unit takes more than three bytes, so most subjects need not be encoded.
        if (subject.length() > MAX_SUBJECT_BYTES / 3
                && subject.getBytes(StandardCharsets.UTF_8).length > MAX_SUBJECT_BYTES) {
            throw new IllegalArgumentException(
                    "subject: " + subject.length() + " characters (expected: at most " + MAX_SUBJECT_BYTES + " bytes)");
        }
        if (ttlMillis < 1) {
            throw new IllegalArgumentException("ttl: " + ttlMillis + " ms (expected: at least 1)");
        }
        if (permits < 1 || permits > limit) {
            throw new IllegalArgumentException("permits: " + permits + " (expected: 1 to the limit, " + limit + ")");
        }
        if (mode != LockMode.PERMIT && limit != 1) {
            throw new IllegalArgumentException("limit: " + limit + " (expected: 1 in mode " + mode.label() + ")");
        }
    }

    /** A request that allows no other limits. */
    public LeaseRequest(
            LeaseKey key,
            LockMode mode,
            int permits,
            int limit,
            long ttlMillis,
            String holder,
            String metadata,
            String subject) {
        this(key, mode, permits, limit, ttlMillis, holder, metadata, subject, false);
    }

    /** Whether this is a request for permits that allows no other limits. */
    public boolean fixesLimit() {
        return mode == LockMode.PERMIT && !otherLimits;
    }

    public LeaseRequest shared() {
        return new LeaseRequest(key, LockMode.SHARED, 1, 1, ttlMillis, holder, metadata, subject);
    }

    /** Returns the approximate size of the lease in its register. */
    public int bytes() {
        return FIXED_BYTES
                + bytes(key.lock().value())
                + bytes(key.leaseId().value())
                + bytes(holder)
                + bytes(metadata)
                + bytes(subject);
    }

    private static int bytes(String text) {
        return Ascii.isPrintable(text) ? text.length() : text.getBytes(StandardCharsets.UTF_8).length;
    }

    /**
     * Whether one lock can serve both requests: as a semaphore whose limits agree, or for readers
     * and writers, but not as a mix.
     */
    public boolean canUseSameLockAs(LeaseRequest other) {
        return (mode == LockMode.PERMIT) == (other.mode == LockMode.PERMIT)
                && (limit == other.limit || otherLimits || other.otherLimits);
    }
}
