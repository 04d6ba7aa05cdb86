package dev.carabiner.internal.protocol;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of {@code entity.request}.
 *
 * @param message any JSON value but null. Only the host knows its type
 * @param maxWait how long the member waits for a host, and for the reply
 */
public record EntityArgs(String entity, String key, Object message, Duration maxWait) {
    public static final Duration DEFAULT_WAIT = Duration.ofSeconds(30);

    /** The field in the details of a failure that says whether the message arrived, if that is known. */
    public static final String DELIVERED = "delivered";

    /** The field in the details of {@code unavailable} that says that a host could not load the entity. */
    private static final String LOAD_FAILED = "loadFailed";

    private static final Duration WAIT_LIMIT = Duration.ofMinutes(10);
    private static final int KEY_LIMIT = 1_024;
    private static final int NAME_LIMIT = 450;

    /**
     * Parses the arguments strictly, except for the message.
     *
     * @throws OperationFailure {@code bad_request}
     */
    public static EntityArgs parse(JsonObject json) {
        Arguments args = Arguments.of(json, "entity", "key", "message", "wait");
        String entity = name(args);
        if (entity.contains("/")) {
            throw BadRequests.of("entity", entity, "a name without a slash");
        }
        String key = args.text("key", KEY_LIMIT).orElseThrow(() -> BadRequests.missing("key", "the key of an entity"));
        if (!args.has("message")) {
            throw BadRequests.missing("message", "a JSON value");
        }
        Duration maxWait = args.millis("wait", Duration.ofMillis(1), WAIT_LIMIT).orElse(DEFAULT_WAIT);
        return new EntityArgs(entity, key, json.getValue("message"), maxWait);
    }

    /** Parses the arguments of {@code entity.hosts}, and returns the name. */
    public static String parseName(JsonObject json) {
        return name(Arguments.of(json, "entity"));
    }

    private static String name(Arguments args) {
        return args.text("entity", NAME_LIMIT)
                .filter(name -> !name.isEmpty())
                .orElseThrow(() -> BadRequests.missing("entity", "the name of entities"));
    }

    /** Returns a key of a Java caller. Throws {@link IllegalArgumentException} if no entity can have it. */
    public static String requireKey(@Nullable String key) {
        if (key == null || key.length() > KEY_LIMIT) {
            throw new IllegalArgumentException("key: " + (key == null ? "null" : key.length() + " characters")
                    + " (expected: a text of at most " + KEY_LIMIT + " characters)");
        }
        // Another member would read such a key as another one.
        if (!isUnicode(key)) {
            throw new IllegalArgumentException("key: an unpaired surrogate (expected: valid Unicode)");
        }
        return key;
    }

    /** Returns a timeout of a Java caller in milliseconds. Throws if that is not at least 1. */
    public static long requireMillis(Duration timeout) {
        if (timeout.compareTo(Duration.ofMillis(1)) < 0) {
            throw new IllegalArgumentException("timeout: " + timeout + " (expected: at least 1 ms)");
        }
        return TimeUnit.MILLISECONDS.convert(timeout);
    }

    /** Whether the text has no unpaired surrogate, and so has a form in UTF-8. */
    public static boolean isUnicode(String text) {
        for (int at = 0; at < text.length(); at++) {
            if (Character.isSurrogate(text.charAt(at))) {
                return StandardCharsets.UTF_8.newEncoder().canEncode(text);
            }
        }
        return true;
    }

    /** The failure of a message that certainly has not arrived. Only this one permits a retry. */
    public static OperationFailure notDelivered(String why) {
        return new OperationFailure(ErrorCode.UNAVAILABLE, why, JsonObject.of(DELIVERED, false));
    }

    /** Not delivered either, but through no fault of the member, so that a client need not leave it. */
    public static OperationFailure loadFailed(String why) {
        return new OperationFailure(ErrorCode.UNAVAILABLE, why, JsonObject.of(DELIVERED, false, LOAD_FAILED, true));
    }

    /** The failure of a message that may have arrived. It is not 408 or 503, which HTTP libraries repeat. */
    public static OperationFailure outcomeUnknown(String why) {
        return new OperationFailure(ErrorCode.INTERNAL, "the message may or may not have been handled: " + why);
    }
}
