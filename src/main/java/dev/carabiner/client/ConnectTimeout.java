package dev.carabiner.client;

import java.time.Duration;
import java.util.Optional;

/** Limits how long a link tries to open its first socket. Pure; owned by the context of the link. */
final class ConnectTimeout {
    /** How long a client connects in the background before it logs why it has no member. */
    private static final Duration WARNING_DELAY = Duration.ofSeconds(5);

    /** A longer stall of the loop does not count. A new JVM on a busy host loads classes there for seconds. */
    private static final Duration STEP_LIMIT = Duration.ofMillis(400);

    private final ClientOptions options;
    private final Duration limit;

    private long countedNanos;
    private long countedUntilNanos;

    ConnectTimeout(ClientOptions options) {
        this.options = options;
        this.limit = options.connecting().isZero() ? WARNING_DELAY : options.connecting();
    }

    void start(long nowNanos) {
        countedUntilNanos = nowNanos;
    }

    /** Counts the time since the last call. Returns what to report, once, when the limit has passed. */
    Optional<String> tick(long nowNanos) {
        if (isOver()) {
            return Optional.empty();
        }
        countedNanos += Math.min(nowNanos - countedUntilNanos, STEP_LIMIT.toNanos());
        countedUntilNanos = nowNanos;
        return isOver()
                ? Optional.of("no connection to any of " + options.addresses() + " within " + limit.toMillis() + " ms")
                : Optional.empty();
    }

    private boolean isOver() {
        return countedNanos > limit.toNanos();
    }
}
