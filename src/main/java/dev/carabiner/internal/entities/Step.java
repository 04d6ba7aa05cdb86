package dev.carabiner.internal.entities;

import io.vertx.core.Future;
import java.util.Locale;
import java.util.function.Supplier;

/**
 * One call of an entity's code, from its beginning until its future completes. It knows whether
 * it waits for other entities. Owned by the host's context.
 */
public final class Step {
    /** Calls that are nested more deeply count as this deep. */
    static final int DEPTH_LIMIT = 16;

    final Kind kind;

    final long beganNanos;
    private final InstanceLimit rooms;
    private final int depth;
    private int openCalls;
    private long waitingSinceNanos;
    private boolean ended;
    private boolean reported;

    /** What a step does. */
    public enum Kind {
        LOAD,
        HANDLE,
        TIMER,
        CLOSE;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Runs the code of steps, so that a sender can tell which step is calling it. A port. */
    public interface Runner {
        /** Runs code that never throws, at once. */
        <T> Future<T> run(Step step, Supplier<Future<T>> code);
    }

    /** @param depth that of the deepest message that waits for the step */
    Step(Kind kind, int depth, long beganNanos, InstanceLimit rooms) {
        this.kind = kind;
        this.depth = depth;
        this.beganNanos = beganNanos;
        this.rooms = rooms;
    }

    public boolean hasEnded() {
        return ended;
    }

    /** Returns the depth of the messages that this step sends. */
    int callDepth() {
        return Math.min(depth, DEPTH_LIMIT - 1) + 1;
    }

    boolean isIn(InstanceLimit host) {
        return rooms == host;
    }

    /** Returns for how long the step has had unanswered calls to entities without a break. */
    long waitedNanos(long nowNanos) {
        return openCalls == 0 ? 0 : nowNanos - waitingSinceNanos;
    }

    void callBegan(long nowNanos) {
        if (openCalls++ == 0 && !ended) {
            waitingSinceNanos = nowNanos;
            rooms.stepWaits();
        }
    }

    void callEnded() {
        if (--openCalls == 0 && !ended) {
            rooms.stepWaitsNoLonger();
        }
    }

    void end() {
        ended = true;
        if (openCalls > 0) {
            rooms.stepWaitsNoLonger();
        }
    }

    /** Returns true only the first time. */
    boolean markReported() {
        boolean first = !reported;
        reported = true;
        return first;
    }
}
