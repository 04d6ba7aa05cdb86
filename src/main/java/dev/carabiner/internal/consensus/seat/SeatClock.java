package dev.carabiner.internal.consensus.seat;

import dev.carabiner.internal.ports.Ticker;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Random;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The clock that MicroRaft sees. MicroRaft counts its time-outs in whole seconds, so this clock
 * runs ten times as fast, and its timers are set to a tenth.
 *
 * <p>A stall of this member makes no other one look silent: however long the event loop stood
 * still, the clock advances by two heartbeats at most. What others said meanwhile is read before
 * the next time-out.
 *
 * <p>The time-out of MicroRaft is fixed. Where members may be silent for longer, this clock runs
 * more slowly by that factor. Heartbeats follow timers, and keep their pace.
 */
final class SeatClock extends Clock {
    static final int SPEED = 10;

    private static final Duration HEARTBEAT = Duration.ofSeconds(1).dividedBy(SPEED);
    /** Later than any time-out: MicroRaft compares with 0 what it has not heard yet. */
    private static final long FIRST_MILLIS = 1_000_000;

    private final Ticker ticker;
    private final Supplier<Duration> timeout;
    private long lastNanos;
    private long agedNanos;

    SeatClock(Ticker ticker, Supplier<Duration> timeout) {
        this.timeout = timeout;
        this.ticker = ticker;
        this.lastNanos = ticker.nanoTime();
    }

    /** Advances. Call this at the begin of each turn of the event loop. */
    void turn() {
        long now = ticker.nanoTime();
        long least = Seat.TIMEOUT.toMillis();
        agedNanos += Math.min(now - lastNanos, 2 * HEARTBEAT.toNanos())
                * least
                / Math.max(least, timeout.get().toMillis());
        lastNanos = now;
    }

    /** Lets this much time pass at once. */
    void skip(Duration time) {
        agedNanos += time.toNanos();
    }

    /** Returns how long this seat has been awake. */
    long agedNanos() {
        return agedNanos;
    }

    /** Returns the delay of a timer that MicroRaft sets. */
    static Duration real(Duration raft) {
        return Duration.ofNanos(raft.toNanos() / SPEED);
    }

    /**
     * Returns randomness for MicroRaft, which adds up to 100 ms of its time to each time-out of an
     * election. That is too little after the division: candidates would hinder each other.
     *
     * @param least is added, for the syncs of the candidate and its voters
     * @param patience multiplies the range, where votes have to wait for slow disks
     */
    static Random wide(RandomGenerator random, Supplier<Duration> least, IntSupplier patience) {
        return new Random(0) {
            private static final long serialVersionUID = 1L;

            @Override
            public int nextInt(int bound) {
                return (int) least.get().toMillis() * SPEED + random.nextInt(bound * 2 * SPEED * patience.getAsInt());
            }
        };
    }

    @Override
    public long millis() {
        return FIRST_MILLIS + agedNanos * SPEED / 1_000_000;
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(millis());
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        throw new UnsupportedOperationException("withZone: " + zone + " (expected: no other zone)");
    }
}
