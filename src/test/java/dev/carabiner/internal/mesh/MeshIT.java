package dev.carabiner.internal.mesh;

import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.base.binary.Format;
import dev.carabiner.internal.mesh.MeshSettings.Seed;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import io.vertx.junit5.VertxExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests connections between members on loopback, and what strangers can do at the port. */
@ExtendWith(VertxExtension.class)
@Tag("core")
class MeshIT {
    private static final Map<String, String> AGREED = Map.of("locks.shards", "32");

    private final List<MeshEnd> ends = new ArrayList<>();
    private Vertx vertx;
    /** Kept, because Vert.x closes the sockets of a client that is garbage. */
    private NetClient client;

    @BeforeEach
    void start(Vertx unclustered) {
        vertx = unclustered;
        client = vertx.createNetClient();
    }

    @AfterEach
    void stop() throws Exception {
        for (MeshEnd end : ends) {
            end.close();
        }
    }

    private MeshEnd member(String name) throws Exception {
        return member(name, name, AGREED);
    }

    private MeshEnd member(String name, String id, Map<String, String> agreed, Seed... seeds) throws Exception {
        MeshEnd end = MeshEnd.open(vertx, name, id, agreed, List.of(seeds));
        ends.add(end);
        return end;
    }

    private static void awaitConnected(MeshEnd end, String... others) {
        awaitUntil("a connection to each", () -> end.connected().equals(Set.of(others)));
    }

    @Test
    void members_thatDialEachOther_keepOneConnection() throws Exception {
        MeshEnd a = member("a");
        MeshEnd b = member("b");

        b.connectTo("a", a);
        a.connectTo("b", b);
        awaitConnected(a, "b");
        awaitConnected(b, "a");
        for (int i = 0; i < 100; i++) {
            assertThat(a.send("b", Traffic.LOCKS, Buffer.buffer("" + i))).isTrue();
        }

        awaitUntil("the last message", () -> b.messages.contains("a LOCKS 99"));
    }

    @Test
    void messages_longAndShort_arriveInOrderAndUrgentOnesFirst() throws Exception {
        MeshEnd a = member("a");
        MeshEnd b = member("b");
        b.connectTo("a", a);
        awaitConnected(a, "b");

        boolean sent = a.run(() -> a.mesh().send("b", Traffic.BULK, Buffer.buffer(new byte[5_000_000]))
                && a.mesh().send("b", Traffic.LOCKS, Buffer.buffer("first"))
                && a.mesh().send("b", Traffic.LOCKS, Buffer.buffer(new byte[200_000]))
                && a.mesh().send("b", Traffic.LOCKS, Buffer.buffer("last"))
                && a.mesh().send("b", Traffic.CONSENSUS, Buffer.buffer("urgent")));

        assertThat(sent).isTrue();
        awaitUntil("all messages", () -> b.messages.size() == 5);
        assertThat(b.messages)
                .containsExactly(
                        "a CONSENSUS urgent",
                        "a LOCKS first",
                        "a LOCKS 200000 bytes",
                        "a LOCKS last",
                        "a BULK 5000000 bytes");
    }

    @Test
    void message_beforeTheConnectionStands_waitsForIt() throws Exception {
        MeshEnd a = member("a");
        MeshEnd b = member("b");

        assertThat(a.send("b", Traffic.LOCKS, Buffer.buffer("early"))).isTrue();
        a.connectTo("b", b);

        awaitUntil("the message", () -> b.messages.equals(List.of("a LOCKS early")));
    }

    @Test
    void message_toAMemberThatNeverComes_isReportedAsLost() throws Exception {
        MeshEnd a = member("a");

        assertThat(a.send("nobody", Traffic.LOCKS, Buffer.buffer("lost"))).isTrue();

        awaitUntil("the notice", () -> a.closed.equals(List.of("nobody")));
    }

