package dev.carabiner.internal.access;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.protocol.BadRequests;
import dev.carabiner.internal.settings.AuthOptions.Jwt;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the claims of a JSON Web Token; the library checks only the signature. Pure. A refusal
 * names the claim and the token's own value, but not the value of a setting: an issuer with many
 * tenants signs tokens for other tenants too.
 */
final class JwtClaims {
    private static final long LAST_SECOND =
            Instant.parse("9999-12-31T23:59:59Z").getEpochSecond();

    private final Jwt wanted;
    private final List<String> scopesClaims;
    private final Map<String, Scopes> subjects;

    /** @throws IllegalArgumentException if {@code auth.jwt.subjects} has an unfit subject or scope */
    JwtClaims(Jwt wanted) {
        this.wanted = wanted;
        this.scopesClaims = List.of(wanted.scopesClaim().split(",", -1));
        this.subjects = wanted.subjects().entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(
                        Map.Entry::getKey, entry -> configured(entry.getKey(), entry.getValue())));
    }

    private static Scopes configured(String subject, List<String> scopes) {
        try {
            var _ = Subject.requireOutside(subject);
            return new Scopes(
                    scopes.stream().map(Scope::requireLiteral).map(Scope::parse).toList());
        } catch (IllegalArgumentException unfit) {
            throw new IllegalArgumentException(
                    "auth.jwt.subjects: " + BadRequests.printable(subject) + ": " + unfit.getMessage(), unfit);
        }
    }

    /**
     * Returns the caller for the claims of a token whose signature is valid.
     *
     * @throws OperationFailure {@code unauthenticated}
     */
    Caller caller(JsonObject claims, Instant now, String from) {
        TokenType.requireAccess(claims.getValue("typ"));
        if (!wanted.issuer().equals(claims.getValue("iss"))) {
            throw refused("a token from another issuer", claims, "iss", "the value of auth.jwt.issuer");
        }
        if (texts(claims.getValue("aud")).noneMatch(wanted.audience()::equals)) {
            throw refused("a token for another audience", claims, "aud", "the value of auth.jwt.audience");
        }
        Instant expires = second(claims, "exp")
                .orElseThrow(() -> Authenticator.refused("a token without an expiry time", "exp"))
                .plus(wanted.leeway());
        if (!now.isBefore(expires)) {
            throw refused("a token that has expired", claims, "exp", "a time after " + now.getEpochSecond());
        }
        requirePast(claims, "nbf", now, "a token that is not valid yet");
        requirePast(claims, "iat", now, "a token issued in the future");
        String subject = subject(claims);
        return new Caller(subject, scopes(claims, subject), Optional.of(expires), "", from);
    }

    private void requirePast(JsonObject claims, String claim, Instant now, String otherwise) {
        if (second(claims, claim).filter(now.plus(wanted.leeway())::isBefore).isPresent()) {
            throw refused(otherwise, claims, claim, "a time up to " + now.getEpochSecond());
        }
    }

    private static String subject(JsonObject claims) {
        if (!(claims.getValue("sub") instanceof String subject)) {
            throw refused("a token without a subject", claims, "sub", "a string");
        }
        try {
            return Subject.requireOutside(subject);
        } catch (IllegalArgumentException unfit) {
            throw Authenticator.refused("a token whose sub cannot be used", String.valueOf(unfit.getMessage()));
        }
    }

    private Scopes scopes(JsonObject claims, String subject) {
        List<String> names = claims.containsKey(wanted.scopesClaim()) ? List.of(wanted.scopesClaim()) : scopesClaims;
        Scopes own = new Scopes(names.stream()
                .flatMap(name -> scopesIn(claims, name).stream())
                .distinct()
                .toList());
        return own.all().isEmpty() ? subjects.getOrDefault(subject, own) : own;
    }

    /**
     * Keeps only the words that are Carabiner scopes: a token may carry scopes for other services.
     */
    private static List<Scope> scopesIn(JsonObject claims, String name) {
        Object said = find(claims, name);
        Stream<String> words = said instanceof String text ? Arrays.stream(text.split(" ", -1)) : texts(said);
        try {
            return words.map(Scope::read).flatMap(Optional::stream).toList();
        } catch (IllegalArgumentException unfit) {
            throw Authenticator.refused("a token whose " + name + " cannot be used", Scope.EXPECTED);
        }
    }

    /** Follows a path. Names may contain dots themselves, and at each level the longest name wins. */
    private static @Nullable Object find(JsonObject claims, String path) {
        if (claims.containsKey(path)) {
            return claims.getValue(path);
        }
        for (int dot = path.lastIndexOf('.'); dot > 0; dot = path.lastIndexOf('.', dot - 1)) {
            if (claims.getValue(path.substring(0, dot)) instanceof JsonObject inner) {
                return find(inner, path.substring(dot + 1));
            }
        }
        return null;
    }

    private static Stream<String> texts(@Nullable Object value) {
        Stream<?> elements = value instanceof JsonArray list ? list.stream() : Stream.ofNullable(value);
        return elements.filter(String.class::isInstance).map(String.class::cast);
    }

    private static Optional<Instant> second(JsonObject claims, String claim) {
        if (!claims.containsKey(claim)) {
            return Optional.empty();
        }
        if (!(claims.getValue(claim) instanceof Number number)) {
            throw refused("a token with a time that is not a number", claims, claim, "seconds since 1970");
        }
        // The cast turns NaN into 0 and clamps values outside the range of a long.
        return Optional.of(Instant.ofEpochSecond(Math.max(0, Math.min(LAST_SECOND, (long) number.doubleValue()))));
    }

    private static OperationFailure refused(String what, JsonObject claims, String claim, String expected) {
        String value = BadRequests.printable(String.valueOf(claims.getValue(claim)));
        String said = claims.containsKey(claim) ? claim + " " + value : "no " + claim;
        return Authenticator.refused(what + ", with " + said, expected);
    }
}
