package dev.carabiner.ring;

import java.util.Collection;
import java.util.List;

/**
 * A range of keys that got other replicas, or the same ones in another order: those whose hashes
 * lie in {@code [start, end)}. A range may wrap around from the highest hash to 0; then its end is
 * the smaller number. If start and end are equal, the range is the whole circle.
 *
 * @param start the first hash, unsigned
 * @param end the first hash after the range, unsigned
 * @param from the names of the replicas before, the owner first; empty if the ring had no members
 * @param to the names of the replicas now, the owner first; always differs from {@code from}
 */
public record MovedReplicas(long start, long end, List<String> from, List<String> to) {
    public MovedReplicas {
        from = List.copyOf(from);
        to = List.copyOf(to);
        if (from.equals(to)) {
            throw new IllegalArgumentException("to: " + to + " (expected: different replicas than before)");
        }
    }

    /** The fraction of all hashes that the ranges of one diff cover, 0 to 1. */
    public static double share(Collection<MovedReplicas> ranges) {
        return ranges.stream().mapToDouble(MovedReplicas::share).sum();
    }

    /**
     * How much data must be copied so that the new replicas have their keys, as a multiple
     * of all keys.
     */
    public static double copied(Collection<MovedReplicas> ranges) {
        return ranges.stream()
                .mapToDouble(range -> range.share() * range.fresh().size())
                .sum();
    }

    /** The fraction of all hashes that the range covers: above 0, at most 1. */
    public double share() {
        return start == end ? 1 : Circle.share(end - start);
    }

    /** Whether a hash is in the range. */
    public boolean contains(long hash) {
        return start == end || Long.compareUnsigned(hash - start, end - start) < 0;
    }

    /**
     * The members that must copy the keys of the range, because they were not among the
     * replicas before.
     */
    public List<String> fresh() {
        return to.stream().filter(name -> !from.contains(name)).toList();
    }
}
