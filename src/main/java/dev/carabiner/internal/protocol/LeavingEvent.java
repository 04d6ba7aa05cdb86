package dev.carabiner.internal.protocol;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * Sends a client to another member, while its socket stays open for the last responses.
 *
 * @param begun the ids of the {@linkplain Op#isAtMostOnce at-most-once} requests that will still get
 *     a response. The member refuses all others that have none yet, read or not
 */
public record LeavingEvent(List<String> begun) {
    public static final String NAME = "leaving";

    /** A client that understands this event offers this as a further subprotocol. */
    public static final String SUBPROTOCOL = "carabiner.leaving";

    public JsonObject toJson() {
        return JsonObject.of("begun", new JsonArray(begun));
    }

    /** Empty without the list, because nothing may be concluded then. */
    public static Optional<LeavingEvent> parse(JsonObject data) {
        return data.getValue("begun") instanceof JsonArray ids
                ? Optional.of(new LeavingEvent(ids.stream().map(String::valueOf).toList()))
                : Optional.empty();
    }
}
