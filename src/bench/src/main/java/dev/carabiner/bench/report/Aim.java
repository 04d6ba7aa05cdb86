package dev.carabiner.bench.report;

/** What Carabiner aims at, with three members on two cores. The median of the rounds decides. */
public enum Aim {
    ORDER("one hot lock, 16 callers", Bound.MOST, 0, "waits overtaken"),
    RENEWALS("others, while 100,000 leases are renewed", Bound.LEAST, 0.8, "x their rate without"),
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