    @Test
    void member_withAnotherSetting_isRefused() throws Exception {
        MeshEnd a = member("a");
        MeshEnd b = member("b", "b", Map.of("locks.shards", "16"));

        assertThat(answerTo(a, hello("test", "b", "b", 1, Map.of("locks.shards", "16"))))
                .contains("locks.shards: 32 here, 16 there (expected: the same on all members)");
        b.connectTo("a", a);

        assertThat(answerTo(a, hello("other", "c", "c", 1, AGREED))).contains("cluster.name: test here, other there");
        assertThat(a.connected()).isEmpty();
    }

    @Test
    void peer_thatCloses_isReportedAtOnceAndItsNextLifeIsWelcome() throws Exception {
        MeshEnd a = member("a");
        MeshEnd b = member("b");
        a.connectTo("b", b);
        awaitConnected(a, "b");

        b.close();
        awaitUntil("the notice", () -> a.closed.contains("b"));

        MeshEnd next = member("b", "b2", AGREED);
        next.connectTo("a", a);
        awaitConnected(a, "b2");
    }

    @Test
    void name_ofAMemberThatLives_isNotGivenToAnother() throws Exception {
        MeshEnd a = member("a");
        MeshEnd b = member("b");
        b.connectTo("a", a);
        awaitConnected(a, "b");

        assertThat(answerTo(a, hello("test", "b", "impostor", 1, AGREED))).contains("name: b (expected: another name");
        assertThat(a.connected()).containsExactly("b");
        assertThat(a.closed).isEmpty();
    }

    @Test
    void id_ofAnotherMember_isRefused() throws Exception {
        MeshEnd a = member("a");
        MeshEnd b = member("b");
        b.connectTo("a", a);
        awaitConnected(a, "b");

        assertThat(answerTo(a, hello("test", "thief", "b", 1_000, AGREED)))
                .contains("the id of b (expected: a unique id)");
        assertThat(a.closed).isEmpty();
    }

    @Test
    void hello_thatCameBefore_isRefused() throws Exception {
        MeshEnd a = member("a");

        assertThat(answerTo(a, hello("test", "b", "b", 7, AGREED))).doesNotContain("replayed");
        assertThat(answerTo(a, hello("test", "b", "b", 7, AGREED))).contains("a replayed greeting");
        assertThat(answerTo(a, hello("test", "b", "b", 8, AGREED))).doesNotContain("replayed");
    }

    @Test
    void strangers_withGarbageOrSilence_disturbNoMember() throws Exception {
        MeshEnd a = member("a");
        MeshEnd b = member("b");
        AtomicInteger closed = new AtomicInteger();
        for (int i = 0; i < 30; i++) {
            socket(a).closeHandler(end -> closed.incrementAndGet());
        }
        byte[] endless = new byte[100_000];

        for (Buffer garbage : List.of(
                Buffer.buffer("GET / HTTP/1.1\r\nHost: a\r\n\r\n"),
                Buffer.buffer().appendInt(-1).appendByte((byte) Frames.HELLO),
                Buffer.buffer()
                        .appendInt(endless.length)
                        .appendByte((byte) Frames.HELLO)
                        .appendBytes(endless),
                Frames.of(Frames.HELLO, Buffer.buffer("{}")),
                Frames.of(Frames.HELLO, Buffer.buffer("[1]")),
                Frames.of(Frames.WELCOME, Buffer.buffer()),
                Frames.of(Traffic.LOCKS.kind(), Buffer.buffer("x")),
                Frames.of(99, Buffer.buffer("x")))) {
            assertThat(answerTo(a, garbage)).as("answer to %s", garbage).isEmpty();
        }
        b.connectTo("a", a);
        awaitConnected(a, "b");

        awaitUntil("the end of those that say nothing, after two seconds", () -> closed.get() == 30);
        assertThat(a.closed).isEmpty();
    }

