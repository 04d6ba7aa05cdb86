package dev.carabiner.internal.gateway.ws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.gateway.Await;
import dev.carabiner.internal.gateway.RawPeer;
import dev.carabiner.internal.gateway.RawPeer.Response;
import dev.carabiner.internal.gateway.ScriptedOperations;
import dev.carabiner.internal.gateway.server.GatewaySettings;
import dev.carabiner.internal.gateway.server.ScriptedGateways;
import dev.carabiner.internal.gateway.server.TestGatewaySettings;
import dev.carabiner.internal.operations.Session.Close;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests peers that send more than their share of requests. */
@ExtendWith(VertxExtension.class)
class SocketFloodIT {
    private static final int FRAME = 4096;
    private static final SocketTimeouts PATIENT = SocketTimeouts.DEFAULT;

    private final ScriptedOperations operations = new ScriptedOperations();
    private Vertx vertx;
    private int port;

    @BeforeEach
    void begin(Vertx unclustered) {
        vertx = unclustered;
    }

    private void open(SocketTimeouts times, OptionalInt rate) throws Exception {
        GatewaySettings settings =
                TestGatewaySettings.withRate(TestGatewaySettings.of("127.0.0.1", 0, 1, FRAME, 65_536, 100), rate);
        port = ScriptedGateways.open(vertx, operations, settings, times).actualPort();
    }

    @Test
    void waits_overTheBound_areTooManyAndHoldUpNothing() throws Exception {
        open(PATIENT, OptionalInt.empty());
        try (RawPeer peer = connected()) {
            for (int i = 0; i < InFlightLimit.WAIT_LIMIT; i++) {
                peer.sendText(request("" + i, "lock.acquire", "{'lock':'a" + i + "','wait':60000}"));
            }
            assertAlive(peer);
            peer.sendText(request("'over'", "lock.acquire", "{'lock':'b','wait':60000}"));
            JsonObject answer = peer.readJson();
            assertThat(answer.getString("id")).isEqualTo("over");
            assertThat(answer.getJsonObject("error").getString("message"))
                    .isEqualTo("waits: 20001 (expected: at most 20000 on a socket)");
            assertThat(answer.getJsonObject("error").getString("code")).isEqualTo("too_many");
            assertThat(answer.getJsonObject("error").getJsonObject("details").getInteger("retryAfter"))
                    .isEqualTo(1);

            operations.waitFor("a7").complete(ScriptedOperations.echo("lock.acquire", new JsonObject()));
            assertThat(peer.readJson().getInteger("id")).isEqualTo(7);
            assertAlive(peer);
        }
    }

    @Test
    void wait_whilePending_keepsNoParsedArgumentsThatTheBoundInBytesWouldMiss() throws Exception {
        open(PATIENT, OptionalInt.empty());
        Promise<JsonObject> grant = Promise.promise();
        List<WeakReference<JsonObject>> parsed = new CopyOnWriteArrayList<>();
        operations.scripts.put("lock.acquire", args -> {
            parsed.add(new WeakReference<>(args));
            return grant.future();
        });
        try (RawPeer peer = connected()) {
            peer.sendText(request("1", "lock.acquire", "{'lock':'a','wait':60000,'metadata':{'a':[{},{}]}}"));
            assertAlive(peer);

            Await.until("the arguments are collected", () -> {
                System.gc();
                return parsed.get(0).refersTo(null);
            });
            grant.complete(ScriptedOperations.echo("lock.acquire", new JsonObject()));
            assertThat(peer.readJson().getInteger("id")).isEqualTo(1);
        }
    }

    @Test
    void flood_ofRequestsThatTakeTheirTime_isHeldUpAndNotRefused() throws Exception {
        open(PATIENT, OptionalInt.empty());
        int flood = 3 * InFlightLimit.IN_FLIGHT_LIMIT;
        operations.slow = true;
        try (RawPeer peer = connected()) {
            Thread sender = new Thread(() -> {
                try {
                    for (int i = 0; i < flood; i++) {
                        peer.sendText(request("" + i, "lock.get", "{'lock':'a'}"));
                    }
                } catch (java.io.IOException cut) {
                    throw new java.io.UncheckedIOException(cut);
                }
            });
            sender.start();
            Await.until("held up", () -> operations.slowed.size() == InFlightLimit.IN_FLIGHT_LIMIT);
            int most = 0;
            for (int i = 0; i < flood; i++) {
                most = Math.max(most, operations.slowed.size());
                Await.until("the next", () -> !operations.slowed.isEmpty());
                operations.slowed.remove().complete(ScriptedOperations.echo("lock.get", new JsonObject()));
                JsonObject answer = peer.readJson();
                assertThat(answer.getInteger("id")).isEqualTo(i);
                assertThat(answer.getBoolean("ok")).isTrue();
            }
            assertThat(most).isLessThanOrEqualTo(InFlightLimit.IN_FLIGHT_LIMIT);
            sender.join();
        }
    }

