package dev.carabiner.internal.lock.holder.lease;

import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Renews one lease for as long as it is held: a third into its time to live, and soon again if that
 * fails or is not answered. The owner of this loop decides what an answer means for the lease. Runs
 * on the holder's context.
 */
public final class RenewalLoop {
    private final HolderContext clock;
    private final Supplier<? extends Future<?>> renewal;

    // Owned by the holder's context.
    private Optional<Timers.Timer> next = Optional.empty();
    private long ttlMillis;
    private boolean stopped;

    /**
     * Creates a loop that begins with the first call of {@link #renewed}.
     *
     * @param renewal sends one renewal, and calls {@link #renewed} if that extends the lease. Its
     *     future completes on the holder's context
     */
    public RenewalLoop(HolderContext clock, Supplier<? extends Future<?>> renewal) {
        this.clock = clock;
        this.renewal = renewal;
    }

    /**
     * The lease was granted or renewed.
     *
     * @param countsFromNanos the time from which the holder counts {@code ttl}
     */
    public void renewed(long countsFromNanos, long ttl) {
        ttlMillis = ttl;
        long due = countsFromNanos + Duration.ofMillis(ttl).toNanos() / 3;
        next.ifPresent(Timers.Timer::cancel);
        // Renewals that leave together share one message, and one read for each shard.
        next = Optional.of(clock.within(Duration.ofNanos(Math.max(0, due - clock.nanoTime())), this::renew));
    }

    /** Ends the loop: the lease is not held any more. */
    public void stop() {
        stopped = true;
        next.ifPresent(Timers.Timer::cancel);
    }

    private void renewAfter(Duration pause) {
        next.ifPresent(Timers.Timer::cancel);
        next = Optional.of(clock.after(pause, this::renew));
    }

    /** Renews now, also ahead of time. */
    void renew() {
        if (stopped) {
            return; // The timer had fired before it was cancelled.
        }
        // Schedule a repeat first: the answer may be lost on the way.
        renewAfter(part(6, Duration.ofMillis(20), Duration.ofSeconds(3)));
        renewal.get().onFailure(failure -> {
            if (!stopped) {
                renewAfter(part(20, Duration.ofMillis(10), Duration.ofMillis(500)));
            }
        });
    }

    /** A fraction of the time to live, within bounds. */
    private Duration part(int divisor, Duration least, Duration most) {
        return Duration.ofMillis(Math.min(Math.max(ttlMillis / divisor, least.toMillis()), most.toMillis()));
    }
}
