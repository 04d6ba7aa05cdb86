package dev.carabiner.api.keyed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.Carabiner;
import dev.carabiner.Keyed;
import dev.carabiner.KeyedException;
import dev.carabiner.KeyedMessage;
import dev.carabiner.KeyedRegistration;
import dev.carabiner.SharedMembers;
import dev.carabiner.TestClient;
import dev.carabiner.ThreeMembers;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageCodec;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests keyed messages between three real members that stay. */
@ExtendWith(SharedMembers.class)
@Tag("core")
final class KeyedIT {
    private static final String ADDRESS = "keyed-it";
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(60);
    private static final List<KeyedRegistration> CONSUMERS = new ArrayList<>();
    private static ThreeMembers cluster;

    /** A type for which Vert.x has no codec. */
    private record Point(int x, int y) {}

    private static final class PointCodec implements MessageCodec<Point, Point> {
        @Override
        public void encodeToWire(Buffer buffer, Point point) {
            buffer.appendInt(point.x()).appendInt(point.y());
        }

        @Override
        public Point decodeFromWire(int pos, Buffer buffer) {
            return new Point(buffer.getInt(pos), buffer.getInt(pos + 4));
        }

        @Override
        public Point transform(Point point) {
            return point;
        }

        @Override
        public String name() {
            return "point";
        }

        @Override
        public byte systemCodecID() {
            return -1;
        }
    }

    @BeforeAll
    static void start(ThreeMembers shared) throws Exception {
        cluster = shared;
        for (Carabiner member : cluster.all()) {
            member.vertx().eventBus().registerCodec(new PointCodec());
            KeyedRegistration consumer = member.keyed().<Object>consumer(ADDRESS, message -> {
                switch (message.headers().get("do") == null
                        ? "echo"
                        : message.headers().get("do")) {
                    case "who" -> message.reply(member.name());
                    case "fail" -> message.fail(4711, "as told");
                    case "throw" -> throw new IllegalStateException("a bug");
                    case "nothing" -> {}
                    case "long" -> message.reply(new byte[9 << 20]);
                    case "point" -> message.reply(message.body(), new DeliveryOptions().setCodecName("point"));
                    default -> message.reply(message.body());
                }
            });
            consumer.ready().await(60, TimeUnit.SECONDS);
            CONSUMERS.add(consumer);
        }
    }

    @AfterAll
    static void stop() throws TimeoutException {
        for (KeyedRegistration consumer : CONSUMERS) {
            consumer.unregister().await(60, TimeUnit.SECONDS);
        }
        for (Carabiner member : cluster.all()) {
            member.vertx().eventBus().unregisterCodec("point");
        }
    }

    private static DeliveryOptions doing(String what) {
        return new DeliveryOptions().addHeader("do", what);
    }

