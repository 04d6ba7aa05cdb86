package dev.carabiner.internal.protocol;

import dev.carabiner.internal.lock.rules.LockChange;
import dev.carabiner.internal.lock.rules.LockMode;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.rules.Push;
import io.vertx.core.json.JsonObject;

/** The events about locks: their names and their data. */
public final class LockEvents {
    /** Sent to clients that watch a lock. */
    public static final String CHANGED = "lock.changed";
    /** Sent to the holder of a lost lease. */
    public static final String LOST = "lock.lost";

    private LockEvents() {}

    /**
     * {@code {lock, state, leaseId, holder, token, cause}}; the state is the one after the change.
     * The {@code leaseId} is left out for readers that may not act for its subject.
     */
    public static JsonObject changed(LockChange change, Principal reader) {
        JsonObject event =
                new JsonObject().put("lock", change.key().lock().value()).put("state", change.held() ? "held" : "free");
        if (reader.speaksFor(change.subject())) {
            event.put("leaseId", change.key().leaseId().value());
        }
        event.put("holder", change.holder()).put("token", change.token().value());
        // Released clients take any cause but "granted" and "renewed" for the end of a lease.
        String stands = LockChange.Cause.RENEWED.label();
        return switch (change.cause()) {
            case KEPT -> event.put("cause", stands).put("kept", true);
            case DOWNGRADED -> event.put("cause", stands).put("mode", LockMode.SHARED.label());
            case GRANTED, RELEASED, EXPIRED, BROKEN, RENEWED ->
                event.put("cause", change.cause().label());
        };
    }

    /** {@code {lock, leaseId, token, reason}}. */
    public static JsonObject lost(Push.LeaseLost push) {
        return new JsonObject()
                .put("lock", push.key().lock().value())
                .put("leaseId", push.key().leaseId().value())
                .put("token", push.token().value())
                .put(
                        "reason",
                        switch (push.loss()) {
                            case EXPIRED -> "expired";
                            case BROKEN -> "broken";
                            case RELEASED -> "released";
                        });
    }
}
