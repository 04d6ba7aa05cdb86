package dev.carabiner.internal.values;

import java.util.Optional;

/**
 * A number that grows with every grant of a lock, so that a resource can refuse a client with an
 * older one (Gray and Cheriton 1989, section 3; Burrows 2006, section 2.4, calls it a sequencer).
 *
 * <p>A shard without history starts at a <b>base</b>: the seconds since 1970, shifted left by 20
 * bits. A base is above every token that an earlier cluster with a correct clock can have issued,
 * since no shard grants a million locks in a second. The value stays below 2^53 until the year
 * 2242, so JSON and JavaScript keep it exact.
 */
public record FencingToken(long value) implements Comparable<FencingToken> {
    private static final int SECOND_BITS = 20;
    private static final int MILLISECOND_BITS = 10;

    /** The greatest value that JSON and JavaScript keep exact. */
    public static final long MAX = (1L << 53) - 1;

    /** Older than every token that is granted. */
    public static final FencingToken NONE = new FencingToken(0);

    public FencingToken {
        if (value < 0 || value > MAX) {
            throw new IllegalArgumentException("token: " + value + " (expected: 0 to " + MAX + ")");
        }
    }

    /** The base for a shard without history. The shard's first grant gets a higher token. */
    public static FencingToken baseAt(long wallMillis) {
        return new FencingToken(Math.max(0, wallMillis / 1000) << SECOND_BITS);
    }

    /**
     * The base plus 1,024 for each millisecond since that second began. This is above the tokens of a
     * shard that started earlier in the same second.
     */
    public static FencingToken atMillisecond(long wallMillis) {
        return new FencingToken(baseAt(wallMillis).value + (Math.max(0, wallMillis % 1000) << MILLISECOND_BITS));
    }

    /** The token with this value, or empty if the value is out of range. */
    public static Optional<FencingToken> parse(long value) {
        return value < 0 || value > MAX ? Optional.empty() : Optional.of(new FencingToken(value));
    }

    /** Whether this may be the base of a shard that has granted nothing yet. */
    public boolean isBase() {
        return (value & ((1L << SECOND_BITS) - 1)) == 0;
    }

    /** The lowest base above this token. */
    public FencingToken nextBase() {
        return new FencingToken(Math.min(MAX, ((value >> SECOND_BITS) + 1) << SECOND_BITS));
    }

    /**
     * The next token that is not a {@linkplain #isBase base}. If a base were granted, the shard's next
     * owner would take the shard for a new one, and grant nothing during its grace period.
     */
    public FencingToken next() {
        FencingToken next = new FencingToken(value + 1);
        return next.isBase() ? next.next() : next;
    }

    /** A shard's last token after a move to a new base. Neither starts nor ends a grace period. */
    public FencingToken movedTo(FencingToken base) {
        return isBase() ? base : base.next();
    }

    public FencingToken atLeast(FencingToken other) {
        return value >= other.value ? this : other;
    }

    @Override
    public int compareTo(FencingToken other) {
        return Long.compare(value, other.value);
    }

    @Override
    public String toString() {
        return Long.toString(value);
    }

    // Explicit, because a record's generated methods are slow until the JIT has optimized them.
    @Override
    public boolean equals(Object other) {
        return other instanceof FencingToken that && value == that.value;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(value);
    }
}
