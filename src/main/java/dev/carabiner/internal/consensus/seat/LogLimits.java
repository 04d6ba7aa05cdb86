package dev.carabiner.internal.consensus.seat;

/**
 * Bounds the Raft log. The leader seals the generation when its log reaches {@code entries} or
 * {@code bytes}. If no seal commits, the generation ends by itself at twice that size.
 *
 * @param pending how many operations may be in flight
 */
public record LogLimits(int entries, long bytes, int pending) {
    /** The limits in production. */
    public static final LogLimits DEFAULT = new LogLimits(100_000, 32 << 20, 5_000);

    /** Whether the leader should seal now. Holds at every eighth entry, to retry a failed seal. */
    boolean isFull(long index, long logBytes) {
        return (index >= entries || logBytes >= bytes) && index % 8 == 0;
    }

    /** Whether the entry at this index seals the generation, whatever its operation is. */
    boolean isAtHardLimit(long index, long logBytes) {
        return index >= 2L * entries || logBytes >= 2 * bytes;
    }

    /** Returns how many bytes of registers one packet transfers: 1 MiB by default. */
    public int pieceBytes() {
        return (int) Math.max(1, bytes / 32);
    }

    /** Returns a snapshot threshold that no log reaches, so MicroRaft never takes a snapshot. */
    int snapshotThreshold() {
        return 2 * entries + 2 * pending + 1;
    }
}
