package dev.carabiner.internal.operations;

import dev.carabiner.internal.access.Caller;
import io.vertx.core.json.JsonObject;
import java.util.function.BiConsumer;

/** The operations that a member offers, the same behind every gateway. */
public interface Operations {
    /**
     * Opens a session for one caller: a socket, one HTTP request, or the event bus as a whole.
     *
     * @param caller the caller; requests beyond its scopes are refused with {@code forbidden}
     * @param events receives each event for the caller: its name (such as {@code lock.lost}) and
     *     its data. Called on any context.
     */
    Session open(Caller caller, BiConsumer<String, JsonObject> events);
}
