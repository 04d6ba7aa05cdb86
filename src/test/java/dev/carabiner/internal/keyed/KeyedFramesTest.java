package dev.carabiner.internal.keyed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.internal.base.binary.BinaryWriter;
import dev.carabiner.internal.base.binary.Format;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.MessageCodec;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests what members carry for each other, with the codecs of a real event bus. */
@ExtendWith(VertxExtension.class)
final class KeyedFramesTest {
    private static final DeliveryOptions PLAIN = new DeliveryOptions();
    private static final KeyedEnvelope ENVELOPE = new KeyedEnvelope("key \u00e4", 7, false, true, 30_000, 2);

    private Vertx vertx;
    private BusCodecs codecs;

    @BeforeEach
    void start(Vertx unclustered) {
        vertx = unclustered;
        codecs = new BusCodecs(vertx);
    }

    /** What a member reads. */
    private static final class Read implements KeyedFrames.Cases {
        private String text = "";
        private @Nullable KeyedEnvelope envelope;
        private @Nullable KeyedContent content;

        @Override
        public void request(long number, String address, KeyedEnvelope came, KeyedContent with) {
            text = "request " + number + " " + address;
            envelope = came;
            content = with;
        }

        @Override
        public void reply(long number, KeyedContent with) {
            text = "reply " + number;
            content = with;
        }

        @Override
        public void failure(long number, int code, @Nullable String why) {
            text = "failure " + number + " " + code + " " + why;
        }

        KeyedContent content() {
            return Objects.requireNonNull(content);
        }
    }

    private Read read(Buffer message) {
        Read read = new Read();
        KeyedFrames.read(message, codecs, read);
        return read;
    }

    /** As a member reads it that got it from one that had passed it on. */
    private KeyedContent carried(@Nullable Object body, DeliveryOptions options) {
        KeyedContent first = read(KeyedFrames.reply(1, KeyedContent.of(codecs, body, options)))
                .content();
        return read(KeyedFrames.reply(1, first)).content();
    }

    @Test
    void frames_ofAllKinds_areReadAsWritten() {
        DeliveryOptions options = new DeliveryOptions().addHeader("trace", "7").addHeader("trace", "8");
        Read request = read(KeyedFrames.request(3, "address", ENVELOPE, KeyedContent.of(codecs, "body", options)));

        assertThat(request.text).isEqualTo("request 3 address");
        assertThat(request.envelope).isEqualTo(ENVELOPE);
        assertThat(request.content().body()).isEqualTo("body");
        assertThat(request.content().headers().getAll("Trace")).containsExactly("7", "8");
        assertThat(read(KeyedFrames.failure(4, -503, "why")).text).isEqualTo("failure 4 -503 why");
        assertThat(read(KeyedFrames.failure(5, 500, null)).text).isEqualTo("failure 5 500 null");
    }

    @Test
    void body_ofAnyTypeOfTheEventBus_isTheSameAndOwnedByTheReceiver() {
        List<@Nullable Object> bodies = Arrays.asList(
                null,
                "text \u00e4 \ud83d\ude00",
                Buffer.buffer(new byte[] {0, -1, 5}),
                new JsonObject().put("a", new JsonArray().add(1)),
                new JsonArray().addNull().add("b"),
                new byte[] {1, 2},
                7,
                8L,
                1.5f,
                2.5,
                true,
                (short) 4,
                'c',
                (byte) 3,
                new BigDecimal("1.25"));
        for (Object body : bodies) {
            KeyedContent arrived = carried(body, PLAIN);
            assertThat(arrived.body()).isEqualTo(body);
            assertThat(KeyedContent.of(codecs, body, PLAIN).handedOver().body()).isEqualTo(body);
        }
        assertThat(carried(new ReplyException(ReplyFailure.RECIPIENT_FAILURE, 5, "why"), PLAIN)
                        .body())
                .isInstanceOfSatisfying(
                        ReplyException.class,
                        failure -> assertThat(failure.failureCode()).isEqualTo(5));

        JsonObject sent = new JsonObject().put("a", 1);
        MultiMap headers = MultiMap.caseInsensitiveMultiMap();
        KeyedContent own = KeyedContent.of(codecs, sent, new DeliveryOptions().setHeaders(headers))
                .handedOver();
        sent.put("a", 2);
        headers.add("b", "c");
        assertThat(own.body()).isEqualTo(new JsonObject().put("a", 1));
        assertThat(own.headers().isEmpty()).isTrue();
    }

    /** A type for which Vert.x has no codec. */
    private record Word(String letters) {}

    /** Reads another type than it writes. */
    private static final class Length implements MessageCodec<Word, Integer> {
        @Override
        public void encodeToWire(Buffer buffer, Word word) {
            buffer.appendInt(word.letters().length());
        }

        @Override
        public Integer decodeFromWire(int at, Buffer buffer) {
            return buffer.getInt(at);
        }

        @Override
        public Integer transform(Word word) {
            return word.letters().length();
        }

        @Override
        public String name() {
            return "length";
        }

        @Override
        public byte systemCodecID() {
            return -1;
        }
    }

    @Test
    void codec_ofTheApplication_isUsedByNameOrByType() {
        Word word = new Word("four");
        assertThatThrownBy(() -> KeyedContent.of(codecs, word, new DeliveryOptions().setCodecName("length")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("codec: length (expected: one that is registered on the event bus of this member)");

        vertx.eventBus().registerCodec(new Length());
        assertThat(carried(word, new DeliveryOptions().setCodecName("length")).body())
                .isEqualTo(4);
        vertx.eventBus().unregisterCodec("length").registerDefaultCodec(Word.class, new Length());
        assertThat(carried(word, PLAIN).body()).isEqualTo(4);

        KeyedContent unreadable = carried(word, PLAIN);
        vertx.eventBus().unregisterDefaultCodec(Word.class);
        assertThatThrownBy(unreadable::body).hasMessageContaining("codec: length");
    }

    @Test
    void body_thatCannotBeDecoded_throwsOnlyWhenAskedFor() {
        Buffer message = BinaryWriter.marked(20)
                .tag(2)
                .number(1)
                .tag(codecs.of(new JsonObject(), null).systemCodecID())
                .number(0)
                .toBuffer()
                .appendInt(1)
                .appendString("{");
        KeyedContent arrived = read(message).content();

        assertThatThrownBy(arrived::body).isInstanceOf(DecodeException.class);
    }

    @Test
    void read_ofAnythingElse_isRefusedInOneForm() {
        Random random = new Random(1);
        Buffer good = KeyedFrames.request(3, "address", ENVELOPE, KeyedContent.of(codecs, "body", PLAIN));
        int refused = 0;
        for (int i = 0; i < 20_000; i++) {
            Buffer bad = good.getBuffer(0, random.nextInt(good.length()));
            for (int change = random.nextInt(3); change > 0 && bad.length() > 0; change--) {
                bad.setByte(random.nextInt(bad.length()), (byte) random.nextInt());
            }
            try {
                var _ = read(bad);
            } catch (IllegalArgumentException expected) {
                refused++;
            }
        }
        assertThat(refused).isGreaterThan(10_000);
        assertThatThrownBy(() -> read(Buffer.buffer(new byte[] {(byte) (0x80 + Format.NEWEST), 9, 1})))
                .hasMessageContaining("9 (expected: 1 to 3)");
    }
}