    @CanIgnoreReturnValue
    private static <T> T get(Future<T> future) throws TimeoutException {
        return future.await(ANSWER_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    private static String owner(Carabiner member, String key) throws TimeoutException {
        JsonObject args = new JsonObject().put("key", key);
        return TestClient.bus(member).ask("ring.owner", args).getString("owner");
    }

    private static KeyedException failure(Future<?> future) {
        try {
            Object unexpected = get(future);
            throw new AssertionError("answered: " + unexpected);
        } catch (KeyedException expected) {
            return expected;
        } catch (TimeoutException slow) {
            throw new AssertionError("no answer", slow);
        }
    }

    @Test
    void request_fromEachMember_reachesTheOwner() throws Exception {
        for (int i = 0; i < 60; i++) {
            String key = "user/" + i;
            String owner = owner(cluster.member(0), key);
            for (Carabiner member : cluster.all()) {
                Message<String> reply = get(member.keyed().<String>request(ADDRESS, key, null, doing("who")));
                assertThat(reply.body()).as(key + " from " + member.name()).isEqualTo(owner);
            }
        }
    }

    @Test
    void request_withAnyBody_isAnsweredWithTheSame() throws Exception {
        List<Object> bodies = List.of(
                "text",
                7,
                8L,
                1.5,
                true,
                'c',
                (byte) 3,
                new byte[] {1, 2},
                Buffer.buffer("bytes"),
                new JsonObject().put("a", 1),
                new JsonArray().add("b"),
                new BigDecimal("1.25"));
        for (Object body : bodies) {
            for (Carabiner member : cluster.all()) {
                assertThat(get(member.keyed().request(ADDRESS, "body", body)).body())
                        .isEqualTo(body);
            }
        }
        assertThat(get(cluster.member(0).keyed().request(ADDRESS, "body", null)).body())
                .isNull();
    }

    @Test
    void request_withACodecOfItsOwn_isAnsweredWithTheSame() throws Exception {
        for (Carabiner member : cluster.all()) {
            DeliveryOptions options = doing("point").setCodecName("point");
            assertThat(get(member.keyed().request(ADDRESS, "point", new Point(3, 4), options))
                            .body())
                    .isEqualTo(new Point(3, 4));
        }
    }

    @Test
    void failures_areToldApart() throws Exception {
        for (Carabiner member : cluster.all()) {
            Keyed keyed = member.keyed();
            KeyedException failed = failure(keyed.request(ADDRESS, "a", "", doing("fail")));
            assertThat(failed.reason()).isEqualTo(KeyedException.Reason.HANDLER);
            assertThat(failed.failureCode()).isEqualTo(4711);
            assertThat(failed).hasMessage("as told");

            KeyedException threw = failure(keyed.request(ADDRESS, "a", "", doing("throw")));
            assertThat(threw.reason()).isEqualTo(KeyedException.Reason.HANDLER);
            assertThat(threw.failureCode()).isEqualTo(500);

            KeyedException silent =
                    failure(keyed.request(ADDRESS, "a", "", doing("nothing").setSendTimeout(300)));
            assertThat(silent.reason()).isEqualTo(KeyedException.Reason.TIMEOUT);
            assertThat(silent.ringVersion()).isPositive();

            KeyedException nobody = failure(keyed.request("nobody-listens", "a", ""));
            assertThat(nobody.reason()).isEqualTo(KeyedException.Reason.UNAVAILABLE);
            assertThat(nobody.ringVersion()).isPositive();
        }
    }

    @Test
    void send_isDoneWhenTheOwnerHasTakenIt() throws Exception {
        Keyed keyed = cluster.member(0).keyed();
        get(keyed.send(ADDRESS, "sent", "x"));
        assertThat(failure(keyed.send(ADDRESS, "sent", "x", doing("throw"))).reason())
                .isEqualTo(KeyedException.Reason.HANDLER);
        assertThat(failure(keyed.send("nobody-listens", "sent", "x")).reason())
                .isEqualTo(KeyedException.Reason.UNAVAILABLE);
    }

    @Test
    void request_ofWhatNoCodecCarries_fails() {
        assertThatThrownBy(() -> get(cluster.member(0).keyed().request(ADDRESS, "a", new Object())))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void request_withReservedHeaderOrLocalOnly_isRefused() {
        Keyed keyed = cluster.member(0).keyed();
        assertThatThrownBy(() -> keyed.request(ADDRESS, "a", "", doing("x").addHeader("Carabiner-Keyed", "1:1:b")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("Carabiner-Keyed");
        assertThatThrownBy(() -> keyed.request(ADDRESS, "a", "", doing("x").setLocalOnly(true)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("localOnly");
        assertThatThrownBy(() -> keyed.request("", "a", "")).isInstanceOf(IllegalArgumentException.class);
    }

    private static String keyOf(Carabiner member) throws TimeoutException {
        int i = 0;
        while (!owner(cluster.member(0), "key/" + i).equals(member.name())) {
            i++;
        }
        return "key/" + i;
    }

    @Test
    void request_ofMegabytes_arrivesWholeOrIsTooLarge() throws Exception {
        Keyed sender = cluster.member(0).keyed();
        String key = keyOf(cluster.member(1));
        byte[] long5 = new byte[5 << 20];
        new Random(5).nextBytes(long5);
        assertThat(get(sender.<byte[]>request(ADDRESS, key, long5)).body()).isEqualTo(long5);

        KeyedException refused = failure(sender.request(ADDRESS, key, new byte[9 << 20]));
        assertThat(refused.reason()).isEqualTo(KeyedException.Reason.TOO_LARGE);
        assertThat(refused.failureCode()).isEqualTo(413);
        assertThat(refused).hasMessageContaining("(expected: at most 8388608 to another member)");

        KeyedException reply = failure(sender.request(ADDRESS, key, "", doing("long")));
        assertThat(reply.reason()).isEqualTo(KeyedException.Reason.HANDLER);
        assertThat(reply.failureCode()).isEqualTo(413);
        assertThat(reply).hasMessageStartingWith("reply: ");
    }

    @Test
    void request_toAnOwnerWithTooManyUnanswered_isUnavailable() throws Exception {
        Carabiner member = cluster.member(2);
        String key = keyOf(member);
        Queue<KeyedMessage<String>> taken = new ConcurrentLinkedQueue<>();
        KeyedRegistration sink = member.keyed().<String>consumer("sink", message -> {
            if ("patient".equals(message.body())) {
                taken.add(message);
            }
        });
        get(sink.ready());
        Keyed sender = member.keyed();
        DeliveryOptions patient = new DeliveryOptions().setSendTimeout(120_000);
        List<Future<Message<Object>>> asked = new ArrayList<>();
        for (int i = 0; i < 9_999; i++) {
            asked.add(sender.request("sink", key, "patient", patient));
        }
        TestCluster.awaitUntil("all are taken", () -> taken.size() == 9_999);
        // Two requests compete for the last place. If the first gives it up before the second
        // arrives, try both again.
        DeliveryOptions brief = new DeliveryOptions().setSendTimeout(1_000);
        List<KeyedException> ends = new ArrayList<>();
        TestCluster.awaitUntil("one of two is refused", () -> {
            List<Future<Message<Object>>> two =
                    List.of(sender.request("sink", key, "", brief), sender.request("sink", key, "", brief));
            ends.clear();
            two.forEach(one -> ends.add(failure(one)));
            return ends.stream().anyMatch(end -> end.reason() == KeyedException.Reason.UNAVAILABLE);
        });

        assertThat(ends)
                .extracting(KeyedException::reason)
                .containsExactlyInAnyOrder(KeyedException.Reason.TIMEOUT, KeyedException.Reason.UNAVAILABLE);
        assertThat(ends).anySatisfy(end -> assertThat(end).hasMessageContaining("10000 unanswered"));
        // The owner counts the time-out of each request from its arrival, which is later than
        // its sending.
        DeliveryOptions soon = new DeliveryOptions().setSendTimeout(100);
        TestCluster.awaitUntil(
                "the owner takes requests again",
                ANSWER_TIMEOUT,
                () -> failure(sender.request("sink", key, "", soon)).reason() == KeyedException.Reason.TIMEOUT);
        taken.forEach(message -> message.reply("done"));
        for (Future<Message<Object>> one : asked) {
            assertThat(get(one).body()).isEqualTo("done");
        }
        get(sink.unregister());
    }
}
