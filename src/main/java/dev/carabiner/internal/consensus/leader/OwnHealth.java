package dev.carabiner.internal.consensus.leader;

import dev.carabiner.internal.base.timing.Backoff;
import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.storage.Storage;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import java.time.Duration;
import java.util.stream.LongStream;

/**
 * Measures whether this member's processor and disk keep up. Like that of the disk, the lag of the
 * processor is a leaky bucket: it fills while timers are late, and drains ten times as slowly.
 *
 * <p>A loop that is late because it works all the time is not starved. Its load would follow the
 * lead to any other member.
 */
final class OwnHealth {
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(100);
    private static final Duration LATE_LIMIT = Duration.ofMillis(100);

    /** The most that one delay counts for, so that a single pause makes no member slow. */
    private static final Duration STALL_LIMIT = Duration.ofMillis(400);

    private static final Duration LAG_LIMIT = Duration.ofSeconds(2);
    private static final int DRAIN_DIVISOR = 10;

    /** A late loop is starved if it runs for less than this part of the time. */
    private static final double STARVED_SHARE = 0.2;

    /** For how long disk and processor must keep up, until the member has recovered. Each relapse doubles it. */
    private static final Duration RECOVERY_DELAY = Duration.ofMillis(1_500);

    private static final int RECENT_SAMPLES = 30;

    private final Timers timers;
    private final Ticker ticker;
    private final Storage storage;
    private final CompilerLoad compilers;

    // Owned by the coordination context.
    private final long[] stallNanos = new long[RECENT_SAMPLES];
    private int position;
    private long lagNanos;
    private long lastLateNanos;
    private final Backoff recoveryDelays = new Backoff(RECOVERY_DELAY, Duration.ofDays(1));
    private Duration recoveryDelay = recoveryDelays.next();
    private Timers.Timer next = () -> {};

    OwnHealth(Timers timers, Ticker ticker, Storage storage) {
        this.timers = timers;
        this.ticker = ticker;
        this.storage = storage;
        this.compilers = new CompilerLoad(ticker);
        this.lastLateNanos = ticker.nanoTime();
        measure();
    }

    Packet.Lag lag() {
        return new Packet.Lag(storage.lag(), Duration.ofNanos(lagNanos), hasRecovered());
    }

    private boolean hasRecovered() {
        return ticker.nanoTime() - lastLateNanos >= recoveryDelay.toNanos();
    }

    /** Returns the longest delay of the last seconds, whatever its cause. */
    Duration stall() {
        return Duration.ofNanos(LongStream.of(stallNanos).max().orElseThrow());
    }

    /** Whether the JIT compilers may explain a lag of this member, whose disk is not slow. */
    boolean isBusyCompiling() {
        return compilers.isHigh() && storage.lag().compareTo(SlowVoters.SLOW_LIMIT) < 0;
    }

    void close() {
        next.cancel();
    }

    private void measure() {
        long setNanos = ticker.nanoTime();
        long usedNanos = ticker.processorNanos().orElse(0);
        next = timers.after(SAMPLE_INTERVAL, () -> {
            sample(ticker.nanoTime() - setNanos, ticker.processorNanos().orElse(0) - usedNanos);
            compilers.sample();
            measure();
        });
    }

    private void sample(long passedNanos, long usedNanos) {
        long lateNanos = Math.max(0, passedNanos - SAMPLE_INTERVAL.toNanos());
        position = (position + 1) % RECENT_SAMPLES;
        stallNanos[position] = lateNanos;
        boolean starved = lateNanos >= LATE_LIMIT.toNanos() && usedNanos < passedNanos * STARVED_SHARE;
        boolean hadLag = Math.max(lagNanos, storage.lag().toNanos()) >= SlowVoters.HEALTHY_LIMIT.toNanos();
        lagNanos = starved
                ? Math.min(lagNanos + Math.min(lateNanos, STALL_LIMIT.toNanos()), LAG_LIMIT.toNanos())
                : Math.max(lagNanos - passedNanos / DRAIN_DIVISOR, 0);
        if (starved || storage.isLate()) {
            if (hasRecovered()) {
                if (!hadLag) {
                    recoveryDelays.reset();
                }
                recoveryDelay = recoveryDelays.next();
            }
            lastLateNanos = ticker.nanoTime();
        }
    }
}
