package dev.carabiner.internal.gateway.ws;

import dev.carabiner.internal.protocol.WelcomeDocument;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Tells a client when the members of its {@code welcome} have changed. A socket can outlast all of
 * them, and its client would then have nowhere to go. Owned by the event loop of the socket.
 */
final class MemberUpdates {
    private final Duration interval;
    private final Supplier<Optional<Future<JsonObject>>> welcome;
    private final BiConsumer<String, JsonObject> events;
    private Optional<JsonArray> known = Optional.empty();
    private long checkedNanos;

    /** @param welcome returns what a new client would get now */
    MemberUpdates(
            Duration interval, Supplier<Optional<Future<JsonObject>>> welcome, BiConsumer<String, JsonObject> events) {
        this.interval = interval;
        this.welcome = welcome;
        this.events = events;
    }

    void startFrom(JsonObject sentWelcome, long nowNanos) {
        known = Optional.ofNullable(sentWelcome.getJsonArray(WelcomeDocument.MEMBERS));
        checkedNanos = nowNanos;
    }

    void tick(long nowNanos) {
        if (known.isPresent() && nowNanos - checkedNanos >= interval.toNanos()) {
            checkedNanos = nowNanos;
            welcome.get().ifPresent(current -> current.onSuccess(this::sendIfChanged));
        }
    }

    private void sendIfChanged(JsonObject current) {
        JsonArray members = current.getJsonArray(WelcomeDocument.MEMBERS);
        // A member that is cut off may see no others, just when its clients need them.
        if (!members.isEmpty() && !known.equals(Optional.of(members))) {
            known = Optional.of(members);
            events.accept(WelcomeDocument.MEMBERS, JsonObject.of(WelcomeDocument.MEMBERS, members));
        }
    }
}
