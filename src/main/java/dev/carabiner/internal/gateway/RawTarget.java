package dev.carabiner.internal.gateway;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.protocol.BadRequests;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The target of a request, exactly as the client sent it: split first, then percent-decoded once,
 * and never normalised. So {@code a%2Fb} is one name with a slash, {@code %252F} is a name with a
 * percent sign, and {@code ..} has no special meaning. A {@code +} is a plus in the path and a
 * space in the query, as in HTML forms.
 *
 * @param segments the decoded segments of the path; a trailing slash adds an empty last one
 * @param query the decoded parameters, in order
 */
public record RawTarget(List<String> segments, Map<String, String> query) {
    private static final Pattern ABSOLUTE = Pattern.compile("(?i)https?://([^/?]*)(.*)");
    private static final Pattern BROKEN_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");

    public RawTarget {
        segments = List.copyOf(segments);
        query = Collections.unmodifiableMap(new LinkedHashMap<>(query));
    }

    /**
     * Returns the path and query of a target. Proxies and some monitors send a whole URI as the
     * target (RFC 9112, section 3.2.2).
     */
    public static String inOriginForm(String uri) {
        Matcher absolute = ABSOLUTE.matcher(uri);
        if (uri.startsWith("/") || !absolute.matches()) {
            return uri;
        }
        String rest = absolute.group(2);
        return rest.startsWith("/") ? rest : "/" + rest;
    }

    /** Returns the host that a target names, which then counts instead of {@code Host}. */
    public static Optional<String> authority(String uri) {
        return Optional.of(ABSOLUTE.matcher(uri)).filter(Matcher::matches).map(absolute -> absolute.group(1));
    }

    /**
     * Parses a target.
     *
     * @throws OperationFailure {@code bad_request}
     */
    public static RawTarget parse(String uri) {
        int mark = uri.indexOf('?');
        String path = mark < 0 ? uri : uri.substring(0, mark);
        if (!path.startsWith("/")) {
            throw BadRequests.of("path", path, "a path that begins with /");
        }
        List<String> segments = new ArrayList<>();
        for (String segment : path.substring(1).split("/", -1)) {
            segments.add(decode("path", segment, Plus.LITERAL));
        }
        return new RawTarget(segments, mark < 0 ? Map.of() : query(uri.substring(mark + 1)));
    }

    private static Map<String, String> query(String text) {
        Map<String, String> query = new LinkedHashMap<>();
        if (text.isEmpty()) {
            return query;
        }
        for (String pair : text.split("&", -1)) {
            int equals = pair.indexOf('=');
            String name = decode("query", equals < 0 ? pair : pair.substring(0, equals), Plus.SPACE);
            String value = equals < 0 ? "" : decode("query", pair.substring(equals + 1), Plus.SPACE);
            if (query.put(name, value) != null) {
                throw BadRequests.because(name, "given twice", "once");
            }
        }
        return query;
    }

    private enum Plus {
        LITERAL,
        SPACE
    }

    private static String decode(String field, String raw, Plus plus) {
        // URLDecoder would take a sign for a digit, and replace what is not UTF-8.
        if (BROKEN_ESCAPE.matcher(raw).find()) {
            throw BadRequests.of(field, raw, "two hex digits after each %");
        }
        if (raw.chars().anyMatch(c -> c > 0xFF)) {
            throw BadRequests.of(field, raw, "bytes");
        }
        // The HTTP decoder turns each byte into one character, so this also handles UTF-8 that was sent unescaped.
        String bytes = URLDecoder.decode(plus == Plus.SPACE ? raw : raw.replace("+", "%2B"), ISO_8859_1);
        return JsonText.utf8(bytes.getBytes(ISO_8859_1))
                .orElseThrow(() -> BadRequests.of(field, raw, "UTF-8, percent-encoded"));
    }
}
