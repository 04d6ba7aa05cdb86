package dev.carabiner.internal.keyed;

import dev.carabiner.internal.vertx.Codecs;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageCodec;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.ClusterSerializable;
import java.io.Serializable;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the codecs of the event bus: those of Vert.x, and those that the application has
 * registered. Thread-safe.
 */
final class BusCodecs {
    /** The number that Vert.x gives to all codecs of applications. */
    static final int NAMED = -1;

    private final EventBus bus;
    private final Map<Integer, MessageCodec<Object, Object>> ofVertx = new HashMap<>();

    /** A body for which the event bus uses Java's serialization. */
    private record Plain() implements Serializable {}

    /** A body for which the event bus uses the serialization of Vert.x. */
    private static final class Shared implements ClusterSerializable {
        @Override
        public void writeToBuffer(Buffer buffer) {
            throw new IllegalStateException("this body is never sent");
        }

        @Override
        public int readFromBuffer(int pos, Buffer buffer) {
            throw new IllegalStateException("this body is never sent");
        }
    }

    BusCodecs(Vertx vertx) {
        this.bus = vertx.eventBus();
        List<@Nullable Object> bodies = Arrays.asList(
                null,
                "",
                Buffer.buffer(),
                new JsonObject(),
                new JsonArray(),
                new byte[0],
                0,
                0L,
                0f,
                0d,
                true,
                (short) 0,
                ' ',
                (byte) 0,
                new ReplyException(ReplyFailure.ERROR),
                new Plain(),
                new Shared());
        for (Object body : bodies) {
            MessageCodec<Object, Object> codec = codec(body, null, true);
            ofVertx.put((int) codec.systemCodecID(), codec);
        }
        ofVertx.remove(NAMED); // Present if the application has its own codec for one of these.
    }

    /**
     * Returns the codec for a body.
     *
     * @param name of the codec that the sender chose, if any
     * @throws IllegalArgumentException if there is none
     */
    MessageCodec<Object, Object> of(@Nullable Object body, @Nullable String name) {
        return name == null ? codec(body, null, false) : find(NAMED, name);
    }

    /**
     * Returns the codec that another member has used.
     *
     * @param number {@link NAMED}, or that of a codec of Vert.x
     * @throws IllegalArgumentException if this member does not have it
     */
    MessageCodec<Object, Object> find(int number, String name) {
        MessageCodec<Object, Object> known = ofVertx.get(number);
        if (known != null) {
            return known;
        }
        try {
            return codec("", name, false);
        } catch (IllegalArgumentException unknown) {
            throw new IllegalArgumentException(
                    "codec: " + name + " (expected: one that is registered on the event bus of this member)", unknown);
        }
    }

    private MessageCodec<Object, Object> codec(@Nullable Object body, @Nullable String name, boolean local) {
        return Codecs.of(bus, body, name, local);
    }
}
