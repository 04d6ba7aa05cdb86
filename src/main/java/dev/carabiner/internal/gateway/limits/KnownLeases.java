package dev.carabiner.internal.gateway.limits;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Remembers in 2 MiB which leases the gateways have seen live, and when each is due for renewal.
 *
 * <p>Several threads use it without a lock. A race, a collision or a full set can make it forget a
 * lease. That changes only whether a request counts against the rate.
 */
final class KnownLeases {
    private static final int SLOTS = 1 << 18;
    /** A lease may be in any slot of one set of this size. */
    private static final int WAYS = 8;

    private static final long INTERVAL_LIMIT_MILLIS = 3_000;
    /** A regular renewal, its retry, and one after a reconnection may come at once. */
    private static final int BURST = 3;

    // An entry has, from the top: when the lease is due, in milliseconds; two flags; bits of its hash.
    private static final int TIME_SHIFT = 26;
    private static final long LIVE = 1L << 25;
    private static final long CLAIMED = 1L << 24;
    private static final long FINGERPRINT = CLAIMED - 1;

    private final AtomicLongArray entries = new AtomicLongArray(SLOTS);
    private final long seed = ThreadLocalRandom.current().nextLong();

    /** Returns the key of a lease for the other methods. The key differs for each client. */
    long hash(ClientKey client, String lease) {
        return mix(mix(seed, client.text()) * 31, lease);
    }

    boolean isLive(long hash) {
        return (get(hash) & LIVE) != 0;
    }

    /** Whether the lease is live, and not claimed. */
    boolean isIdle(long hash) {
        return (get(hash) & (LIVE | CLAIMED)) == LIVE;
    }

    boolean isDue(long hash, long nowMillis) {
        return overdueMillis(get(hash), nowMillis) >= 0;
    }

    /** Marks a lease as having a request in flight, so that copies of it do not pass for free. */
    void claim(long hash) {
        replace(hash, get(hash) | CLAIMED);
    }

    void unclaim(long hash) {
        replace(hash, get(hash) & ~CLAIMED);
    }

    void granted(long hash, long nowMillis) {
        if (!isLive(hash)) {
            put(hash, LIVE, nowMillis - BURST * INTERVAL_LIMIT_MILLIS, nowMillis);
        }
    }

    /** Records a renewal, and returns whether it was due. An unknown lease always counts as due. */
    boolean renewed(long hash, long ttlMillis, long nowMillis) {
        long entry = get(hash);
        long interval = Math.min(ttlMillis / 10, INTERVAL_LIMIT_MILLIS);
        long credit = Math.min(entry == 0 ? Long.MAX_VALUE : overdueMillis(entry, nowMillis), (BURST - 1) * interval);
        boolean due = credit >= 0;
        put(hash, LIVE, nowMillis - credit + (due ? interval : 0), nowMillis);
        return due;
    }

    /** Notes the end of a lease or a wait, and returns whether that is news. */
    boolean ended(long hash, long nowMillis) {
        boolean first = get(hash) == 0 || isLive(hash);
        put(hash, 0, nowMillis, nowMillis);
        return first;
    }

    /** Notes a refusal. It adds no entry, so invented leases displace no real ones. */
    void refused(long hash) {
        replace(hash, get(hash) & ~(LIVE | CLAIMED));
    }

    private static long mix(long start, String text) {
        long hash = start;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * 0x9E3779B97F4A7C15L;
            hash ^= hash >>> 32;
        }
        return hash;
    }

    /** The entry of a lease; if there is none, 0, as in an empty slot. */
    private long get(long hash) {
        int first = firstSlot(hash);
        for (int slot = first; slot < first + WAYS; slot++) {
            long entry = entries.get(slot);
            if (isOf(hash, entry)) {
                return entry;
            }
        }
        return 0;
    }

    private void replace(long hash, long entry) {
        int first = firstSlot(hash);
        for (int slot = first; slot < first + WAYS; slot++) {
            if (isOf(hash, entries.get(slot))) {
                entries.set(slot, entry);
            }
        }
    }

    private void put(long hash, long flags, long dueMillis, long nowMillis) {
        int first = firstSlot(hash);
        int chosen = first;
        for (int slot = first; slot < first + WAYS; slot++) {
            long entry = entries.get(slot);
            if (entry == 0 || isOf(hash, entry)) {
                chosen = slot;
                break;
            }
            if (staleness(entry, nowMillis) > staleness(entries.get(chosen), nowMillis)) {
                chosen = slot;
            }
        }
        entries.set(chosen, (dueMillis << TIME_SHIFT) | flags | fingerprint(hash));
    }

    /** Ended leases make room first, then those that have been due for longest. */
    private static long staleness(long entry, long nowMillis) {
        return overdueMillis(entry, nowMillis) + ((entry & LIVE) == 0 ? Long.MAX_VALUE / 2 : 0);
    }

    /** Subtracts in the 38 bits of the stored time, so the result is right when the time wraps. */
    private static long overdueMillis(long entry, long nowMillis) {
        return ((nowMillis - (entry >> TIME_SHIFT)) << TIME_SHIFT) >> TIME_SHIFT;
    }

    private static int firstSlot(long hash) {
        return (int) (hash >>> 40) & (SLOTS - WAYS);
    }

    private static boolean isOf(long hash, long entry) {
        return (entry & FINGERPRINT) == fingerprint(hash);
    }

    private static long fingerprint(long hash) {
        return Math.max(1, hash & FINGERPRINT);
    }
}
