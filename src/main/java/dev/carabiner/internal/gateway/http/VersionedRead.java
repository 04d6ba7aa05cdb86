package dev.carabiner.internal.gateway.http;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.base.trace.RequestId;
import dev.carabiner.internal.gateway.Failures;
import dev.carabiner.internal.operations.Session;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.protocol.Topic;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/**
 * One read of a versioned document, the ring or the members. It can wait until the version differs
 * from the one that the client knows. Any event ends the wait, as the members can become unreachable
 * within one version.
 *
 * <p>It reads by starting a watch, even if it does not wait. The state then comes from the same
 * view as the later events, and arrives before them. So no change is missed in between, and no
 * client gets a version here that its next request would take back. A wait consists of a watch, a
 * timer and this object.
 */
final class VersionedRead {
    private final Context context;
    private final String topic;
    private final Optional<Long> known;
    private final long waitMillis;
    private final Promise<JsonObject> promise = Promise.promise();

    // Owned by the event loop of the gateways.
    private Optional<Session> session = Optional.empty();
    private Optional<RequestId> request = Optional.empty();
    private boolean reading;
    private boolean changed;
    private boolean over;

    /**
     * @param context the context of the gateways
     * @param known the version that the client already has; empty: respond with any version
     */
    VersionedRead(Context context, Topic topic, Optional<Long> known, long waitMillis) {
        this.context = context;
        this.topic = topic.label();
        this.known = known;
        this.waitMillis = waitMillis;
    }

    boolean waits() {
        return waitMillis > 0;
    }

    /** Reads, and waits if requested; returns the document with its version. */
    Future<JsonObject> run(Session opened, RequestId named) {
        session = Optional.of(opened);
        request = Optional.of(named);
        if (!waits()) {
            over = true;
            read();
            return promise.future();
        }
        long timer = context.owner().setTimer(waitMillis, id -> {
            over = true;
            read(); // Answer with the current document, which may have a new version after all.
        });
        read();
        return promise.future().onComplete(done -> context.owner().cancelTimer(timer));
    }

    /** Notes that the session has received an event. May be called on any context. */
    void note() {
        context.runOnContext(now -> {
            changed = true;
            over = true;
            read();
        });
    }

    /** Ends a wait that this member can no longer answer, or whose client has disconnected. */
    void end(OperationFailure why) {
        promise.tryFail(why);
    }

    private void read() {
        if (reading
                || session.isEmpty()
                || request.isEmpty()
                || promise.future().isComplete()) {
            return;
        }
        reading = true;
        changed = false;
        JsonObject args = new JsonObject().put("topics", new JsonArray().add(topic));
        Failures.callCatching(session.get(), request.get(), Op.WATCH_START.label(), args)
                .map(watching -> watching.getJsonObject("state").getJsonObject(topic))
                .onSuccess(document -> {
                    reading = false;
                    decide(document);
                })
                .onFailure(promise::tryFail);
    }

    private void decide(JsonObject document) {
        if ((over && !changed) || known.isEmpty() || !known.get().equals(document.getLong("version"))) {
            promise.tryComplete(document);
        } else if (changed) {
            read();
        }
    }
}
