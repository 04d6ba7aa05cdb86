package dev.carabiner.internal.gateway;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import dev.carabiner.internal.protocol.BadRequests;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.jackson.JacksonCodec;
import java.io.IOException;
import java.util.Optional;

/**
 * Parses JSON from untrusted clients, and stops at the first token beyond a limit. It refuses a name
 * that an object has twice: a proxy that checked the message first may have read the other value.
 */
public final class StrictJson {
    /**
     * The most values, names and brackets in a request. Their tree takes up to a 32nd of the heap, and
     * a message of 64 KiB always fits.
     */
    public static final int MAX_TOKENS = Math.clamp(Runtime.getRuntime().maxMemory() / 2_000, 66_000, 250_000);

    /** For any request, a message for an entity included. */
    public static final StrictJson ANY = new StrictJson(MAX_TOKENS);

    /** For any other request: twice as much as 1,000 renewals need. */
    public static final StrictJson SMALL = new StrictJson(20_000);

    /** The message for an entity may have 64 levels, and lies a few levels deep in its request. */
    static final int MAX_DEPTH = 70;
    /** No number in a request needs this many digits. */
    private static final int MAX_DIGITS = 400;

    private final int maxTokens;
    private final JsonFactory factory;

    private StrictJson(int maxTokens) {
        this.maxTokens = maxTokens;
        this.factory = JsonFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxTokenCount(maxTokens)
                        .maxNestingDepth(MAX_DEPTH)
                        .maxNumberLength(MAX_DIGITS)
                        .build())
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                // Otherwise the factory would keep every name that clients have chosen in a table.
                .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                .build();
    }

    /**
     * The text is not JSON, or not accepted here. The message is never that of the parser, which
     * quotes the input, and so perhaps a credential.
     */
    public static final class Malformed extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private Malformed(String what, String expected) {
            super(what + " (expected: " + expected + ")", null, false, false);
        }
    }

    /** Parses the one value in this text; empty if it is {@code null}. */
    public Optional<Object> read(String text) throws Malformed {
        if (text.isBlank()) {
            throw new Malformed("empty", "a JSON object");
        }
        try (JsonParser parser = new FiniteNumbers(factory.createParser(text))) {
            try {
                return Optional.ofNullable(JacksonCodec.fromParser(parser, Object.class));
            } catch (DecodeException refused) {
                throw explain(refused, parser);
            }
        } catch (IOException impossible) {
            throw new IllegalStateException("a string could not be read", impossible);
        }
    }

    private Malformed explain(DecodeException refused, JsonParser parser) {
        return switch (refused.getCause()) {
            case StreamConstraintsException _
            when parser.currentTokenCount() > maxTokens ->
                new Malformed("too many values, names and brackets", "at most " + maxTokens);
            case StreamConstraintsException _ ->
                new Malformed(
                        "nested too deeply, or a number or name too long",
                        "at most " + MAX_DEPTH + " levels, " + MAX_DIGITS + " digits in a number, and "
                                + StreamReadConstraints.DEFAULT_MAX_NAME_LEN + " characters in a name");
            case JsonProcessingException twice
            when twice.getOriginalMessage().startsWith("Duplicate field") ->
                new Malformed(
                        "has \""
                                + BadRequests.printable(
                                        parser.getParsingContext().getCurrentName()) + "\" twice",
                        "each name once in an object");
            case JsonProcessingException located -> notJson(located.getLocation());
            case null, default -> notJson(parser.currentTokenLocation());
        };
    }

    private static Malformed notJson(JsonLocation where) {
        return new Malformed(
                "not JSON at line " + where.getLineNr() + ", column " + where.getColumnNr(), "a JSON object");
    }

    /** Jackson reads {@code 1e999} as infinity, which would have no JSON form in a response. */
    private static final class FiniteNumbers extends JsonParserDelegate {
        FiniteNumbers(JsonParser parser) {
            super(parser);
        }

        @Override
        public Number getNumberValue() throws IOException {
            Number number = super.getNumberValue();
            if (number instanceof Double real && real.isInfinite()) {
                throw new Malformed("has the number " + BadRequests.printable(getText()), "numbers up to 1.7e308");
            }
            return number;
        }
    }
}
