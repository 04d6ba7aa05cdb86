package dev.carabiner.internal.consensus.seat;

/**
 * How long a log may become. A leader seals the generation when the log has that many entries or
 * bytes. If that fails, the generation ends by itself at twice as many.
 *
 * @param pending how many operations may be under way
 */
public record LogLimits(int entries, long bytes, int pending) {
    /** What members use. */
    public static final LogLimits DEFAULT = new LogLimits(100_000, 32 << 20, 5_000);

    /**
     * Whether a leader should seal the generation now. If that fails, it tries again a
     * little later.
     */
    boolean isFull(long index, long written) {
        return (index >= entries || written >= bytes) && index % 8 == 0;
    }

    /** Whether the entry at this index seals the generation, whatever it holds. */
    boolean isOver(long index, long written) {
        return index >= 2L * entries || written >= 2 * bytes;
    }

    /** Returns how many bytes of registers one packet hands over: 1 MiB by default. */
    public int piece() {
        return (int) Math.max(1, bytes / 32);
    }

    /** MicroRaft's own snapshots are not used, so this is more than a log can hold. */
    int snapshot() {
        return 2 * entries + 2 * pending + 1;
    }
}
