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
 * The clock that MicroRaft reads. MicroRaft counts timeouts in whole seconds, so this clock runs
 * ten times as fast, and the delays of its timers are divided by ten.
 *
 * <p>A pause of this member must not make the others seem silent. So however long the event loop
 * was blocked, the clock advances by two heartbeats at most. The member then reads the messages
 * that arrived meanwhile before the next timeout.
 *
 * <p>MicroRaft's timeout is fixed. Where members may be silent for longer, this clock runs more
 * slowly by that factor. Heartbeats follow timers, and keep their interval.
 */
final class SeatClock extends Clock {
    static final int SPEED = 10;

    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(1).dividedBy(SPEED);
    /** Larger than any timeout, because MicroRaft uses the time 0 for "never received". */
    private static final long FIRST_MILLIS = 1_000_000;

    private final Ticker ticker;
    private final Supplier<Duration> timeout;
    private long lastNanos;
    private long elapsedNanos;

    SeatClock(Ticker ticker, Supplier<Duration> timeout) {
        this.timeout = timeout;
        this.ticker = ticker;
        this.lastNanos = ticker.nanoTime();
    }

    /** Advances the clock. The executor calls this before it runs MicroRaft. */
    void advance() {
        long now = ticker.nanoTime();
        long least = Seat.ELECTION_TIMEOUT.toMillis();
        elapsedNanos += Math.min(now - lastNanos, 2 * HEARTBEAT_INTERVAL.toNanos())
                * least
                / Math.max(least, timeout.get().toMillis());
        lastNanos = now;
    }

    void skip(Duration time) {
        elapsedNanos += time.toNanos();
    }

    /** Returns the seat's age: real time without pauses, slowed down or skipped ahead. */
    long elapsedNanos() {
        return elapsedNanos;
    }

    static Duration toRealTime(Duration raft) {
        return Duration.ofNanos(raft.toNanos() / SPEED);
    }

    /**
     * Returns the source of the random part of election timeouts. MicroRaft's own range is 100 ms
     * on this clock, or 10 ms of real time, which would cause split votes.
     *
     * @param least a fixed addition, for the syncs of the candidate and its voters
     * @param backoff multiplies the range, where votes have to wait for slow disks
     */
    static Random electionJitter(RandomGenerator random, Supplier<Duration> least, IntSupplier backoff) {
        return new Random(0) {
            private static final long serialVersionUID = 1L;

            @Override
            public int nextInt(int bound) {
                return (int) least.get().toMillis() * SPEED + random.nextInt(bound * 2 * SPEED * backoff.getAsInt());
            }
        };
    }

    @Override
    public long millis() {
        return FIRST_MILLIS + elapsedNanos * SPEED / 1_000_000;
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
