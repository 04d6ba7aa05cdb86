package dev.carabiner.sim;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs all events of a simulation one after the other, on a clock that jumps from event to event.
 * Events of one context that are due at the same time run in the order in which they were
 * scheduled, as on an event loop. The seed decides which context goes first.
 */
public final class SimScheduler {
    private static final int TRACE_LENGTH = 400;

    private final long seed;
    private final Random random;
    private final PriorityQueue<Later> agenda = new PriorityQueue<>();

    /** The contexts with events that are due now. */
    private final List<SimContext> ready = new ArrayList<>();

    private final Deque<Line> trace = new ArrayDeque<>();
    private final SimContext world;
    private SimContext current;
    private long nowNanos;
    private Duration wallShift = Duration.ZERO;
    private long events;
    private long scheduled;
    private long hash = 1125899906842597L;
    private @Nullable Consumer<String> listener;

    /** A line of the trace. Most lines are never read, so the text is formatted only on demand. */
    private record Line(long atNanos, String text) {
        @Override
        public String toString() {
            return String.format("%12.6f %s", atNanos / 1e9, text);
        }
    }

    private record Later(long atNanos, long number, SimContext context, Event event) implements Comparable<Later> {
        @Override
        public int compareTo(Later other) {
            return atNanos == other.atNanos ? Long.compare(number, other.number) : Long.compare(atNanos, other.atNanos);
        }
    }

    /** A scheduled task. */
    static final class Event {
        private @Nullable Runnable task;

        Event(Runnable task) {
            this.task = task;
        }

        void cancel() {
            task = null;
        }

        boolean isCancelled() {
            return task == null;
        }
    }

    public SimScheduler(long seed) {
        this.seed = seed;
        this.random = new Random(seed);
        this.world = new SimContext(this, "world", 0, 1);
        this.current = world;
    }

    /** The context outside of all members, for faults and the course of a test. It never pauses. */
    public SimContext world() {
        return world;
    }

    /**
     * Creates an event loop with clocks of its own. The monotonic clock starts at a random value
     * and runs up to 1 % fast or slow.
     */
    public SimContext context(String name) {
        return context(name, 0.01);
    }

    /** Creates an event loop whose clock is wrong by at most {@code drift}; 0.01 is 1 %. */
    public SimContext context(String name, double drift) {
        return new SimContext(this, name, random.nextLong() >> 1, 1 - drift + random.nextDouble() * 2 * drift);
    }

    /** The only source of randomness. */
    public Random random() {
        return random;
    }

    public boolean chance(double probability) {
        // Always draw, even if the result cannot matter, so that switching a fault off leaves the
        // rest of the run unchanged.
        return random.nextDouble() < probability;
    }

    public Duration between(Duration least, Duration most) {
        long span = most.toNanos() - least.toNanos();
        return least.plusNanos((long) (random.nextDouble() * span));
    }

    /** The true time since the beginning, which no member can see. */
    public Duration elapsed() {
        return Duration.ofNanos(nowNanos);
    }

    /** Shifts all wall clocks by this much more from now on. */
    public void shiftWallClocks(Duration shift) {
        note("all wall clocks: " + shift);
        wallShift = wallShift.plus(shift);
    }

    Duration wallShift() {
        return wallShift;
    }

    /** The true time since the beginning, in nanoseconds. */
    public long nowNanos() {
        return nowNanos;
    }

    Event schedule(SimContext context, long delayNanos, Runnable task) {
        Event event = new Event(task);
        put(context, Math.addExact(nowNanos, Math.max(0, delayNanos)), event);
        return event;
    }

    void put(SimContext context, long atNanos, Event event) {
        if (atNanos == nowNanos) {
            makeDue(context, event);
        } else {
            agenda.add(new Later(atNanos, scheduled++, context, event));
        }
    }

    private void makeDue(SimContext context, Event event) {
        if (context.due.isEmpty()) {
            ready.add(context);
        }
        context.due.addLast(event);
    }

