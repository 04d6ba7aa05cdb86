package dev.carabiner.internal.lock.documents;

import dev.carabiner.internal.lock.rules.LockChange;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.rules.Push;
import dev.carabiner.internal.values.LockMode;
import io.vertx.core.json.JsonObject;

/** Writes the data of the events {@code lock.changed} and {@code lock.lost}. */
public final class EventDocuments {
    private EventDocuments() {}

    /**
     * {@code {lock, state, leaseId, holder, token, cause}}; the state is the one after the change.
     * The {@code leaseId} is left out for readers that may not act for its subject.
     */
    public static JsonObject changed(LockChange change, Principal reader) {
        JsonObject event =
                new JsonObject().put("lock", change.key().lock().value()).put("state", change.held() ? "held" : "free");
        if (reader.mayActFor(change.subject())) {
            event.put("leaseId", change.key().leaseId().value());
        }
        event.put("holder", change.holder()).put("token", change.token().value());
        // Released clients treat any cause but "granted" and "renewed" as the end of a lease.
        String renewedLabel = LockChange.Cause.RENEWED.label();
        return switch (change.cause()) {
            case KEPT -> event.put("cause", renewedLabel).put("kept", true);
            case DOWNGRADED -> event.put("cause", renewedLabel).put("mode", LockMode.SHARED.label());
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
