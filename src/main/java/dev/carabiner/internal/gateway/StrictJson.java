package dev.carabiner.internal.gateway;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import dev.carabiner.internal.protocol.BadRequests;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Parses JSON from untrusted clients. It is stricter than the parser of Vert.x:
 *
 * <ul>
 *   <li>No duplicate names in an object: a proxy that checked the message first may have read the
 *       other value.
 *   <li>No nesting beyond what any request needs.
 *   <li>No number too large for a double, because it would have no JSON form in a response.
 * </ul>
 */
public final class StrictJson {
    /** The message for an entity may have 64 levels, and lies a few levels deep in its request. */
    static final int MAX_DEPTH = 70;
    /** No number in a request needs this many digits. */
    private static final int MAX_DIGITS = 400;

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_DEPTH)
                    .maxNumberLength(MAX_DIGITS)
                    .build())
            // Otherwise the factory would keep every field name it has seen in a table, and clients
            // choose the names.
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .build();

    private StrictJson() {}

    /**
     * The text is not JSON, or not accepted here. The message says why, in the form
     * {@code what (expected: ...)}. It is never that of the parser, which spans lines and quotes
     * the input.
     */
    public static final class Malformed extends Exception {
        private static final long serialVersionUID = 1L;

        private Malformed(String what, String expected) {
            super(what + " (expected: " + expected + ")", null, false, false);
        }
    }

    /**
     * Parses the one value in this text: object, array, string, number or boolean; empty if it is
     * {@code null}.
     */
    public static Optional<Object> read(String text) throws Malformed {
        try (JsonParser parser = FACTORY.createParser(text)) {
            if (parser.nextToken() == null) {
                throw new Malformed("empty", "a JSON object");
            }
            Optional<Object> value = Optional.ofNullable(value(parser));
            if (parser.nextToken() != null) {
                throw notJson(parser.currentTokenLocation());
            }
            return value;
        } catch (StreamConstraintsException beyond) {
            throw new Malformed(
                    "nested too deeply, or a number or name too long",
                    "at most " + MAX_DEPTH + " levels, " + MAX_DIGITS + " digits in a number, and "
                            + StreamReadConstraints.DEFAULT_MAX_NAME_LEN + " characters in a name");
        } catch (IOException malformed) {
            throw notJson(malformed instanceof JsonProcessingException located ? located.getLocation() : null);
        }
    }

    /** Gives the position, but none of the text: it may hold a credential. */
    private static Malformed notJson(@Nullable JsonLocation where) {
        String position = where == null ? "" : " at line " + where.getLineNr() + ", column " + where.getColumnNr();
        return new Malformed("not JSON" + position, "a JSON object");
    }

    /** Reads the value that begins at the current token. Recursive; the parser bounds the depth. */
    private static @Nullable Object value(JsonParser parser) throws IOException, Malformed {
        return switch (parser.currentToken()) {
            case START_OBJECT -> object(parser);
            case START_ARRAY -> array(parser);
            case VALUE_STRING -> parser.getText();
            case VALUE_NUMBER_INT -> parser.getNumberValue();
            case VALUE_NUMBER_FLOAT -> finite(parser);
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_NULL -> null;
            default -> throw notJson(parser.currentTokenLocation());
        };
    }

    private static JsonObject object(JsonParser parser) throws IOException, Malformed {
        JsonObject object = new JsonObject();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = parser.currentName();
            if (object.containsKey(name)) {
                throw new Malformed("has \"" + BadRequests.printable(name) + "\" twice", "each name once in an object");
            }
            var _ = parser.nextToken();
            object.put(name, value(parser));
        }
        return object;
    }

    private static JsonArray array(JsonParser parser) throws IOException, Malformed {
        JsonArray array = new JsonArray();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            array.add(value(parser));
        }
        return array;
    }

    private static Double finite(JsonParser parser) throws IOException, Malformed {
        double number = parser.getDoubleValue();
        if (Double.isNaN(number) || Double.isInfinite(number)) {
            throw new Malformed("has the number " + BadRequests.printable(parser.getText()), "numbers up to 1.7e308");
        }
        return number;
    }
}
