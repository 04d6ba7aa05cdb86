package dev.carabiner.ring;

import java.util.Collection;
import java.util.Optional;

/**
 * A range of keys that changed their owner: those whose hashes lie in {@code [start, end)}. A range
 * may wrap around from the highest hash to 0; then its end is the smaller number. No range is
 * empty: if start and end are equal, it is the {@link #fullCircle}.
 *
 * @param start the first hash, unsigned
 * @param end the first hash after the range, unsigned
 * @param from the name of the owner before, if there was one
 * @param to the name of the owner now, if there is one; always differs from {@code from}
 */
public record MovedRange(long start, long end, Optional<String> from, Optional<String> to) {
    public MovedRange {
        if (from.equals(to)) {
            throw new IllegalArgumentException("to: " + to + " (expected: a different owner than before)");
        }
    }

    /**
     * The fraction of all hashes that the ranges of one {@link HashRing#diff} cover, 0 to 1. About
     * the same fraction of all keys moved.
     */
    public static double share(Collection<MovedRange> ranges) {
        long covered = 0;
        for (MovedRange range : ranges) {
            covered += range.end - range.start;
        }
        // Ranges of one difference never overlap, so a sum of 0 can only be the whole circle.
        return covered == 0 && !ranges.isEmpty() ? 1 : Circle.share(covered);
    }

    /** Whether the range contains all hashes. */
    public boolean fullCircle() {
        return start == end;
    }

    /** Whether a hash is in the range. */
    public boolean contains(long hash) {
        return fullCircle() || Long.compareUnsigned(hash - start, end - start) < 0;
    }
}
