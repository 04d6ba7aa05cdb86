package dev.carabiner.internal.holder.lease;

import java.time.Duration;

/**
 * Computes how long a holder may rely on a lease. The service counts the {@code ttl} from when it
 * granted or renewed the lease. That is after the holder sent the request, so the holder counts
 * from the sending. Another clock measured the {@code ttl} and the time of the wait, so the holder
 * takes 1 % off both. It also stops 20 ms earlier, because stopping takes time.
 */
public final class LeaseClock {
    private static final long MARGIN_NANOS = 20_000_000;

    /** Practically for ever: 100 years fit into a long of nanoseconds, with room to compare. */
    private static final Duration FOR_EVER = Duration.ofDays(36_500);

    private LeaseClock() {}

    /** A caller's duration, of any length, in nanoseconds that can be added to the time. */
    public static long nanos(Duration duration) {
        return (duration.compareTo(FOR_EVER) < 0 ? duration : FOR_EVER).toNanos();
    }

    /**
     * The time from which the holder counts a lease; never after the grant has arrived.
     * {@code waitedMillis} is the sum of the delays in client, gateway and coordinator before the
     * attempt that got the lease.
     */
    static long grantedNanos(long sentNanos, long waitedMillis, long arrivedNanos) {
        return sentNanos + Math.min(lessDrift(waitedMillis), arrivedNanos - sentNanos);
    }

    /** The time until which the holder may rely on a lease that counts from {@code fromNanos}. */
    public static long untilNanos(long fromNanos, long ttlMillis) {
        return fromNanos + lessDrift(ttlMillis) - MARGIN_NANOS;
    }

    private static long lessDrift(long millis) {
        return Duration.ofMillis(millis).toNanos() / 100 * 99;
    }
}
