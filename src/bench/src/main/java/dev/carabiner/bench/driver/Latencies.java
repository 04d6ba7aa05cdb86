package dev.carabiner.bench.driver;

/** How long operations took, each to within 1 %. */
final class Latencies {
    /** So many slots for each factor of e. The times in one slot then differ by 1 %. */
    private static final int FINENESS = 100;

    private final long[] slots = new long[slot(Long.MAX_VALUE) + 1];
    private long count;

    private static int slot(long nanos) {
        return (int) (Math.log((double) Math.max(nanos, 1)) * FINENESS);
    }

    void add(long nanos) {
        slots[slot(nanos)]++;
        count++;
    }

    long count() {
        return count;
    }

    /**
     * Returns the time within which a part of the operations was done.
     *
     * @param part 0.5 for the median, 0.99 for the p99
     */
    double micros(double part) {
        long below = 0;
        int slot = 0;
        while (slot < slots.length - 1 && below + slots[slot] < part * count) {
            below += slots[slot++];
        }
        return Math.exp((slot + 0.5) / FINENESS) / 1e3;
    }
}
