package dev.carabiner.internal.mesh;

import java.time.Duration;
import java.util.List;

/** The time-out that {@link Heartbeats} derives from the stalls of one member, with the default settings. */
public final class StallTimeout {
    public static final Duration HEARTBEAT_INTERVAL = Duration.ofMillis(100);
    public static final Duration SHORTEST = Duration.ofMillis(500);

    private final Heartbeats heartbeats;

    public StallTimeout(long nowNanos) {
        heartbeats = new Heartbeats(HEARTBEAT_INTERVAL, SHORTEST, nowNanos);
    }

    public void beat(long nowNanos) {
        heartbeats.beat(List.of(), nowNanos);
    }

    public long nanos() {
        return heartbeats.timeoutNanos();
    }
}
