package dev.carabiner.internal.consensus.state;

import java.util.Comparator;

/**
 * The position of a log entry in the history of the group. The version of a value is the position
 * of the write that produced it, so no version is ever reused.
 *
 * @param index in the log of that generation, from 1; less for a value from an older group
 */
public record Version(long generation, long index) implements Comparable<Version> {
    /** The version of a register that was never written. */
    public static final Version NONE = new Version(0, 0);

    private static final Comparator<Version> ORDER =
            Comparator.comparingLong(Version::generation).thenComparingLong(Version::index);

    @Override
    public int compareTo(Version other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return generation + ":" + index;
    }

    // Written out, because a record's generated methods are slow until the JIT optimizes them.
    @Override
    public boolean equals(Object other) {
        return other instanceof Version that && generation == that.generation && index == that.index;
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(generation) + Long.hashCode(index);
    }
}
