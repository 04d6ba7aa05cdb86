package dev.carabiner.internal.keyed;

import dev.carabiner.internal.base.binary.BinaryReader;
import dev.carabiner.internal.base.binary.BinaryWriter;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.MessageCodec;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The headers and the body of a message or of a reply. Codecs of the event bus carry the body, and
 * the sender may choose one, as on the event bus.
 */
public interface KeyedContent {
    MultiMap headers();

    /**
     * Returns the body.
     *
     * @throws RuntimeException of the codec if the body cannot be read
     */
    @Nullable
    Object body();

    /** Returns how many bytes the body takes, if it came from another member; otherwise 0. */
    int bytes();

    /** Appends this content, as the last part of a frame, and returns the frame. */
    Buffer finish(BinaryWriter out);

    /**
     * Returns this content for a receiver on the same member. Neither the sender nor the receiver
     * sees changes that the other makes afterwards.
     */
    KeyedContent handedOver();

    /**
     * The content that a sender or a handler gives.
     *
     * @throws IllegalArgumentException if there is no codec for the body
     */
    static KeyedContent of(BusCodecs codecs, @Nullable Object body, DeliveryOptions options) {
        MultiMap headers = options.getHeaders();
        return new Given(
                codecs.of(body, options.getCodecName()), body, headers == null ? KeyedHeaders.none() : headers);
    }

    /** Reads content that came from another member. */
    static KeyedContent read(BusCodecs codecs, BinaryReader in) {
        int number = (byte) in.tag();
        String codec = number == BusCodecs.NAMED ? in.text() : "";
        int count = in.smallNumber();
        MultiMap headers = KeyedHeaders.none();
        for (int i = 0; i < count; i++) {
            headers.add(in.text(), in.text());
        }
        return new Carried(codecs, new Carried.Form(number, codec), headers, in.rest());
    }

    /** Content that was created on this member, and is not encoded yet. */
    record Given(
            MessageCodec<Object, Object> codec, @Nullable Object body, MultiMap headers) implements KeyedContent {
        @Override
        public int bytes() {
            return 0;
        }

        @Override
        public Buffer finish(BinaryWriter out) {
            new Carried.Form(codec.systemCodecID(), codec.name()).appendTo(out, headers);
            Buffer message = out.toBuffer();
            try {
                codec.encodeToWire(message, body);
            } catch (Throwable thrown) {
                throw unusable(thrown);
            }
            return message;
        }

        @Override
        public KeyedContent handedOver() {
            try {
                return new Given(codec, codec.transform(body), KeyedHeaders.copy(headers));
            } catch (Throwable thrown) {
                throw unusable(thrown);
            }
        }

        /** A codec may throw anything. That of JSON overflows the stack if a body contains itself. */
        private RuntimeException unusable(Throwable thrown) {
            return thrown instanceof RuntimeException unchecked
                    ? unchecked
                    : new IllegalArgumentException(
                            "body: the codec " + codec.name() + " threw " + thrown
                                    + " (expected: a body that it can carry)",
                            thrown);
        }
    }

    /**
     * Content from another member. The body is decoded only when it is asked for, so a member can
     * pass on what it could not read.
     */
    final class Carried implements KeyedContent {
        private final BusCodecs codecs;
        private final Form form;
        private final MultiMap headers;
        private final Buffer encoded;
        private @Nullable Object body;

        /** Names the codec of a body: by the number of one of Vert.x, or by name. */
        record Form(int number, String name) {
            void appendTo(BinaryWriter out, MultiMap headers) {
                out.tag(number);
                if (number == BusCodecs.NAMED) {
                    out.text(name);
                }
                List<Map.Entry<String, String>> entries = headers.isEmpty() ? List.of() : headers.entries();
                out.list(entries, (to, header) -> to.text(header.getKey()).text(header.getValue()));
            }
        }

        private Carried(BusCodecs codecs, Form form, MultiMap headers, Buffer encoded) {
            this.codecs = codecs;
            this.form = form;
            this.headers = headers;
            this.encoded = encoded;
        }

        @Override
        public MultiMap headers() {
            return headers;
        }

        /** If several threads make the first call together, each of them decodes the body. */
        @Override
        public @Nullable Object body() {
            Object known = body;
            if (known == null) {
                known = codecs.find(form.number(), form.name()).decodeFromWire(0, encoded);
                body = known;
            }
            return known;
        }

        @Override
        public int bytes() {
            return encoded.length();
        }

        @Override
        public Buffer finish(BinaryWriter out) {
            form.appendTo(out, headers);
            return out.toBuffer().appendBuffer(encoded);
        }

        @Override
        public KeyedContent handedOver() {
            return this;
        }
    }
}
