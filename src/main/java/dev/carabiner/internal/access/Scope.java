package dev.carabiner.internal.access;

import dev.carabiner.internal.values.LockName;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A right on all names that begin with a prefix; the empty prefix covers every name. Written
 * {@code lock:read}, {@code lock:read:PREFIX}, {@code lock:write}, {@code lock:write:PREFIX},
 * {@code ring:read}, {@code entity:send}, {@code entity:send:PREFIX}, {@code counter:read},
 * {@code counter:read:PREFIX}, {@code counter:write}, {@code counter:write:PREFIX} or {@code admin}.
 */
public record Scope(Right right, String prefix) {
    static final String EXPECTED = "lock:read, lock:read:PREFIX, lock:write, lock:write:PREFIX, ring:read, entity:send,"
            + " entity:send:PREFIX, counter:read, counter:read:PREFIX, counter:write, counter:write:PREFIX or admin";

    /** Finds the gap before a further scope. A name such as {@code a,b} may have a comma too. */
    private static final Pattern JOINT = Pattern.compile(
            "(?i)[,; ](?=(?:(?:lock|counter):(?:read|write)|ring:read|entity:send|admin)(?:[:,; ]|$))|,$");

    private static final Pattern STAR_AT_END = Pattern.compile("(\\w+:(?:read|write|send)[^*]*?):?\\.?\\*+");

    public Scope {
        if (!right.isOnNames() && !prefix.isEmpty()) {
            throw new IllegalArgumentException(
                    "scope: " + right.label() + " with a prefix (expected: " + EXPECTED + ")");
        }
        if (prefix.getBytes(StandardCharsets.UTF_8).length > LockName.MAX_BYTES
                || prefix.codePoints().anyMatch(Scope::isUnusable)) {
            throw new IllegalArgumentException("scope: a prefix that no lock name can have (expected: at most "
                    + LockName.MAX_BYTES + " bytes, without control characters)");
        }
    }

    private static boolean isUnusable(int codePoint) {
        return Character.isISOControl(codePoint) || Character.getType(codePoint) == Character.SURROGATE;
    }

    /**
     * Parses the written form. Empty if the text is not a scope, like most words in tokens of
     * other services.
     */
    static Optional<Scope> read(String text) {
        Optional<Right> plain = right(text);
        if (plain.isPresent()) {
            return Optional.of(new Scope(plain.get(), ""));
        }
        // The right itself contains a colon. Everything after the second colon is the prefix,
        // further colons included.
        int second = text.indexOf(':', text.indexOf(':') + 1);
        if (second < 0 || second + 1 == text.length()) {
            return Optional.empty(); // An empty prefix is surely a mistake.
        }
        return right(text.substring(0, second))
                .filter(Right::isOnNames)
                .map(right -> new Scope(right, text.substring(second + 1)));
    }

    private static Optional<Right> right(String label) {
        return Arrays.stream(Right.values())
                .filter(right -> right.label().equals(label))
                .findFirst();
    }

    /**
     * Parses the written form.
     *
     * @throws IllegalArgumentException saying what was expected
     */
    public static Scope parse(String text) {
        return read(text)
                .orElseThrow(
                        () -> new IllegalArgumentException("scope: " + shown(text) + " (expected: " + EXPECTED + ")"));
    }

    /**
     * Says what was probably meant by a scope that is written as a pattern or a list. Such a scope
     * keeps its literal meaning where it is stored already, or where an issuer has signed it.
     */
    static Optional<String> misspelling(String text) {
        String meant;
        if (JOINT.matcher(text).find()) {
            meant = "one scope; give each separately: "
                    + JOINT.splitAsStream(text)
                            .map(part -> shown(part.replaceFirst("[,; ]$", "")))
                            .collect(Collectors.joining(" and "));
        } else if (text.contains("*")) {
            // Only a star at the end has a prefix that grants the same.
            Matcher pattern = STAR_AT_END.matcher(text);
            meant = "a prefix without *, such as " + (pattern.matches() ? shown(pattern.group(1)) : "lock:read:orders/")
                    + "; it covers every name that begins with it";
        } else {
            return Optional.empty();
        }
        return Optional.of("scope: " + shown(text) + " (expected: " + meant + ")");
    }

    /** Returns the text of a scope that is being granted now, unless it has a {@link #misspelling}. */
    static String requireLiteral(String text) {
        misspelling(text).ifPresent(message -> {
            throw new IllegalArgumentException(message);
        });
        return text;
    }

    private static String shown(String text) {
        String cut = text.length() > 64 ? text.substring(0, 64) + "…" : text;
        return cut.codePoints()
                .map(c -> isUnusable(c) ? 0xFFFD : c)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }

    @Override
    public String toString() {
        return prefix.isEmpty() ? right.label() : right.label() + ":" + prefix;
    }
}
