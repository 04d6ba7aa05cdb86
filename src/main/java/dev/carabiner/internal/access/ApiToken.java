package dev.carabiner.internal.access;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * API tokens: {@code cbn_} and 256 random bits. The prefix lets scanners find leaked tokens.
 *
 * <p>Members store a token as plain SHA-256. Slow hashes such as bcrypt are for passwords: a human
 * choice falls after a few billion guesses, so each guess must be expensive. 256 random bits cannot
 * be guessed at any speed, and every request would pay for a slow hash. For the same reason only
 * text of this form counts as a token: a word that a person made up must never become one.
 */
public final class ApiToken {
    private static final String PREFIX = "cbn_";
    private static final Pattern FORM = Pattern.compile(PREFIX + "[A-Za-z0-9_-]{43}");
    private static final Pattern HASH = Pattern.compile("sha256:[0-9a-f]{64}");

    private ApiToken() {}

    /** Generates a new token. */
    public static String generate(SecureRandom random) {
        byte[] bits = new byte[32];
        random.nextBytes(bits);
        return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(bits);
    }

    static boolean hasForm(String text) {
        return FORM.matcher(text).matches();
    }

    /** Returns the hash in its written form, such as {@code sha256:9f86…}. */
    public static String hash(String token) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.UTF_8));
            return "sha256:" + HexFormat.of().formatHex(digest);
        } catch (NoSuchAlgorithmException impossible) {
            throw new AssertionError("every JDK has SHA-256", impossible);
        }
    }

    /**
     * Returns the text if it is a written hash.
     *
     * @throws IllegalArgumentException if it is not; the message does not show the text, which may
     *     be a token
     */
    static String requireHash(String text) {
        if (!HASH.matcher(text).matches()) {
            throw new IllegalArgumentException("hash: (not shown) (expected: sha256: and 64 lower-case hex digits, as"
                    + " carabiner token prints it)");
        }
        return text;
    }
}
