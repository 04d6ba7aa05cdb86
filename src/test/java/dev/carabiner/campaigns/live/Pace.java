package dev.carabiner.campaigns.live;

/** Spaces requests so that at most a given number are sent per second. Owned by one thread. */
final class Pace {
    private final long stepNanos;
    private long nextNanos;

    Pace(int perSecond) {
        this.stepNanos = 1_000_000_000L / perSecond;
    }

    /** How long a caller that asks now must wait. */
    long delayNanos(long nowNanos) {
        long at = Math.max(nextNanos, nowNanos);
        nextNanos = at + stepNanos;
        return at - nowNanos;
    }
}
