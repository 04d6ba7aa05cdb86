package dev.carabiner.client;

import dev.carabiner.internal.base.text.OwnJson;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.protocol.Op;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Tells a slow member from one that is cut off or stuck. While responses are late or
 * {@code unavailable}, the client asks for {@code cluster.health}, which passes the member's queues.
 * While that is answered without {@code noQuorum}, no other member would do better, and a failover
 * would send every call again. Pure; one for each socket.
 */
final class HealthProbe {
    /** The ids of calls begin at 1. */
    static final long ID = -1;

    static final String REQUEST = OwnJson.text(JsonObject.of("id", ID, "op", Op.CLUSTER_HEALTH.label()));

    /** How late a response must be for the client to ask. */
    static final Duration DELAY = Duration.ofSeconds(1);

    private static final Duration INTERVAL = Duration.ofMillis(500);
    /** Together with the {@link #DELAY}, this is {@link Request#SILENCE_TIMEOUT}. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    /** A member that wakes from a pause has no quorum until it has reconnected. */
    private static final int FAILURE_LIMIT = 3;

    // Owned by the context of the link.
    private OptionalLong sentNanos = OptionalLong.empty();
    private boolean inFlight;
    private boolean inDoubt;
    private int failures;

    /** Records that a response is late or {@code unavailable}. */
    void doubt() {
        inDoubt = true;
    }

    /** Whether the caller must ask the member now. Counts the request as sent. */
    boolean takeRequest(long nowNanos) {
        if (!inDoubt || inFlight || wasSentWithin(INTERVAL, nowNanos)) {
            return false;
        }
        inFlight = true;
        sentNanos = OptionalLong.of(nowNanos);
        return true;
    }

    void onResponse(ServerMessage response) {
        inFlight = false;
        inDoubt = response instanceof ServerMessage.Failure refusal
                && refusal.failure().details().containsKey(LockFailures.NO_QUORUM);
        failures = inDoubt ? failures + 1 : 0;
    }

    /** Whether the last response said that the member has no quorum. */
    boolean hasFailed() {
        return failures > 0;
    }

    /** Whether nothing shows that the member is cut off or stuck. */
    boolean trustsMemberAt(long nowNanos) {
        return failures < FAILURE_LIMIT && (!inFlight || wasSentWithin(TIMEOUT, nowNanos));
    }

    private boolean wasSentWithin(Duration period, long nowNanos) {
        return sentNanos.isPresent() && nowNanos - sentNanos.getAsLong() < period.toNanos();
    }
}
