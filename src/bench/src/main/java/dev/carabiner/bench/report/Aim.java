package dev.carabiner.bench.report;

/** What Carabiner aims at, with three members on two cores. The median of the rounds decides. */
public enum Aim {
    SEPARATE("`locks()`, 64 in flight, warm", Bound.LEAST, 1.6, "x the baseline"),
    COLD("the same in the first 20 s of fresh processes", Bound.LEAST, 2, "x the baseline"),
    HOT("one hot lock, 16 callers", Bound.LEAST, 1.5, "x the baseline, in order"),
    RENEWALS("others, while 100,000 leases are renewed", Bound.LEAST, 0.8, "x their rate without"),
    ALONE("one caller", Bound.MOST, 0.8, "x the time of the baseline"),
    COLD_WEB_SOCKET("WebSocket, 64 in flight, first minute", Bound.LEAST, 2, "x the baseline"),
    HTTP("HTTP, processor time a cycle", Bound.MOST, 0.6, "x the baseline"),
    ALLOCATED("allocated for a cycle", Bound.MOST, 14_000, "bytes"),
    WAITS("heap for a wait, owner and coordinator", Bound.MOST, 900, "bytes"),
    NAMES("heap, 75 s after a million names", Bound.MOST, 15, "MB above the start");

    private enum Bound {
        LEAST,
        MOST
    }

    private final String work;
    private final Bound bound;
    private final double limit;
    private final String unit;

    Aim(String work, Bound bound, double limit, String unit) {
        this.work = work;
        this.bound = bound;
        this.limit = limit;
        this.unit = unit;
    }

    String work() {
        return work;
    }

    String demand() {
        return (bound == Bound.LEAST ? "at least " : "at most ") + Values.text(limit) + " " + unit;
    }

    boolean isMetBy(double measured) {
        return bound == Bound.LEAST ? measured >= limit : measured <= limit;
    }
}