    @Test
    void message_ofManyMegabytes_arrives() throws Exception {
        MeshEnd a = member("a");
        MeshEnd b = member("b");
        a.connectTo("b", b);

        assertThat(a.send("b", Traffic.LOCKS, Buffer.buffer(new byte[20 << 20])))
                .isTrue();

        awaitUntil("the message", () -> b.messages.equals(List.of("a LOCKS " + (20 << 20) + " bytes")));
        assertThat(a.send("b", Traffic.LOCKS, Buffer.buffer(new byte[65 << 20])))
                .isFalse();
        assertThat(a.closed).isEmpty();
    }

    @Test
    void receiver_thatFails_missesOneMessageAndGetsTheOthersOnce() throws Exception {
        MeshEnd a = member("a");
        MeshEnd b = member("b");
        a.connectTo("b", b);

        for (String text : List.of("1", "bug", "2")) {
            assertThat(a.send("b", Traffic.LOCKS, Buffer.buffer(text))).isTrue();
        }

        awaitUntil("the last message", () -> b.messages.contains("a LOCKS 2"));
        assertThat(b.messages).containsExactly("a LOCKS 1", "a LOCKS 2");
        assertThat(a.closed).isEmpty();
    }

    @Test
    void close_whileAPeerReadsNothing_endsAllTheSame() throws Exception {
        MeshEnd a = member("a");
        NetSocket stuck = socket(a);
        // Before the hello, for Vert.x drops an answer that comes while there is no handler.
        stuck.handler(bytes -> {
            stuck.pause();
            var _ = stuck.write(Frames.of(Frames.WELCOME, Buffer.buffer()));
        });
        var _ = stuck.write(hello("test", "b", "b", 1, AGREED));
        awaitConnected(a, "b");

        assertThat(a.send("b", Traffic.BULK, Buffer.buffer(new byte[50 << 20]))).isTrue();

        a.close(); // Fails after ten seconds.
        ends.remove(a);
    }

    @Test
    void memberThatTheRingNames_takesItsNameFromAnother() throws Exception {
        MeshEnd a = member("a");
        MeshEnd other = member("b", "other", AGREED);
        MeshEnd named = member("b", "named", AGREED);
        other.connectTo("a", a);
        awaitConnected(a, "other");

        a.connectTo("named", "b", named);

        awaitConnected(a, "named");
    }

    private static Buffer hello(String cluster, String name, String life, long number, Map<String, String> agreed) {
        return Frames.of(
                Frames.HELLO,
                Hello.of(cluster, name, life, agreed).withNumber(number).toBuffer());
    }

    @Test
    void context_sharesItsThreadWithNoOther() throws Exception {
        Context coordination = member("a").mesh().context();

        assertThat(Stream.generate(() -> Contexts.eventLoop(Contexts.create(coordination.owner())))
                        .limit(VertxOptions.DEFAULT_EVENT_LOOP_POOL_SIZE))
                .doesNotContain(Contexts.eventLoop(coordination));
    }

    @Test
    void member_thatAlsoKnowsAnOlderFormat_isConnected() throws Exception {
        MeshEnd a = member("a");
        Hello.Formats both = new Hello.Formats(Format.NEWEST - 1, Format.NEWEST);
        Hello old = new Hello(both, "test", "old", "old", 1, AGREED, Map.of());

        NetSocket socket = socket(a);
        TestCluster.await(socket.write(
                Frames.of(Frames.HELLO, old.toBuffer()).appendBuffer(Frames.of(Frames.WELCOME, Buffer.buffer()))));

        awaitConnected(a, "old");
    }

    private NetSocket socket(MeshEnd end) {
        Endpoint address = end.mesh().address();
        return TestCluster.await(client.connect(address.port(), address.host()));
    }

