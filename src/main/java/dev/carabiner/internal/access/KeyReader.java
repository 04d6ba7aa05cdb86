package dev.carabiner.internal.access;

import dev.carabiner.internal.base.text.PemBlock;
import dev.carabiner.internal.vertx.SigningKeys;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.auth.PubSecKeyOptions;
import io.vertx.ext.auth.jwt.JWTAuthOptions;
import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads one key, and binds it to the allowed algorithms of its own type, so that a public key can
 * never serve as an HMAC secret. Its methods throw {@link IllegalArgumentException} for a key that
 * cannot be used; no message shows a key.
 */
record KeyReader(Vertx vertx, List<String> allowed) {
    private static final int LEAST_SECRET_BYTES = 32;

    /** RFC 7518, section 3.3. */
    private static final int STRONG_RSA_BITS = 2048;

    /**
     * @param keys the key, once for each algorithm
     * @param weakness what speaks against it
     */
    record Read(List<IssuerKey> keys, Optional<String> weakness) {}

    /** Reads a JWK. Issuers also list keys for encryption and other algorithms; those give nothing. */
    Read jwk(JsonObject written) {
        // Serializers write null for what a key does not have.
        JsonObject listed = written.copy();
        listed.getMap().values().removeIf(Objects::isNull);
        String type = String.valueOf(listed.getValue("kty"));
        List<String> algorithms = algorithmsOf(type).stream()
                .filter(algorithm -> listed.getValue("alg") == null || algorithm.equals(listed.getValue("alg")))
                .toList();
        if (algorithms.isEmpty() || !isForSignatures(listed)) {
            return new Read(List.of(), Optional.empty());
        }
        if (!type.equals("oct") && listed.containsKey("d")) {
            throw new IllegalArgumentException(
                    "a private key (expected: the public key; anyone who has the private key can issue tokens)");
        }
        JsonObject key = type.equals("RSA") ? withoutCertificate(listed) : listed;
        Optional<String> weakness = switch (type) {
            case "RSA" -> weakness(new BigInteger(1, bytes(key, "n"))).or(() -> expiry(listed));
            case "oct" -> weakness(bytes(key, "k").length, algorithms);
            default -> Optional.empty();
        };
        Optional<String> id = key.getValue("kid") instanceof String kid ? Optional.of(kid) : Optional.empty();
        Function<String, JWTAuthOptions> binding = algorithm -> {
            JsonObject bound = key.copy().put("alg", algorithm);
            SigningKeys.requireUsable(bound);
            return new JWTAuthOptions().addJwk(bound);
        };
        return new Read(bind(id, algorithms, binding), weakness);
    }

    /** RFC 7517, sections 4.2 and 4.3. Some issuers publish the operation of their private key. */
    private static boolean isForSignatures(JsonObject key) {
        return "sig".equals(key.getValue("use", "sig"))
                && (!(key.getValue("key_ops") instanceof JsonArray operations)
                        || operations.isEmpty()
                        || operations.contains("verify")
                        || operations.contains("sign"));
    }

    Read pem(PemBlock block) {
        PublicKey key = switch (block.type()) {
            case "PUBLIC KEY" -> publicKey(block.body());
            case "CERTIFICATE" -> certificate(block.body()).getPublicKey();
            default -> throw new IllegalArgumentException(block.type() + " (expected: PUBLIC KEY or CERTIFICATE)");
        };
        List<String> algorithms = algorithmsOf(key.getAlgorithm());
        if (algorithms.isEmpty()) {
            throw new IllegalArgumentException(
                    "a key of type " + key.getAlgorithm() + " (expected: one for " + String.join(", ", allowed) + ")");
        }
        Buffer pem = Buffer.buffer(PemBlock.text("PUBLIC KEY", key.getEncoded()));
        Function<String, JWTAuthOptions> binding = algorithm -> {
            PubSecKeyOptions bound =
                    new PubSecKeyOptions().setAlgorithm(algorithm).setBuffer(pem);
            SigningKeys.requireUsable(bound);
            return new JWTAuthOptions().addPubSecKey(bound);
        };
        return new Read(
                bind(Optional.empty(), algorithms, binding),
                key instanceof RSAPublicKey rsa ? weakness(rsa.getModulus()) : Optional.empty());
    }

