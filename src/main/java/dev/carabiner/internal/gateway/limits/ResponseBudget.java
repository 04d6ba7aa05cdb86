package dev.carabiner.internal.gateway.limits;

import dev.carabiner.internal.base.timing.LogRate;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Bounds the memory of the unsent responses and events of all connections of a member. Beyond the
 * bound it closes readers, first the one that has taken nothing for the longest time. So a reader
 * is closed only if others that have read or begun since then fill nearly the whole budget.
 *
 * <p>The order ignores sizes: the reader with the most unsent bytes may be a prompt one that has
 * just asked for a large document. Thread-safe.
 */
public final class ResponseBudget {
    private static final Logger LOG = System.getLogger(ResponseBudget.class.getName());

    private final long limitBytes;
    private final LongSupplier clock;
    private final Runnable onSlowReaderClosed;
    private final LogRate warnings = LogRate.onceAMinute();
    private final AtomicLong usedBytes = new AtomicLong();
    private final Set<UnsentBytes> readers = ConcurrentHashMap.newKeySet();

    /** Returns a budget of an eighth of the heap. */
    public static ResponseBudget ofHeap(Runnable onSlowReaderClosed) {
        return new ResponseBudget(Runtime.getRuntime().maxMemory() / 8, System::nanoTime, onSlowReaderClosed);
    }

    /** @param clock returns monotonic nanoseconds */
    public ResponseBudget(long limitBytes, LongSupplier clock, Runnable onSlowReaderClosed) {
        this.limitBytes = limitBytes;
        this.clock = clock;
        this.onSlowReaderClosed = onSlowReaderClosed;
    }

    /**
     * Begins to count for one reader.
     *
     * @param close ends the connection, and frees what it has not sent. Runs at most once, on any
     *     thread
     */
    public UnsentBytes open(Runnable close) {
        return new UnsentBytes(this, close);
    }

    /** Returns the bytes that count against the budget. */
    public long usedBytes() {
        return usedBytes.get();
    }

    long nowNanos() {
        return clock.getAsLong();
    }

    void enlist(UnsentBytes reader) {
        readers.add(reader);
    }

    /** Records that the unsent bytes of a reader have changed, and enforces the bound. */
    void update(UnsentBytes reader, long before, long after) {
        if (after == 0) {
            readers.remove(reader);
        }
        long change = share(after) - share(before);
        if (usedBytes.addAndGet(change) > limitBytes && change > 0) {
            closeSlowest();
        }
    }

    /**
     * One reader counts for at most half of the budget. Otherwise a document beyond the budget could
     * never be read, and each attempt would close all other readers first.
     */
    private long share(long bytes) {
        return Math.min(bytes, limitBytes / 2);
    }

    /** Frees an eighth of the budget, so that the readers are not sorted for each response. */
    private void closeSlowest() {
        // The times are copied, because other threads change them during the sort.
        record Stalled(UnsentBytes reader, long nanos) {}
        long now = nowNanos();
        List<Stalled> slowestFirst = readers.stream()
                .map(reader -> new Stalled(reader, now - reader.progressNanos()))
                .sorted(Comparator.comparingLong(Stalled::nanos).reversed())
                .toList();
        for (Stalled stalled : slowestFirst) {
            if (usedBytes.get() <= limitBytes - limitBytes / 8) {
                return;
            }
            if (stalled.reader.evict()) {
                report(now);
            }
        }
    }

    private void report(long nowNanos) {
        onSlowReaderClosed.run();
        if (warnings.allows(nowNanos)) {
            LOG.log(
                    Level.WARNING,
                    "unsent responses exceed their share of the heap, " + (limitBytes >> 20)
                            + " MiB: closing the slowest readers");
        }
    }
}
