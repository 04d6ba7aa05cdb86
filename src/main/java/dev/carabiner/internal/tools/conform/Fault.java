package dev.carabiner.internal.tools.conform;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.Locale;

/**
 * One way in which the scripted member behaves badly.
 *
 * @param on the operation that it befalls, {@code connect} for a handshake, or {@code granted} for
 *     a time after the first grant
 * @param times how many requests it befalls; later ones get the next fault for the same operation
 * @param millis how long the response is late, how long after the grant it happens, or how long
 *     the member is away
 * @param code the close code
 * @param error the error that is answered
 * @param details those of the error
 */
record Fault(String on, int times, Kind kind, long millis, int code, String error, JsonObject details) {
    /** What the member does. */
    enum Kind {
        /** Nothing unusual. */
        SERVE,
        /** Carries the request out, and answers it late. */
        DELAY,
        /** Carries the request out, and never answers it. */
        LOSE,
        /** Does not even carry the request out. */
        IGNORE,
        /** Responds with an error, and has done nothing. */
        REFUSE,
        /** Responds with an error, but has carried the request out. */
        DENY,
        /** Carries the request out, and closes the socket with a code instead of a response. */
        CLOSE,
        /** The same, but the connection breaks without a close frame. */
        BREAK,
        /** Carries the request out; from then on neither reads nor writes. */
        HANG,
        /** Does not carry the request out, closes the socket, and refuses handshakes for a while. */
        LEAVE,
        /** Tells twice that another lease of the lock was lost. */
        TELL_OTHER,
        /** Tells twice that an earlier grant under the same lease id was lost. */
        TELL_OLDER,
        /** Ends the lease as an operator would, and tells so twice. */
        TAKE
    }

    /** The error that the member answers. */
    OperationFailure failure() {
        ErrorCode code = Arrays.stream(ErrorCode.values())
                .filter(one -> one.label().equals(error))
                .findFirst()
                .orElse(ErrorCode.INTERNAL);
        return new OperationFailure(code, "as the scenario says", details);
    }

    static Fault parse(JsonObject json) {
        return new Fault(
                json.getString("on"),
                json.getInteger("times", Integer.MAX_VALUE),
                Kind.valueOf(json.getString("do").toUpperCase(Locale.ROOT).replace(' ', '_')),
                json.getLong("millis", 0L),
                json.getInteger("code", 0),
                json.getString("error", "unavailable"),
                json.getJsonObject("details", new JsonObject()));
    }
}
