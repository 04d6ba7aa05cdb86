package dev.carabiner.internal.ports;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Statistics of this member's journal since the member started.
 *
 * @param bytes the size of the file
 * @param syncs a histogram of the time of a write with its sync: one count for each of
 *     {@link #SYNC_BOUNDS}, not cumulative, and a last one for longer times
 * @param syncNanos the sum of those times
 * @param failures how often the member could not store its state
 * @param failing whether the member cannot store its state now, and so does not vote
 */
public record JournalStats(long bytes, List<Long> syncs, long syncNanos, long failures, boolean failing) {
    /** The upper bounds of the buckets, from a disk's cache to a disk too slow for a voter. */
    public static final List<Duration> SYNC_BOUNDS = LongStream.of(
                    250, 500, 1_000, 2_500, 5_000, 10_000, 25_000, 50_000, 100_000, 250_000, 500_000, 1_000_000,
                    2_500_000)
            .mapToObj(micros -> Duration.ofNanos(micros * 1_000))
            .toList();

    public JournalStats {
        syncs = List.copyOf(syncs);
    }
}
