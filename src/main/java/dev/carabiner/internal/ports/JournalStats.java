package dev.carabiner.internal.ports;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;

/**
 * How the journal of this member has done since the member started.
 *
 * @param bytes the size of the file
 * @param syncs how many writes took, with their syncs, at most each of {@link #SYNC_BOUNDS} but longer than
 *     the bound before; last, how many took longer than all
 * @param syncNanos how long they took together
 * @param failures how often the member could not keep its state
 * @param failing whether it cannot now, and so does not vote
 */
public record JournalStats(long bytes, List<Long> syncs, long syncNanos, long failures, boolean failing) {
    /** From the cache of a good disk to a disk that cannot serve a voter. */
    public static final List<Duration> SYNC_BOUNDS = LongStream.of(
                    250, 500, 1_000, 2_500, 5_000, 10_000, 25_000, 50_000, 100_000, 250_000, 500_000, 1_000_000,
                    2_500_000)
            .mapToObj(micros -> Duration.ofNanos(micros * 1_000))
            .toList();

    public JournalStats {
        syncs = List.copyOf(syncs);
    }
}
