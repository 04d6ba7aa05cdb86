package dev.carabiner.internal.settings;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * How callers of a gateway are authenticated.
 *
 * @param tokens the file of hashed access tokens; present only with {@link Mode#TOKENS}, and
 *     always then
 * @param jwt the requirements for a JSON Web Token; present only with {@link Mode#JWT}, and
 *     always then
 */
public record AuthOptions(Mode mode, Optional<Path> tokens, Optional<Jwt> jwt) {
    /** No authentication: every caller may do everything. */
    public static final AuthOptions OPEN = new AuthOptions(Mode.NONE, Optional.empty(), Optional.empty());

    /** How callers prove who they are. */
    public enum Mode {
        /** No authentication: every caller who reaches a gateway may do everything. */
        NONE,
        /** By an access token, whose hash is in a file. */
        TOKENS,
        /** By a JSON Web Token that an issuer has signed. */
        JWT;

        private final String label = name().toLowerCase(Locale.ROOT);
    }

    /**
     * The requirements for a JSON Web Token.
     *
     * @param keys a file: public keys as PEM, or a JWKS document; the empty path if the keys come
     *     from {@code keysAddress}
     * @param issuer the required value of {@code iss}
     * @param audience the value that {@code aud} must equal or contain
     * @param algorithms the accepted signature algorithms; never {@code none}
     * @param leeway the tolerance for clock skew when the token's times are checked; whole seconds,
     *     0 to 5 min
     * @param scopesClaim the claims that hold the scopes, as words in one text or as a list: names,
     *     or paths such as {@code realm_access.roles}, separated by commas
     * @param keysAddress the {@code https} address of a JWKS document, if the keys are not in a file
     * @param keysCa a PEM file of the CAs to trust for that address; empty: those of the JVM
     * @param keysToken a file with the bearer token to send to that address
     * @param subjects the scopes of subjects whose tokens carry none
     */
    public record Jwt(
            Path keys,
            String issuer,
            String audience,
            List<String> algorithms,
            Duration leeway,
            String scopesClaim,
            Optional<URI> keysAddress,
            Optional<Path> keysCa,
            Optional<Path> keysToken,
            Map<String, List<String>> subjects) {
        public Jwt {
            algorithms = List.copyOf(algorithms);
            subjects = subjects.entrySet().stream()
                    .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, entry -> List.copyOf(entry.getValue())));
        }
    }

    /** Whether every caller may do everything. */
    public boolean isOpen() {
        return mode == Mode.NONE;
    }

    static AuthOptions of(Settings settings) {
        String label = settings.oneOf(
                OptionKey.AUTH_MODE,
                Arrays.stream(Mode.values()).map(mode -> mode.label).toList());
        Mode mode = Mode.valueOf(label.toUpperCase(Locale.ROOT));
        // A user who names a file of tokens expects the member to check them.
        refuseUnless(mode == Mode.TOKENS, settings, "tokens", OptionKey.AUTH_TOKENS);
        refuseUnless(
                mode == Mode.JWT,
                settings,
                "jwt",
                OptionKey.AUTH_JWT_KEYS,
                OptionKey.AUTH_JWT_KEYS_CA,
                OptionKey.AUTH_JWT_KEYS_TOKEN,
                OptionKey.AUTH_JWT_ISSUER,
                OptionKey.AUTH_JWT_AUDIENCE,
                OptionKey.AUTH_JWT_SUBJECTS);
        return new AuthOptions(
                mode,
                mode == Mode.TOKENS ? Optional.of(file(settings, OptionKey.AUTH_TOKENS)) : Optional.empty(),
                mode == Mode.JWT ? Optional.of(JwtSettings.read(settings)) : Optional.empty());
    }

    private static void refuseUnless(boolean used, Settings settings, String needed, OptionKey... keys) {
        for (OptionKey key : keys) {
            if (!used && !settings.text(key).isEmpty()) {
                throw settings.refused(key, "nothing, unless auth.mode is " + needed);
            }
        }
    }

    private static Path file(Settings settings, OptionKey key) {
        if (settings.text(key).isEmpty()) {
            throw settings.refused(key, "the path of a file");
        }
        return settings.path(key);
    }
}