    @Test
    void flood_aboveTheRate_isPacedAndNotRefused() throws Exception {
        open(PATIENT, OptionalInt.of(50));
        try (RawPeer peer = connected()) {
            long start = System.nanoTime();
            for (int i = 0; i < 100; i++) {
                peer.sendText(request("" + i, "lock.get", "{'lock':'a'}"));
            }
            for (int i = 0; i < 100; i++) {
                assertThat(peer.readJson().getBoolean("ok")).isTrue();
            }
            // 51 requests pass at once, the last on a borrowed token, and 49 more at 50 a second.
            assertThat(System.nanoTime() - start).isGreaterThan(TimeUnit.MILLISECONDS.toNanos(950));
        }
    }

    @Test
    void flood_ofManySocketsAboveTheRate_isTooManyInTheEnd() throws Exception {
        open(PATIENT, OptionalInt.of(10));
        List<RawPeer> peers = new java.util.ArrayList<>();
        try {
            while (peers.size() < 25) {
                RawPeer peer = new RawPeer(port);
                Response response = peer.upgrade(port);
                if (response.status() == 101) {
                    peers.add(peer);
                } else {
                    // Handshakes count too, and are refused because they cannot be delayed.
                    assertThat(response.errorCode()).isEqualTo("too_many");
                    assertThat(response.header("Retry-After")).isEqualTo("1");
                    peer.close();
                }
            }
            int refused = 0;
            for (RawPeer peer : peers) {
                for (int i = 0; i < 20; i++) {
                    peer.sendText(request("" + i, "lock.get", "{'lock':'a'}"));
                }
            }
            for (RawPeer peer : peers) {
                for (int i = 0; i < 3; i++) {
                    JsonObject answer = peer.readJson();
                    if (!answer.getBoolean("ok")) {
                        JsonObject error = answer.getJsonObject("error");
                        assertThat(error.getString("code")).isEqualTo("too_many");
                        assertThat(error.getJsonObject("details").getInteger("retryAfter"))
                                .isEqualTo(1);
                        refused++;
                    }
                }
            }
            assertThat(refused).isPositive();
        } finally {
            for (RawPeer peer : peers) {
                peer.close();
            }
        }
    }

    @Test
    void peer_floodOfPings_whosePongsAreNeverRead_isCut() throws Exception {
        open(
                new SocketTimeouts(
                        Duration.ofSeconds(20), Duration.ofSeconds(60), Duration.ofMillis(500), Duration.ofMillis(500)),
                OptionalInt.empty());
        try (RawPeer peer = connected(4 << 10)) {
            java.io.ByteArrayOutputStream pings = new java.io.ByteArrayOutputStream();
            for (int i = 0; i < 1_000; i++) {
                pings.write(0x89);
                pings.write(0x80 | 120);
                pings.write(new byte[4 + 120]);
            }
            long sent = 0;
            try {
                while (sent < 1L << 30) {
                    peer.send(pings.toByteArray());
                    sent += pings.size();
                }
            } catch (java.io.IOException cut) {
                // This is expected, long before a gigabyte.
            }
            assertThat(sent).as("how much it takes depends on the machine").isLessThan(1L << 30);
            Await.until("given up", () -> operations.lastSession().closes.equals(List.of(Close.BY_SERVER)));
        }
    }

    private RawPeer connected() throws Exception {
        return connected(64 << 10);
    }

    private RawPeer connected(int receiveBuffer) throws Exception {
        return ScriptedGateways.connected(operations, port, receiveBuffer);
    }

    private static void assertAlive(RawPeer peer) throws Exception {
        peer.sendText(request("'alive'", "cluster.get", "{}"));
        assertThat(peer.readJson().getString("id")).isEqualTo("alive");
    }

    private static String request(String id, String op, String args) {
        return ("{'id':" + id + ",'op':'" + op + "','args':" + args + "}").replace('\'', '"');
    }
}
