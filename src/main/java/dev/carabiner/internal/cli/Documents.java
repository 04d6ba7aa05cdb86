package dev.carabiner.internal.cli;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Locale;
import java.util.stream.Stream;

/** Reads fields of responses for several commands. */
final class Documents {
    private static final double MILLIS = 1_000;

    private Documents() {}

    static Stream<JsonObject> each(JsonObject document, String field) {
        JsonArray array = document.getJsonArray(field, new JsonArray());
        return array.stream().map(JsonObject.class::cast);
    }

    /** Returns the name that a holder or waiter gave itself, or {@code -} if it gave none. */
    static String holder(JsonObject lease) {
        String text = lease.getString("holder", "");
        return text.isEmpty() ? "-" : text;
    }

    /** Whether the holder has released the lease, which only keeps the lock taken. */
    static boolean isKept(JsonObject lease) {
        return lease.getBoolean("kept", false);
    }

    /** Returns the mode in which a lease holds the lock, or {@code kept}. */
    static String mode(JsonObject lock, JsonObject lease) {
        return isKept(lease) ? "kept" : lock.getString("mode", "-");
    }

    static String seconds(JsonObject document, String field) {
        return String.format(Locale.ROOT, "%.1fs", document.getLong(field, 0L) / MILLIS);
    }
}