    /**
     * Sends this, and returns all that comes back until the member has closed the connection
     * or welcomed.
     */
    private String answerTo(MeshEnd end, Buffer greeting) {
        NetSocket socket = socket(end);
        Buffer answer = Buffer.buffer();
        Promise<String> done = Promise.promise();
        socket.closeHandler(closed -> done.tryComplete(answer.toString()));
        socket.handler(bytes -> {
            answer.appendBuffer(bytes);
            if (answer.length() > Frames.HEADER_BYTES
                    && answer.getByte(answer.length() - 1) == Frames.WELCOME
                    && answer.getInt(answer.length() - Frames.HEADER_BYTES) == 0) {
                done.tryComplete(answer.toString());
                var _ = socket.close();
            }
        });
        var _ = socket.write(greeting);
        return TestCluster.await(done.future());
    }

    @Test
    void members_thatAreToldOfOneAddress_findEachOtherAndReadTheirNotices() throws Exception {
        MeshEnd a = member("a");
        Seed seed = new Seed(new Endpoint("localhost", a.mesh().address().port()), false);
        MeshEnd b = member("b", "b", AGREED, seed);
        MeshEnd different = member("c", "c", Map.of("locks.shards", "16"), seed);

        awaitConnected(a, "b");
        a.run(() -> {
            a.mesh().setNotice("at", "home");
            return a;
        });

        DiscoveredMember told = new DiscoveredMember(
                "a",
                "a",
                Optional.of(Map.of("at", "home", "address", a.mesh().address().toString())));
        awaitUntil("the notice at a member", () -> b.neighbours().equals(List.of(told)));
        awaitUntil(
                "the notice at one that is refused",
                () -> different.neighbours().equals(List.of(told)));
        assertThat(different.connected()).isEmpty();
        assertThat(b.run(b.mesh()::hasSearched)).isTrue();
    }

    @Test
    @Tag("slow")
    void member_thatCanBeReachedInOneDirectionOnly_isNamedOnBothSides() throws Exception {
        MeshEnd a = member("a");
        MeshEnd b = member("b");
        b.connectTo("a", a);
        awaitConnected(a, "b");

        Endpoint blocked = new Endpoint("127.0.0.1", TestCluster.freePorts(1).remove());
        a.run(() -> {
            a.mesh().connectTo(List.of(new Peer("b", "b", blocked)));
            return a;
        });

        awaitUntil(
                "the notice of a at b",
                () -> b.neighbours().stream()
                        .anyMatch(told -> told.notices()
                                .orElseThrow()
                                .getOrDefault("blocked", "")
                                .equals("b")));
        a.connectTo("b", b);
        awaitUntil(
                "the end of it",
                () -> b.neighbours().stream()
                        .anyMatch(told -> "".equals(told.notices().orElseThrow().get("blocked"))));
        assertThat(b.closed).isEmpty();
    }

    @Test
    void seed_whereAMemberStartsLater_isFoundThen() throws Exception {
        int port = TestCluster.freePorts(1).remove();
        MeshEnd early = member("early", "early", AGREED, new Seed(new Endpoint("127.0.0.1", port), false));
        awaitUntil("the first dial", () -> {
            try {
                return early.run(early.mesh()::hasSearched);
            } catch (Exception failure) {
                throw new IllegalStateException(failure);
            }
        });

        ends.add(MeshEnd.open(vertx, "late", "late", AGREED, List.of(), port));

        awaitConnected(early, "late");
    }

    @Test
    void consensusMessage_onABusyLoop_leavesBeforeTheLoopIsFree() throws Exception {
        Vertx other = Vertx.vertx(); // The meshes of one Vert.x share a loop.
        try {
            MeshEnd a = member("a");
            MeshEnd b = MeshEnd.open(other, "b", "b", AGREED, List.of());
            b.connectTo("a", a);
            awaitConnected(a, "b");

            // The loop stays in this one task until a message has arrived.
            List<String> arrived = a.run(() -> {
                awaitUntil(
                        "a message",
                        () -> a.mesh().send("b", Traffic.CONSENSUS, Buffer.buffer("vote")) && !b.messages.isEmpty());
                return List.copyOf(b.messages);
            });

            assertThat(arrived).startsWith("a CONSENSUS vote");
        } finally {
            other.close().await();
        }
    }
}
