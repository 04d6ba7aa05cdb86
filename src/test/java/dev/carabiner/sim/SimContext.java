package dev.carabiner.sim;

import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.vertx.ContextTimers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * One life of a member: an event loop, its timers, and clocks that are slightly wrong. A test can
 * pause it, like SIGSTOP or a long garbage collection, and kill it.
 */
public final class SimContext implements Timers, Ticker {
    private static final long WALL_START_MILLIS = 1_800_000_000_000L;
    private static final Duration TIME_SLICE = Duration.ofMillis(10);

    /** The events that are due now; kept by the scheduler. */
    final Deque<SimScheduler.Event> due = new ArrayDeque<>();

    private final SimScheduler scheduler;
    private final String name;
    private final long originNanos;
    private final double rate;
    private final List<SimScheduler.Event> held = new ArrayList<>();
    private final List<Stop> stops = new ArrayList<>();
    private Duration wallOffset = Duration.ZERO;
    private double share = 1;
    private long taskNanos;
    private long workedNanos;
    private long otherThreadsNanos;
    private long compilationNanos;
    private Supplier<Duration> throttle = () -> Duration.ZERO;
    private long sliceEndNanos;
    private long busyUntilNanos;
    private long pausedNanos;
    private boolean paused;
    private boolean killed;

    /** A span of true time in which no task ran; until {@link Long#MAX_VALUE} if it has not ended. */
    public record Stop(long fromNanos, long untilNanos) {}

    SimContext(SimScheduler scheduler, String name, long originNanos, double rate) {
        this.scheduler = scheduler;
        this.name = name;
        this.originNanos = originNanos;
        this.rate = rate;
    }

    public String name() {
        return name;
    }

    /** Runs a task on this event loop, as soon as the current task has ended. */
    public void run(Runnable task) {
        scheduler.schedule(this, 0, task);
    }

    /** Runs a task at once, as a task of this event loop: for what a process does first. */
    public void enter(Runnable task) {
        scheduler.enter(this, task);
    }

    @Override
    public boolean isCurrent() {
        return scheduler.isCurrent(this);
    }

    /**
     * Runs a task on this event loop after a delay in true time, not by its own clock: for answers
     * from outside.
     */
    public void runAfter(Duration trueDelay, Runnable task) {
        scheduler.schedule(this, trueDelay.toNanos(), task);
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
        // On a fast clock, the last nanosecond before a deadline would round to none, and time would stand still.
        long trueNanos = Math.max((long) (delay.toNanos() / rate), Long.signum(delay.toNanos()));
        SimScheduler.Event event = scheduler.schedule(this, trueNanos, task);
        return event::cancel;
    }

    @Override
    public Timer within(Duration delay, Runnable task) {
        // A timer never fires early, and the rate of this clock rounds.
        return after(ContextTimers.untilTick(delay, nanoTime()).plusNanos(10), task);
    }

    @Override
    public long nanoTime() {
        return originNanos + (long) (scheduler.nowNanos() * rate);
    }

    /** The true time since the beginning at which the monotonic clock shows {@code ownNanos}. */
    public long trueNanos(long ownNanos) {
        return (long) ((ownNanos - originNanos) / rate);
    }

    @Override
    public long wallMillis() {
        return WALL_START_MILLIS
                + scheduler
                        .elapsed()
                        .plus(scheduler.wallShift())
                        .plus(wallOffset)
                        .toMillis();
    }

    @Override
    public OptionalLong processorNanos() {
        return OptionalLong.of(workedNanos);
    }

    @Override
    public OptionalLong jvmProcessorNanos() {
        return OptionalLong.of(workedNanos + otherThreadsNanos);
    }

    @Override
    public OptionalLong compilationNanos() {
        return OptionalLong.of(compilationNanos);
    }

    /** Counts the processor time of other threads, and the elapsed time of their compilations. */
    public void workBeside(Duration processor, Duration compiling) {
        otherThreadsNanos += processor.toNanos();
        compilationNanos += compiling.toNanos();
    }

    /** Shifts the wall clock by this offset from now on. */
    public void shiftWallClock(Duration offset) {
        wallOffset = offset;
    }

    /** Makes each task take this long, beside the {@link #work} that it reports. */
    public void taskCost(Duration cost) {
        taskNanos = cost.toNanos();
    }

    /** Keeps this event loop busy for so much longer. Its later tasks, messages and timers wait, in order. */
    public void work(long nanos) {
        workedNanos += nanos;
        busyUntilNanos = Math.max(busyUntilNanos, scheduler.nowNanos()) + (long) (nanos / share);
    }

    /** Gives this loop only a part of a core, so that its {@link #work} takes longer. */
    public void share(double ofACore) {
        share = ofACore;
    }

    /** Lets this loop wait so long for a processor after each slice of 10 ms, as under a CPU quota. */
    public void throttle(Supplier<Duration> wait) {
        throttle = wait;
    }

    void beginTask() {
        work(taskNanos);
        if (scheduler.nowNanos() >= sliceEndNanos) {
            busyUntilNanos += throttle.get().toNanos();
            sliceEndNanos = busyUntilNanos + TIME_SLICE.toNanos();
        }
    }

    long busyNanos() {
        return busyUntilNanos - scheduler.nowNanos();
    }

    /** Holds back all tasks until {@link #resume}; the clocks go on. */
    public void pause() {
        beginStop();
        paused = true;
        pausedNanos = scheduler.nowNanos();
    }

    /** Goes on, and runs at once and in order all tasks that fell due during the pause. */
    public void resume() {
        if (paused && !killed) {
            Stop last = stops.remove(stops.size() - 1);
            stops.add(new Stop(last.fromNanos(), scheduler.nowNanos()));
        }
        paused = false;
        held.forEach(event -> scheduler.put(this, scheduler.nowNanos(), event));
        held.clear();
    }

    /** Ends this life without notice: no task runs on it any more. */
    public void kill() {
        beginStop();
        killed = true;
        held.clear();
    }

    private void beginStop() {
        if (!paused && !killed) {
            stops.add(new Stop(scheduler.nowNanos(), Long.MAX_VALUE));
        }
    }

    /** The pauses of this life in order, and then its end, if it was killed. */
    public List<Stop> stops() {
        return Collections.unmodifiableList(stops);
    }

    /** How long this context has been paused; zero if it is not paused. */
    public Duration pausedFor() {
        return paused ? Duration.ofNanos(scheduler.nowNanos() - pausedNanos) : Duration.ZERO;
    }

    public boolean isPaused() {
        return paused;
    }

    public boolean isKilled() {
        return killed;
    }

    /** The number of tasks that are still to run. */
    public long pending() {
        return scheduler.pending(this);
    }

    boolean admits(SimScheduler.Event event) {
        if (paused && !killed) {
            held.add(event);
        }
        return !paused && !killed;
    }

    @Override
    public String toString() {
        return name;
    }
}
