package dev.carabiner.internal.consensus.state;

import java.util.Comparator;

/**
 * The place of an entry in the history of the group. The version of a value is the place of the
 * write that made it, so no version is ever used again.
 *
 * @param index in the log of that generation, from 1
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

    // Written out, because those of a record are slow until the JIT has optimized them.
    @Override
    public boolean equals(Object other) {
        return other instanceof Version that && generation == that.generation && index == that.index;
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(generation) + Long.hashCode(index);
    }
}
