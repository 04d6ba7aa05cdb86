package dev.carabiner.sim.locks;

import static dev.carabiner.sim.locks.HolderLife.NEVER;

import dev.carabiner.sim.SimContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** One life of a process that runs the production holders. Times are true times, in nanoseconds. */
public final class HolderLife {
    /** The time of an event that has not happened; far enough from overflow to add to. */
    public static final long NEVER = Long.MAX_VALUE / 2;

    /** How long a process that is not paused may take to pass a message between its contexts. */
    public static final Duration REACTION = Duration.ofMillis(15);

    final SimContext context;
    final boolean inMember;

    // Owned by the simulation, which has one thread.
    /** When the process began to shut down. */
    public long endingNanos = NEVER;

    /** When the locks were asked to close. */
    public long closingNanos = NEVER;
    /** When the locks reported that they have closed. */
    public long closedNanos = NEVER;

    /** A span of true time. */
    record Span(long fromNanos, long untilNanos) {}

    public HolderLife(SimContext context, boolean inMember) {
        this.context = context;
        this.inMember = inMember;
    }

    /** When the process has run for {@code span} since then; {@link #NEVER} if it ended before. */
    long after(long fromNanos, Duration span) {
        long end = fromNanos + span.toNanos();
        for (SimContext.Stop stop : context.stops()) {
            if (stop.fromNanos() <= end && stop.untilNanos() > fromNanos) {
                end += Math.min(NEVER, stop.untilNanos()) - Math.max(stop.fromNanos(), fromNanos);
                end = Math.min(NEVER, end);
            }
        }
        return Math.min(NEVER, end);
    }

    /** When the process has had the time to react to an event. */
    long reacted(long eventNanos) {
        return after(eventNanos, REACTION);
    }

    /** The parts of a span in which the process ran, and had had the time to react to any pause. */
    List<Span> awake(long fromNanos, long untilNanos) {
        List<Span> spans = new ArrayList<>();
        long from = fromNanos;
        for (SimContext.Stop stop : context.stops()) {
            spans.add(new Span(from, Math.min(untilNanos, stop.fromNanos())));
            from = Math.max(from, Math.min(NEVER, stop.untilNanos()) + REACTION.toNanos());
        }
        spans.add(new Span(from, untilNanos));
        spans.removeIf(span -> span.fromNanos() >= span.untilNanos());
        return spans;
    }
}
