package dev.carabiner.sim;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One TCP connection between two members, with the frames on their way in both directions. */
final class SimConnection {
    final String dialler;

    // Owned by the simulation, which has one thread.
    private final Map<String, Stream> streams = new HashMap<>();
    private boolean ended;

    /** The frames from one of the two members to the other. */
    static final class Stream {
        private static final long NEVER = Long.MAX_VALUE;

        long lastArrivalNanos;
        int flying;
        private long lostFromNanos = NEVER;
        private long blockedFromNanos = NEVER;
        private final List<Runnable> stalled = new ArrayList<>();

        boolean isLost(long arrivalNanos) {
            return arrivalNanos >= lostFromNanos;
        }

        /** Delivers a frame, or holds it back behind others that the path does not let through. */
        void deliver(long arrivalNanos, Runnable frame) {
            if (arrivalNanos >= blockedFromNanos || !stalled.isEmpty()) {
                stalled.add(frame);
            } else {
                frame.run();
            }
        }

        boolean isBlocked() {
            return blockedFromNanos != NEVER;
        }

        void block(long nowNanos) {
            blockedFromNanos = nowNanos;
        }

        void unblock() {
            blockedFromNanos = NEVER;
        }

        /** Delivers what was held back, unless the path is blocked anew. */
        void release() {
            if (!isBlocked()) {
                List<Runnable> frames = new ArrayList<>(stalled);
                stalled.clear();
                frames.forEach(Runnable::run);
            }
        }
    }

    SimConnection(String dialler) {
        this.dialler = dialler;
    }

    Stream from(String member) {
        return streams.computeIfAbsent(member, sender -> new Stream());
    }

    boolean isBlocked() {
        return streams.values().stream().anyMatch(Stream::isBlocked);
    }

    /** Whether the connection has ended, though perhaps not both members have noticed. */
    boolean hasEnded() {
        return ended;
    }

    /** Ends the connection. All frames of a member that have not arrived by then are lost. */
    void end(String member, long lostFromNanos) {
        ended = true;
        Stream stream = from(member);
        stream.lostFromNanos = Math.min(stream.lostFromNanos, lostFromNanos);
        stream.stalled.clear();
    }
}
