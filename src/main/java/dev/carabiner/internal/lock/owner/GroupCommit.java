package dev.carabiner.internal.lock.owner;

import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Future;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Lets the lanes of a member form their batches together, in rounds, so that each round costs one
 * sync of the journal. A batch that is formed during a sync has to wait for the next sync anyway,
 * and would keep later commands of its shard out of that sync.
 *
 * <p>Callers often send their next request right after a response. So a round also waits until it
 * has three quarters as many commands as the previous round, but no longer than that round took. A
 * single caller never waits.
 *
 * <p>This only delays batches, each time by at most twice {@link #DELAY_LIMIT}. To the rules of
 * locks, that is the same as commands that arrive later.
 */
final class GroupCommit {
    /** The longest that a round delays the next, so that one slow shard cannot stop the others. */
    static final Duration DELAY_LIMIT = Duration.ofMillis(20);

    /** The same if the quorum is far away. A round then waits for the network, and not for a sync. */
    private static final Duration FAR_DELAY_LIMIT = Duration.ofMillis(2);

    private static final Logger LOG = System.getLogger(GroupCommit.class.getName());

    private final Timers timers;
    private final Ticker ticker;
    private final BooleanSupplier isFar;

    // Owned by the coordination context.
    /** The lanes that wait, each with the size of its next batch. */
    private final Map<Runnable, Integer> lanes = new LinkedHashMap<>();

    private int commands;
    private Round last;
    private boolean beginning;
    private boolean scheduled;
    private Optional<Timers.Timer> alarm = Optional.empty();

    private final class Round {
        private final long beganNanos;
        private final int commands;
        /** The round's writes and reads in flight, plus one while it begins. */
        private int unconfirmed = 1;

        /** When the next round begins at the latest. */
        private long untilNanos;

        Round(long beganNanos, int commands) {
            this.beganNanos = beganNanos;
            this.commands = commands;
            this.untilNanos = beganNanos + delayLimitNanos();
        }

        /** Requires fewer commands than this round had, or rounds could never shrink under load. */
        boolean allowsNextRound(int waiting) {
            return unconfirmed == 0 && waiting >= commands * 3 / 4;
        }
    }

    GroupCommit(Timers timers, Ticker ticker, BooleanSupplier isFar) {
        this.isFar = isFar;
        this.timers = timers;
        this.ticker = ticker;
        this.last = new Round(ticker.nanoTime(), 0);
        confirmed(last);
    }

    /**
     * Whether a lane may form a batch now. If not, the next round runs it, and it calls this again.
     *
     * @param lane the same object for each call of one lane
     * @param size how many commands its batch would have
     */
    boolean mayFormBatch(Runnable lane, int size) {
        if (beginning) {
            return true;
        }
        Integer before = lanes.put(lane, size);
        commands += before == null ? size : size - before;
        scheduleRound();
        return false;
    }

    /** Adds the write or read of a new batch to the round that is beginning, and returns it. */
    <T> Future<T> track(Future<T> confirmation) {
        if (!beginning) {
            return confirmation;
        }
        Round round = last;
        round.unconfirmed++;
        return confirmation.onComplete(done -> confirmed(round));
    }

    private void confirmed(Round round) {
        if (--round.unconfirmed == 0 && round == last) {
            long nowNanos = ticker.nanoTime();
            round.untilNanos = nowNanos + Math.min(nowNanos - round.beganNanos, delayLimitNanos());
            cancelAlarm();
            scheduleRound();
        }
    }

    private void scheduleRound() {
        if (scheduled || lanes.isEmpty()) {
            return;
        }
        long leftNanos = last.untilNanos - ticker.nanoTime();
        if (leftNanos <= 0 || last.allowsNextRound(commands)) {
            scheduled = true;
            cancelAlarm();
            // Begin at the end of this iteration, to include all commands that it receives.
            timers.after(Duration.ZERO, this::begin);
        } else if (alarm.isEmpty()) {
            alarm = Optional.of(timers.after(Duration.ofNanos(leftNanos), this::begin));
        }
    }

    private long delayLimitNanos() {
        return (isFar.getAsBoolean() ? FAR_DELAY_LIMIT : DELAY_LIMIT).toNanos();
    }

    private void cancelAlarm() {
        alarm.ifPresent(Timers.Timer::cancel);
        alarm = Optional.empty();
    }

    private void begin() {
        List<Runnable> waiting = List.copyOf(lanes.keySet());
        last = new Round(ticker.nanoTime(), commands);
        lanes.clear();
        commands = 0;
        scheduled = false;
        alarm = Optional.empty();
        beginning = true;
        for (Runnable lane : waiting) {
            try {
                lane.run();
            } catch (RuntimeException | Error bug) { // Nothing else would run the other lanes.
                LOG.log(Level.ERROR, "A bug in the lock service: a batch was not committed", bug);
            }
        }
        beginning = false;
        confirmed(last);
    }
}
