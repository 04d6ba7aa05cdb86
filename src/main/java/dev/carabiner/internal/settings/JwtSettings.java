package dev.carabiner.internal.settings;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads the settings under {@code auth.jwt}. */
final class JwtSettings {
    private static final Set<String> ALGORITHMS = Set.of(
            "RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512", "EdDSA", "HS256", "HS384",
            "HS512");
    private static final String KEYS_EXPECTED = "the path of a file, or an https address without user and password";
    private static final String CLAIM_EXPECTED = "1 to 128 characters of printable ASCII without spaces";
    private static final String SUBJECT_EXPECTED = "SUBJECT=SCOPE, with spaces between several scopes";

    private JwtSettings() {}

    static AuthOptions.Jwt read(Settings settings) {
        Optional<URI> address = address(settings);
        return new AuthOptions.Jwt(
                address.isPresent() ? Path.of("") : settings.path(OptionKey.AUTH_JWT_KEYS),
                // No default: a token that the same issuer made for another service must not be
                // accepted here.
                settings.word(OptionKey.AUTH_JWT_ISSUER, 512),
                settings.word(OptionKey.AUTH_JWT_AUDIENCE, 512),
                algorithms(settings),
                settings.wholeSeconds(OptionKey.AUTH_JWT_LEEWAY, Duration.ZERO, Duration.ofMinutes(5)),
                claims(settings),
                address,
                fileForAddress(settings, OptionKey.AUTH_JWT_KEYS_CA),
                fileForAddress(settings, OptionKey.AUTH_JWT_KEYS_TOKEN),
                subjects(settings));
    }

    /** Returns the address of the keys; empty if they are in a file. */
    private static Optional<URI> address(Settings settings) {
        String text = settings.text(OptionKey.AUTH_JWT_KEYS);
        if (text.isEmpty()) {
            throw settings.refused(OptionKey.AUTH_JWT_KEYS, KEYS_EXPECTED);
        }
        // A scheme has at least two letters, unlike a drive of Windows.
        if (!text.matches("(?s)[A-Za-z]{2,}://.*")) {
            return Optional.empty();
        }
        return Optional.of(uri(text)
                .filter(uri -> uri.getScheme().equalsIgnoreCase("https"))
                .filter(uri -> uri.getHost() != null && uri.getPort() <= Port.MAX && uri.getUserInfo() == null)
                .orElseThrow(() -> settings.refused(OptionKey.AUTH_JWT_KEYS, KEYS_EXPECTED)));
    }

    private static Optional<URI> uri(String text) {
        try {
            return Optional.of(new URI(text));
        } catch (URISyntaxException malformed) {
            return Optional.empty();
        }
    }

    private static Optional<Path> fileForAddress(Settings settings, OptionKey key) {
        if (settings.text(key).isEmpty()) {
            return Optional.empty();
        }
        if (address(settings).isEmpty()) {
            throw settings.refused(key, "nothing, unless auth.jwt.keys is an https address");
        }
        return Optional.of(settings.path(key));
    }

    private static List<String> algorithms(Settings settings) {
        return Arrays.stream(settings.text(OptionKey.AUTH_JWT_ALGORITHMS).split(",", -1))
                .map(word -> ALGORITHMS.stream()
                        .filter(word.strip()::equalsIgnoreCase)
                        .findFirst()
                        .orElseThrow(() -> settings.refused(
                                OptionKey.AUTH_JWT_ALGORITHMS,
                                "one or more of "
                                        + String.join(
                                                ", ",
                                                ALGORITHMS.stream().sorted().toList()))))
                .distinct()
                .toList();
    }

    private static String claims(Settings settings) {
        List<String> claims = settings.entries(OptionKey.AUTH_JWT_SCOPES, 16, JwtSettings::claim, CLAIM_EXPECTED);
        if (claims.isEmpty()) {
            throw settings.refused(OptionKey.AUTH_JWT_SCOPES, CLAIM_EXPECTED);
        }
        return String.join(",", claims);
    }

    private static String claim(String text) {
        if (!text.matches("[\\x21-\\x7e]{1,128}")) {
            throw new IllegalArgumentException("claim: " + text + " (expected: " + CLAIM_EXPECTED + ")");
        }
        return text;
    }

    /** Checks only the form of the entries. The gateways know the scopes, and check them as they start. */
    private static Map<String, List<String>> subjects(Settings settings) {
        Map<String, List<String>> subjects = new HashMap<>();
        for (String entry : settings.entries(OptionKey.AUTH_JWT_SUBJECTS, 1000, JwtSettings::entry, SUBJECT_EXPECTED)) {
            String[] parts = entry.split("\\s*=\\s*", 2);
            subjects.computeIfAbsent(parts[0], first -> new ArrayList<>()).addAll(List.of(parts[1].split("\\s+", -1)));
        }
        return subjects;
    }

    private static String entry(String text) {
        if (!text.matches("(?s)[^=]+=.+")) {
            throw new IllegalArgumentException("entry: " + text + " (expected: " + SUBJECT_EXPECTED + ")");
        }
        return text;
    }
}
