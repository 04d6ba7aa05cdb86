package dev.carabiner.internal.keyed;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The failures of keyed messages, except for those of the handler. Each failure carries
 * {@code ringVersion}. Between members it travels as a failed reply, with a code that no handler
 * can use. So a successful reply needs no extra header, and the receiver need not look at its
 * headers: decoding them costs time even if there are none.
 */
public final class KeyedRefusals {
    /**
     * The failure code of a message that was not delivered. The text begins with the version of the
     * ring and a colon.
     */
    private static final int REFUSED = -ErrorCode.UNAVAILABLE.status();

    /**
     * The failure code of a forwarded message if it is unknown whether it was delivered. The text
     * has the same form.
     */
    private static final int UNKNOWN = -ErrorCode.TIMEOUT.status();

    private static final Pattern REFUSAL_TEXT = Pattern.compile("(\\d{1,18}):(.*)", Pattern.DOTALL);

    private KeyedRefusals() {}

    /** The failure of a message that was certainly not delivered. */
    public static OperationFailure unavailable(String why, long ringVersion) {
        return failure(ErrorCode.UNAVAILABLE, why, ringVersion);
    }

    /** The failure of a message of which it is unknown whether it was delivered. */
    public static OperationFailure unknown(String why, long ringVersion) {
        return failure(ErrorCode.TIMEOUT, why, ringVersion);
    }

    private static OperationFailure failure(ErrorCode code, String why, long ringVersion) {
        return new OperationFailure(
                code, why + " (ring version " + ringVersion + ")", new JsonObject().put("ringVersion", ringVersion));
    }

    /** The failure of a message that no member takes, because it is too long. */
    static OperationFailure tooLarge(int bytes, long ringVersion) {
        return failure(
                ErrorCode.TOO_LARGE,
                "message: " + bytes + " bytes with key and headers (expected: at most " + MemberLink.MESSAGE_LIMIT
                        + " to another member)",
                ringVersion);
    }

    /** Tells the sender that its message was not delivered, or that this is unknown. */
    public static void tell(ReturnPath sender, OperationFailure refusal) {
        sender.fail(codeOf(refusal), textOf(refusal));
    }

    /** Returns the failure code by which a member tells another one of this refusal. */
    static int codeOf(OperationFailure refusal) {
        return refusal.code() == ErrorCode.TIMEOUT ? UNKNOWN : REFUSED;
    }

    static String textOf(OperationFailure refusal) {
        return refusal.details().getLong("ringVersion") + ":" + refusal.getMessage();
    }

    /** Tells the sender the failure of a message that this member passed on. */
    static void relay(Throwable failure, ReturnPath sender, KeyedRoutes routes) {
        if (failure instanceof OperationFailure refusal) {
            tell(sender, refusal);
        } else if (failure instanceof ReplyException response) {
            sender.fail(response.failureCode(), response.getMessage());
        } else {
            tell(sender, unavailable("the message cannot be forwarded: " + failure.getMessage(), routes.version()));
        }
    }

    /** Whether members use this failure code to tell each other of refusals. */
    static boolean isReserved(int failureCode) {
        return failureCode == REFUSED || failureCode == UNKNOWN;
    }

    private static OperationFailure decodeRefusal(ReplyException response) {
        ErrorCode code = response.failureCode() == REFUSED ? ErrorCode.UNAVAILABLE : ErrorCode.TIMEOUT;
        Matcher text = REFUSAL_TEXT.matcher(String.valueOf(response.getMessage()));
        // If the text does not have our form, the sender still gets it.
        return text.matches()
                ? new OperationFailure(
                        code, text.group(2), new JsonObject().put("ringVersion", Long.parseLong(text.group(1))))
                : failure(code, String.valueOf(response.getMessage()), 0);
    }

    /**
     * Translates the failure of a {@link PendingCall} for the sender. A failure of the handler
     * stays as it is.
     */
    static Throwable of(Throwable failure, KeyedRequest request, String memberId, KeyedRoutes routes) {
        if (!(failure instanceof ReplyException reply)) {
            return failure;
        }
        String to = "address " + request.address() + ", key " + request.key() + ", member " + memberId + ": ";
        return switch (reply.failureType()) {
            case RECIPIENT_FAILURE -> isReserved(reply.failureCode()) ? decodeRefusal(reply) : reply;
            case NO_HANDLERS -> unavailable(to + "it has no consumer for this address", routes.version());
            case TIMEOUT ->
                unknown(
                        to + "no reply within the timeout; the message may or may not have been delivered",
                        routes.version());
            case ERROR -> unavailable(to + reply.getMessage(), routes.version());
        };
    }
}
