package dev.carabiner.internal.keyed;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Bounds what waits in the queue of a context, in number and in bytes. Thread-safe. */
public final class ByteBudget {
    /** An eighth of the heap, but room for the largest message. */
    private static final long BYTES = Math.clamp(Runtime.getRuntime().maxMemory() / 8, 16 << 20, 64 << 20);
    /** What a message takes besides its body. So at most 131,072 messages wait. */
    private static final int OVERHEAD = 512;

    private final AtomicLong used = new AtomicLong();
    private final Map<String, Long> usedByKey = new ConcurrentHashMap<>();

    /**
     * Takes what a message of this length needs. Returns false, and takes nothing, if too
     * little is left.
     */
    boolean take(int length) {
        if (used.addAndGet(length + OVERHEAD) <= BYTES) {
            return true;
        }
        free(length);
        return false;
    }

    void free(int length) {
        used.addAndGet(-length - OVERHEAD);
    }

    /** As {@link #take(int)}, but leaves a tenth to the other keys. */
    public boolean take(String key, int length) {
        boolean fits = usedByKey.getOrDefault(key, 0L) < BYTES - BYTES / 10 && take(length);
        if (fits) {
            usedByKey.merge(key, (long) length + OVERHEAD, Long::sum);
        }
        return fits;
    }

    public void free(String key, int length) {
        free(length);
        usedByKey.computeIfPresent(
                key, (same, bytes) -> bytes == (long) length + OVERHEAD ? null : bytes - length - OVERHEAD);
    }
}