    /** @param type as a JWK or the JDK names it */
    private List<String> algorithmsOf(String type) {
        String fitting = switch (type) {
            case "RSA" -> "[RP]S.*";
            case "EC" -> "ES.*";
            case "OKP", "EdDSA" -> "EdDSA";
            case "oct" -> "HS.*";
            default -> "";
        };
        return allowed.stream().filter(algorithm -> algorithm.matches(fitting)).toList();
    }

    private List<IssuerKey> bind(
            Optional<String> id, List<String> algorithms, Function<String, JWTAuthOptions> binding) {
        try {
            return algorithms.stream()
                    .map(algorithm -> IssuerKey.of(vertx, id, algorithm, binding.apply(algorithm)))
                    .toList();
        } catch (RuntimeException unusable) {
            throw new IllegalArgumentException(
                    "not a valid key (expected: one for " + algorithms.get(0) + ")", unusable);
        }
    }

    /**
     * Takes the key from the certificate in {@code x5c}, if there is one. The library would refuse a
     * certificate that is not valid yet, as a new one is where the issuer's clock is ahead.
     */
    private static JsonObject withoutCertificate(JsonObject key) {
        JsonObject bare = key.copy();
        bare.remove("x5c");
        if (!(key.getValue("x5c") instanceof JsonArray chain) || chain.isEmpty()) {
            return bare;
        }
        X509Certificate certificate = certificate(String.valueOf(chain.getValue(0)));
        if (!(certificate.getPublicKey() instanceof RSAPublicKey rsa)) {
            throw new IllegalArgumentException("x5c for another type of key (expected: RSA)");
        }
        Base64.Encoder encoder = Base64.getUrlEncoder().withoutPadding();
        return bare.put("n", encoder.encodeToString(rsa.getModulus().toByteArray()))
                .put("e", encoder.encodeToString(rsa.getPublicExponent().toByteArray()));
    }

    /** Issuers go on signing with such a key, and it is trusted for where it came from. */
    private static Optional<String> expiry(JsonObject key) {
        if (!(key.getValue("x5c") instanceof JsonArray chain) || chain.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(certificate(String.valueOf(chain.getValue(0)))
                        .getNotAfter()
                        .toInstant())
                .filter(Instant.now()::isAfter)
                .map(end -> "x5c expired at " + end + " (expected: a certificate that is valid now)");
    }

    private static X509Certificate certificate(String base64) {
        try {
            return (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(
                            new ByteArrayInputStream(Base64.getMimeDecoder().decode(base64)));
        } catch (CertificateException | IllegalArgumentException garbled) {
            throw new IllegalArgumentException("an unreadable certificate (expected: X.509 in base64)", garbled);
        }
    }

    private static PublicKey publicKey(String base64) {
        return Stream.of("RSA", "EC", "EdDSA")
                .flatMap(type -> publicKey(type, base64).stream())
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("an unreadable key (expected: RSA, EC or EdDSA)"));
    }

    private static Optional<PublicKey> publicKey(String type, String base64) {
        try {
            return Optional.of(KeyFactory.getInstance(type)
                    .generatePublic(
                            new X509EncodedKeySpec(Base64.getMimeDecoder().decode(base64))));
        } catch (GeneralSecurityException | IllegalArgumentException another) {
            return Optional.empty(); // The key is of another type.
        }
    }

    private static byte[] bytes(JsonObject key, String field) {
        try {
            return Base64.getUrlDecoder().decode(key.getValue(field) instanceof String text ? text : "?");
        } catch (IllegalArgumentException unreadable) {
            throw new IllegalArgumentException(field + " is missing or unreadable (expected: base64url)", unreadable);
        }
    }

    private static Optional<String> weakness(BigInteger modulus) {
        return modulus.bitLength() < STRONG_RSA_BITS
                ? Optional.of("RSA with " + modulus.bitLength() + " bits (expected: at least " + STRONG_RSA_BITS + ")")
                : Optional.empty();
    }

    /** RFC 7518, section 3.2: a secret is at least as long as the hash. */
    private static Optional<String> weakness(int secretBytes, List<String> algorithms) {
        String secret = "a secret of " + secretBytes + " bytes (expected: at least ";
        if (secretBytes < LEAST_SECRET_BYTES) {
            throw new IllegalArgumentException(secret + LEAST_SECRET_BYTES + ")");
        }
        String longest = algorithms.stream().max(String::compareTo).orElseThrow();
        int strongBytes = Integer.parseInt(longest.substring("HS".length())) / Byte.SIZE;
        return secretBytes < strongBytes
                ? Optional.of(secret + strongBytes + " for " + longest + ")")
                : Optional.empty();
    }
}
