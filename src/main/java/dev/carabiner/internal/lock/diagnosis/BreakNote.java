package dev.carabiner.internal.lock.diagnosis;

import io.vertx.core.json.JsonObject;

/**
 * Who broke a lease, and why. Only the member that received the request knows this.
 *
 * @param by the caller's subject; empty where authentication is off
 * @param from the caller's gateway and address
 * @param reason may be empty
 */
public record BreakNote(String by, String from, String reason) {
    /** The heap size of this record and its strings, without the characters. */
    private static final int FIXED_BYTES = 160;

    static BreakNote parse(JsonObject json) {
        return new BreakNote(json.getString("by"), json.getString("from"), json.getString("reason"));
    }

    JsonObject toJson() {
        return JsonObject.of("by", by, "from", from, "reason", reason);
    }

    int bytes() {
        return FIXED_BYTES + 2 * (by.length() + from.length() + reason.length());
    }
}
