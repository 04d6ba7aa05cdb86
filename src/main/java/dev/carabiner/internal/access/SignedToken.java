package dev.carabiner.internal.access;

import dev.carabiner.internal.base.text.OwnJson;
import dev.carabiner.internal.protocol.BadRequests;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** A JSON Web Token whose header is acceptable. Its signature has not been checked yet. Pure. */
final class SignedToken {
    /**
     * The longest token, in characters: the upper bound of {@code limits.headers}. That setting and
     * {@code limits.frame} usually refuse a long token first.
     */
    static final int MAX_LENGTH = 1 << 20;

    private final String text;
    private final String payload;
    private final String algorithm;
    private final Optional<String> keyId;

    private SignedToken(String text, String payload, String algorithm, Optional<String> keyId) {
        this.text = text;
        this.payload = payload;
        this.algorithm = algorithm;
        this.keyId = keyId;
    }

    /**
     * Refuses a token whose header names an algorithm that is not allowed, before any cryptography
     * runs. The configuration chooses the algorithm, never the key or the token.
     *
     * @throws dev.carabiner.OperationFailure {@code unauthenticated}
     */
    static SignedToken parse(String text, List<String> algorithms) {
        String[] parts = text.split("\\.", 4);
        if (text.length() > MAX_LENGTH
                || parts.length != 3
                || Arrays.stream(parts).anyMatch(String::isEmpty)) {
            throw Authenticator.refused(
                    "not a signed JSON Web Token", "three parts, at most " + MAX_LENGTH + " characters");
        }
        JsonObject head = decoded(parts[0], "an unreadable header");
        if (!(head.getValue("alg") instanceof String algorithm) || !algorithms.contains(algorithm)) {
            throw Authenticator.refused(
                    "a JSON Web Token signed with another algorithm", "alg " + String.join(", ", algorithms));
        }
        if (head.containsKey("crit")) {
            // RFC 7515: a recipient that does not understand a critical extension must refuse the
            // token. Carabiner understands none.
            throw Authenticator.refused("a JSON Web Token with critical extensions", "none");
        }
        TokenType.requireAccess(head.getValue("typ"));
        Object keyId = head.getValue("kid");
        if (keyId != null && !(keyId instanceof String)) {
            throw Authenticator.refused(
                    "a token with kid " + BadRequests.printable(keyId.toString()), "a string as kid");
        }
        return new SignedToken(text, parts[1], algorithm, Optional.ofNullable((String) keyId));
    }

    private static JsonObject decoded(String part, String otherwise) {
        try {
            return OwnJson.object(new String(Base64.getUrlDecoder().decode(part), StandardCharsets.UTF_8));
        } catch (RuntimeException unreadable) {
            throw Authenticator.refused("a JSON Web Token with " + otherwise, "a JSON object");
        }
    }

    /** The credential itself. */
    String text() {
        return text;
    }

    String algorithm() {
        return algorithm;
    }

    Optional<String> keyId() {
        return keyId;
    }

    /**
     * Decodes the claims.
     *
     * @throws dev.carabiner.OperationFailure {@code unauthenticated}
     */
    JsonObject claims() {
        return decoded(payload, "unreadable claims");
    }
}
