package dev.carabiner.internal.base.text;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.EncodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.JacksonCodec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads Carabiner's JSON with a factory of its own. {@link JsonObject#encode} and its
 * like use the mapper of the application, which may write numbers as strings, or leave fields out.
 * Failures are those of Vert.x: {@link EncodeException} and {@link DecodeException}.
 */
public final class OwnJson {
    /** Vert.x also runs with Jackson 3 alone. Its codec is then the only one. */
    private static final boolean HAS_JACKSON = hasJackson();

    private OwnJson() {}

    public static String text(@Nullable Object json) {
        return HAS_JACKSON ? Jackson.text(json) : Json.encode(json);
    }

    /** Returns UTF-8, in which an unpaired surrogate is escaped. */
    public static Buffer bytes(JsonObject json) {
        return HAS_JACKSON ? Jackson.bytes(json) : Json.encodeToBuffer(json);
    }

    public static @Nullable Object value(String text) {
        return HAS_JACKSON ? Jackson.value(text) : Json.decodeValue(text);
    }

    public static JsonObject object(String text) {
        return requireObject(value(text));
    }

    public static JsonObject object(Buffer bytes) {
        return requireObject(HAS_JACKSON ? Jackson.value(bytes) : Json.decodeValue(bytes));
    }

    /** Returns a body that the event bus writes with this class. Each consumer gets a plain copy. */
    public static JsonObject forEventBus(JsonObject json) {
        return new JsonObject(json.getMap()) {
            @Override
            public Buffer toBuffer() {
                return bytes(json);
            }
        };
    }

    private static JsonObject requireObject(@Nullable Object json) {
        if (json instanceof JsonObject object) {
            return object;
        }
        throw new DecodeException("not a JSON object");
    }

    private static boolean hasJackson() {
        try {
            var _ = JsonFactory.class;
            return true;
        } catch (NoClassDefFoundError missing) {
            return false;
        }
    }

    private static final class Jackson {
        private static final int POOLED_BUFFERS = 16;

        private static final JsonFactory FACTORY = JsonFactory.builder()
                // An application can change the defaults of both.
                .streamReadConstraints(StreamReadConstraints.builder().build())
                .streamWriteConstraints(StreamWriteConstraints.builder().build())
                // The default pool would stay in the application's threads, and keep our class loader.
                .recyclerPool(JsonRecyclerPools.newBoundedPool(POOLED_BUFFERS))
                .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS) // For files of keys.
                .build();

        static String text(@Nullable Object json) {
            StringWriter text = new StringWriter();
            try (JsonGenerator out = FACTORY.createGenerator(text)) {
                write(out, json);
            } catch (IOException failure) {
                throw new EncodeException(failure.getMessage(), failure);
            }
            return text.toString();
        }

        static Buffer bytes(JsonObject json) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (JsonGenerator out = FACTORY.createGenerator(bytes)) {
                write(out, json);
            } catch (IOException failure) {
                throw new EncodeException(failure.getMessage(), failure);
            }
            return Buffer.buffer(bytes.toByteArray());
        }

        static @Nullable Object value(String text) {
            try {
                return JacksonCodec.fromParser(FACTORY.createParser(text), Object.class);
            } catch (IOException failure) {
                throw new DecodeException(failure.getMessage(), failure);
            }
        }

        static @Nullable Object value(Buffer bytes) {
            try {
                return JacksonCodec.fromParser(FACTORY.createParser(bytes.getBytes()), Object.class);
            } catch (IOException failure) {
                throw new DecodeException(failure.getMessage(), failure);
            }
        }

        private static void write(JsonGenerator out, @Nullable Object json) throws IOException {
            if (json == null || json instanceof String || json instanceof Boolean || isNumber(json)) {
                out.writeObject(json);
            } else if (json instanceof JsonObject object) {
                write(out, object.getMap());
            } else if (json instanceof JsonArray array) {
                write(out, array.getList());
            } else if (json instanceof Map<?, ?> fields) {
                out.writeStartObject();
                for (Map.Entry<?, ?> field : fields.entrySet()) {
                    out.writeFieldName(String.valueOf(field.getKey()));
                    write(out, field.getValue());
                }
                out.writeEndObject();
            } else if (json instanceof List<?> items) {
                out.writeStartArray();
                for (Object item : items) {
                    write(out, item);
                }
                out.writeEndArray();
            } else {
                // An object of the application, as in metadata. Only its own mapper knows the form.
                out.writeRawValue(Json.encode(json));
            }
        }

        private static boolean isNumber(Object json) {
            return json instanceof Long
                    || json instanceof Integer
                    || json instanceof Double
                    || json instanceof Float
                    || json instanceof Short
                    || json instanceof Byte
                    || json instanceof BigInteger
                    || json instanceof BigDecimal;
        }
    }
}
