package dev.carabiner.client;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.base.text.OwnJson;
import dev.carabiner.internal.protocol.BadRequests;
import io.netty.handler.codec.http.websocketx.WebSocketHandshakeException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.UpgradeRejectedException;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import javax.net.ssl.SSLException;

/**
 * How a connection ended, or why it never opened.
 *
 * @param code a WebSocket close code; {@value #NO_CODE} if the connection ended without a
 *     close frame
 * @param text the reason, as text for people
 */
record CloseReason(int code, String text) {
    static final int NO_CODE = 1006;

    private static final int GOING_AWAY = 1001;
    private static final int TOO_BIG = 1009;
    /** By convention, 4401 and 4403 are the close codes for HTTP's 401 and 403. */
    private static final int UNAUTHENTICATED = 4401;

    private static final int FORBIDDEN = 4403;

    /** More characters than any reason of a member, or of TLS, has. */
    private static final int TEXT_LIMIT = 1_000;

    static final CloseReason LEAVING = new CloseReason(GOING_AWAY, "the member is leaving");
    static final CloseReason NO_CREDENTIAL = new CloseReason(UNAUTHENTICATED, "the member requires a credential");

    /** Keeps a foreign text fit for a log. */
    static String printable(String text) {
        return BadRequests.printable(text, TEXT_LIMIT);
    }

    /** A connection that broke, or was cut. */
    static CloseReason broken(String text) {
        return new CloseReason(NO_CODE, text);
    }

    /** A handshake that failed. */
    static CloseReason of(Throwable cause) {
        if (cause instanceof UpgradeRejectedException rejected) {
            String text = "handshake refused with " + rejected.getStatus() + reason(rejected.getBody());
            return switch (rejected.getStatus()) {
                case 401 -> new CloseReason(UNAUTHENTICATED, text);
                case 403 -> new CloseReason(FORBIDDEN, text);
                default -> broken(text);
            };
        }
        String outcome = printable(String.valueOf(cause.getMessage()));
        // If a certificate was not accepted, only the innermost cause says what was wrong with it.
        return broken(cause instanceof SSLException ? outcome + ": " + printable(innermost(cause, 10)) : outcome);
    }

    /**
     * The same, over TLS. In TLS 1.3, a member refuses a client certificate after the client has
     * finished its part. Vert.x does not pass that alert on, and reports only the closed connection.
     */
    static CloseReason ofTls(Throwable cause) {
        CloseReason plain = of(cause);
        return cause instanceof WebSocketHandshakeException && plain.text.contains("closed")
                ? broken(
                        plain.text
                                + "; a member does that if the client certificate is missing, has expired, or is from another CA")
                : plain;
    }

    private static String innermost(Throwable thrown, int depth) {
        Throwable cause = thrown.getCause();
        return cause == null || depth == 0 ? String.valueOf(thrown.getMessage()) : innermost(cause, depth - 1);
    }

    private static String reason(Buffer body) {
        try {
            JsonObject error = OwnJson.object(body).getJsonObject("error", new JsonObject());
            return ": " + printable(error.getString("message", "no reason given"));
        } catch (RuntimeException notOurs) {
            return ""; // The body may be a proxy's error page.
        }
    }

    /** Whether the member is leaving, so that the client should use another one. */
    boolean isGoingAway() {
        return code == GOING_AWAY;
    }

    /** Whether a request was longer than the member takes. */
    boolean isTooBig() {
        return code == TOO_BIG;
    }

    /** The failure, if the member refused the credential. */
    Optional<OperationFailure> refusal(Address address) {
        return switch (code) {
            case UNAUTHENTICATED -> Optional.of(refused(ErrorCode.UNAUTHENTICATED, address));
            case FORBIDDEN -> Optional.of(refused(ErrorCode.FORBIDDEN, address));
            default -> Optional.empty();
        };
    }

    private OperationFailure refused(ErrorCode error, Address address) {
        return new OperationFailure(error, address + ": " + this);
    }

    @Override
    public String toString() {
        return code == NO_CODE ? text : "closed with " + code + (text.isEmpty() ? "" : ", " + text);
    }
}