    private boolean hasEventUntil(long nanos) {
        return !ready.isEmpty() || (!agenda.isEmpty() && agenda.element().atNanos() <= nanos);
    }

    /** Runs the next event. @return false if there is none */
    public boolean step() {
        if (!hasEventUntil(Long.MAX_VALUE)) {
            return false;
        }
        if (ready.isEmpty()) {
            advance();
        }
        if (ready.isEmpty()) {
            return true; // All that fell due waits for a busy context.
        }
        int picked = ready.size() == 1 ? 0 : random.nextInt(ready.size());
        SimContext context = ready.get(picked);
        if (context.busyNanos() > 0) {
            // Its events stay due, so no new one makes it ready in the meantime.
            ready.remove(picked);
            schedule(world, context.busyNanos(), () -> ready.add(context));
            return true;
        }
        Event event = context.due.removeFirst();
        if (context.due.isEmpty()) {
            ready.remove(picked);
        }
        if (context.admits(event) && event.task != null) {
            events++;
            context.beginTask();
            fold(context.name());
            enter(context, event.task);
        }
        return true;
    }

    void enter(SimContext context, Runnable task) {
        SimContext outer = current;
        current = context;
        try {
            task.run();
        } finally {
            current = outer;
        }
    }

    boolean isCurrent(SimContext context) {
        return current == context;
    }

    private void advance() {
        nowNanos = agenda.element().atNanos();
        while (!agenda.isEmpty() && agenda.element().atNanos() == nowNanos) {
            Later next = agenda.remove();
            makeDue(next.context(), next.event());
        }
    }

    /** Runs all events of the next {@code span}. */
    public void runFor(Duration span) {
        // Most timers are cancelled long before their time, and would slow the agenda down.
        agenda.removeIf(later -> later.event().isCancelled());
        long end = nowNanos + span.toNanos();
        while (hasEventUntil(end)) {
            step();
        }
        nowNanos = end;
    }

    /**
     * Runs until the condition holds.
     *
     * @return how long that took
     * @throws AssertionError if it does not hold within {@code bound}
     */
    public Duration runUntil(String what, Duration bound, BooleanSupplier condition) {
        long start = nowNanos;
        while (!condition.getAsBoolean()) {
            if (!hasEventUntil(start + bound.toNanos())) {
                throw new AssertionError(what + ": not within " + bound + " of simulated time\n" + this);
            }
            step();
        }
        return Duration.ofNanos(nowNanos - start);
    }

    /**
     * The number of tasks of a context that are still to run; it must be zero after everything in
     * the context was closed.
     */
    public long pending(SimContext context) {
        Stream<Event> later =
                agenda.stream().filter(each -> each.context() == context).map(Later::event);
        return Stream.concat(context.due.stream(), later)
                .filter(event -> !event.isCancelled())
                .count();
    }

    /** Writes a line into the trace. */
    public void note(String line) {
        fold(line);
        if (trace.size() == TRACE_LENGTH) {
            trace.removeFirst();
        }
        Line noted = new Line(nowNanos, line);
        trace.addLast(noted);
        if (listener != null) {
            listener.accept(noted.toString());
        }
    }

    /**
     * Passes a line to the reader set by {@link #readAlong} only; the line is not part of the
     * trace hash.
     */
    public void detail(Supplier<String> line) {
        if (listener != null) {
            listener.accept(new Line(nowNanos, line.get()).toString());
        }
    }

    /** Passes every line of the trace to {@code reader} as it is written. */
    public void readAlong(Consumer<String> reader) {
        listener = reader;
    }

    /** A hash of the trace; equal runs have equal hashes. */
    public long traceHash() {
        return hash;
    }

    public long seed() {
        return seed;
    }

    /** The seed and the last lines of the trace, to explain a run that fails. */
    @Override
    public String toString() {
        return "seed " + seed + ", " + events + " events, " + elapsed() + "\n"
                + trace.stream().map(Line::toString).collect(Collectors.joining("\n"));
    }

    private void fold(String text) {
        hash = (hash * 31 + nowNanos) * 31 + text.hashCode();
    }
}
