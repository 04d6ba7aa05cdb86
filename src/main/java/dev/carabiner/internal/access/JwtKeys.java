package dev.carabiner.internal.access;

import dev.carabiner.internal.base.text.OwnJson;
import dev.carabiner.internal.base.text.PemBlock;
import dev.carabiner.internal.protocol.BadRequests;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The keys of an issuer: public keys as PEM, one after another, or a JWKS document. A key that
 * cannot be used is left out, and the others work (RFC 7517, section 5). Does not change once it is
 * parsed.
 */
final class JwtKeys {
    private static final int WARNING_LIMIT = 20;

    private final List<IssuerKey> keys = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    private JwtKeys() {}

    /**
     * Parses the text of a key file. Only a JWKS with an empty list gives no keys: that is how the
     * last key is revoked.
     *
     * @throws IllegalArgumentException if no key can be used, with the reasons; never shows a key
     */
    static JwtKeys parse(Vertx vertx, String text, List<String> algorithms) {
        JwtKeys parsed = new JwtKeys();
        KeyReader reader = new KeyReader(vertx, algorithms);
        if (text.stripLeading().startsWith("{")) {
            JsonArray listed = listed(text);
            if (listed.isEmpty()) {
                parsed.warn("no keys, so every token is refused");
                return parsed;
            }
            parsed.addJwks(listed, reader);
        } else if (algorithms.stream().anyMatch(algorithm -> algorithm.startsWith("HS"))) {
            throw new IllegalArgumentException("PEM with the algorithms " + String.join(", ", algorithms)
                    + " (expected: a JWKS document for secrets of HS256, HS384 and HS512)");
        } else {
            parsed.addPem(text, reader);
        }
        if (parsed.keys.isEmpty()) {
            parsed.warnings.add(
                    0,
                    "no key for any of " + String.join(", ", algorithms)
                            + " (expected: at least one public key as PEM, or a JWKS document)");
            throw new IllegalArgumentException(String.join("; ", parsed.warnings));
        }
        return parsed;
    }

    private static JsonArray listed(String text) {
        String refusal = "not a JWKS document (expected: {\"keys\": [...]})";
        JsonObject document;
        try {
            document = OwnJson.object(text);
        } catch (RuntimeException malformed) {
            // Without the cause: the parser quotes the file, which may hold secrets.
            throw new IllegalArgumentException(refusal);
        }
        if (document.getValue("keys") instanceof JsonArray listed) {
            return listed;
        }
        throw new IllegalArgumentException(
                document.containsKey("jwks_uri")
                        ? "a discovery document (expected: the JWKS document that its jwks_uri names)"
                        : refusal);
    }

    private void addJwks(JsonArray listed, KeyReader reader) {
        for (int i = 0; i < listed.size(); i++) {
            if (listed.getValue(i) instanceof JsonObject key) {
                String id =
                        key.getValue("kid") instanceof String kid ? " (kid " + BadRequests.printable(kid) + ")" : "";
                add("keys[" + i + "]" + id, () -> reader.jwk(key));
            } else {
                warn("keys[" + i + "] is ignored: not an object (expected: a JWK)");
            }
        }
    }

    private void addPem(String text, KeyReader reader) {
        int number = 0;
        for (PemBlock block : PemBlock.all(text)) {
            number++;
            add("key " + number, () -> reader.pem(block));
        }
    }

    private void add(String name, Supplier<KeyReader.Read> reading) {
        try {
            KeyReader.Read read = reading.get();
            keys.addAll(read.keys());
            read.weakness().ifPresent(weakness -> warn(name + " is weak, but stays in use: " + weakness));
        } catch (IllegalArgumentException unusable) {
            warn(name + " is ignored: " + unusable.getMessage());
        }
    }

    private void warn(String warning) {
        if (warnings.size() < WARNING_LIMIT) {
            warnings.add(warning);
        }
    }

    /** Names the keys that are weak or ignored, at most 20, for people. */
    List<String> warnings() {
        return List.copyOf(warnings);
    }

    boolean isEmpty() {
        return keys.isEmpty();
    }

    /** Returns the keys that may have signed the token, according to its header. */
    List<IssuerKey> candidates(SignedToken token) {
        return keys.stream().filter(key -> key.fits(token)).toList();
    }

    /**
     * Checks the signature of a token.
     *
     * @return false if the library could not read the claims, so that the token must be refused
     * @throws dev.carabiner.OperationFailure {@code unauthenticated} if no key has signed it
     */
    boolean verify(SignedToken token) {
        List<IssuerKey> candidates = candidates(token);
        if (candidates.isEmpty()) {
            String id = token.keyId()
                    .map(kid -> "kid " + BadRequests.printable(kid) + " and ")
                    .orElse("");
            throw Authenticator.refused(
                    "a token of an unknown key, with " + id + "alg " + token.algorithm(), "a key in auth.jwt.keys");
        }
        try {
            if (candidates.stream().anyMatch(key -> key.hasSigned(token))) {
                return true;
            }
        } catch (RuntimeException wrongType) {
            // Once a signature is valid, the library casts claims such as exp without a check.
            return false;
        }
        throw Authenticator.refused("a token with an invalid signature", "one by a key in auth.jwt.keys");
    }
}
