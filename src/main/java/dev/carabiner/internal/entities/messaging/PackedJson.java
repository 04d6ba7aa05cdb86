package dev.carabiner.internal.entities.messaging;

import dev.carabiner.internal.base.binary.BinaryReader;
import dev.carabiner.internal.base.binary.BinaryWriter;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * The form in which the JSON of typed entities travels between members: a tag for each value, and
 * then its content. As text, it would cost more processor time than all the rest of a request.
 */
final class PackedJson {
    private static final int NULL = 0;
    private static final int BOOLEAN = 1;
    private static final int INTEGER = 2;
    private static final int DOUBLE = 3;
    private static final int STRING = 4;
    private static final int ARRAY = 5;
    private static final int OBJECT = 6;

    private static final int DEPTH_LIMIT = 64;
    private static final int EXPECTED_BYTES = 256;

    private PackedJson() {}

    /** Packs what the mapping of a type has written. */
    static Buffer pack(@Nullable Object json) {
        BinaryWriter out = new BinaryWriter(EXPECTED_BYTES);
        write(out, json);
        return out.toBuffer();
    }

    /** Returns the JSON in a body. Throws {@link IllegalArgumentException} if it has another form. */
    static @Nullable Object unpack(@Nullable Object body) {
        if (body instanceof Buffer packed) {
            return read(new BinaryReader(packed), 0);
        }
        throw new IllegalArgumentException("body: untyped (expected: typed entities at both the sender and the host)");
    }

    private static void write(BinaryWriter out, @Nullable Object json) {
        switch (json) {
            case Boolean flag -> out.tag(BOOLEAN).flag(flag);
            case Double number -> out.tag(DOUBLE).number(Double.doubleToLongBits(number));
            case Number number -> out.tag(INTEGER).number(number.longValue());
            case String text -> out.tag(STRING).text(text);
            case JsonArray array -> {
                out.tag(ARRAY).number(array.size());
                array.forEach(item -> write(out, item));
            }
            case null -> out.tag(NULL);
            default -> {
                JsonObject object = (JsonObject) json;
                out.tag(OBJECT).number(object.size());
                object.getMap().forEach((name, value) -> write(out.text(name), value));
            }
        }
    }

    private static @Nullable Object read(BinaryReader in, int depth) {
        if (depth > DEPTH_LIMIT) {
            throw new IllegalArgumentException(
                    "body: nested too deeply (expected: at most " + DEPTH_LIMIT + " levels)");
        }
        int tag = in.tag();
        return switch (tag) {
            case NULL -> null;
            case BOOLEAN -> in.flag();
            case INTEGER -> in.number();
            case DOUBLE -> Double.longBitsToDouble(in.number());
            case STRING -> in.text();
            case ARRAY -> readArray(in, depth + 1);
            case OBJECT -> readObject(in, depth + 1);
            default -> throw new IllegalArgumentException("body: tag " + tag + " (expected: that of a JSON value)");
        };
    }

    private static JsonArray readArray(BinaryReader in, int depth) {
        JsonArray array = new JsonArray();
        for (int left = in.smallNumber(); left > 0; left--) {
            array.add(read(in, depth));
        }
        return array;
    }

    private static JsonObject readObject(BinaryReader in, int depth) {
        JsonObject object = new JsonObject();
        for (int left = in.smallNumber(); left > 0; left--) {
            object.put(in.text(), read(in, depth));
        }
        return object;
    }
}
