package dev.carabiner.internal.gateway.ws;

import static dev.carabiner.internal.gateway.ScriptedOperations.echo;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.gateway.Await;
import dev.carabiner.internal.gateway.RawPeer;
import dev.carabiner.internal.gateway.ScriptedOperations;
import dev.carabiner.internal.gateway.server.GatewaySettings;
import dev.carabiner.internal.gateway.server.ScriptedGateways;
import dev.carabiner.internal.gateway.server.TestGatewaySettings;
import dev.carabiner.internal.operations.Session.Close;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests that what keeps or ends a lease passes a crowd of acquires. */
@ExtendWith(VertxExtension.class)
class RenewalPriorityIT {
    private static final int WAIT_MILLIS = 600_000;

    private final ScriptedOperations operations = new ScriptedOperations();
    private Vertx vertx;
    private int port;

    @BeforeEach
    void begin(Vertx unclustered) {
        vertx = unclustered;
    }

    @Test
    void upkeep_behindMinutesOfAcquires_passesOnEveryConnection() throws Exception {
        open(OptionalInt.of(5));
        try (RawPeer peer = crowded();
                RawPeer other = connected()) {
            for (String verb : List.of("renew", "downgrade", "release", "cancel")) {
                send(peer, "lock." + verb, lease(verb));
                assertThat(result(peer).getString("op")).isEqualTo("lock." + verb);
                assertThat(post("/v1/locks/http-" + verb + "/" + verb, JsonObject.of("leaseId", "1")))
                        .isEqualTo(200);
            }
            JsonObject renewed =
                    JsonObject.of("renewed", 1, "ttl", 30_000, "otherTtl", JsonArray.of(), "failed", JsonArray.of());
            operations.scripts.put("lock.renewAll", args -> Future.succeededFuture(renewed));
            JsonObject bulk = JsonObject.of("leases", JsonArray.of(lease("bulk")));
            send(peer, "lock.renewAll", bulk);
            assertThat(result(peer)).isEqualTo(renewed);
            assertThat(post("/v1/leases/renew", bulk)).isEqualTo(200);
            send(other, "lock.renew", lease("other"));
            assertThat(result(other).getString("op")).isEqualTo("lock.renew");
            send(peer, "auth", JsonObject.of("token", "any"));
            assertThat(result(peer)).isEmpty();
        }
    }

    @Test
    void sockets_ofOneClient_takeTurns() throws Exception {
        open(OptionalInt.of(10));
        try (RawPeer peer = crowded();
                RawPeer other = connected()) {
            send(peer, "lock.get", JsonObject.of("lock", "a"));
            for (int i = 0; i < 3; i++) {
                send(other, "lock.acquire", lease("free" + i));
                assertThat(result(other).getString("op")).isEqualTo("lock.acquire");
            }
            assertThat(result(peer).getString("op")).isEqualTo("lock.get");
        }
    }

    @Test
    void sockets_onASlowEventLoop_eachGetSeveralRequestsInATurn() throws Exception {
        open(OptionalInt.of(500));
        AtomicInteger turns = new AtomicInteger();
        operations.scripts.put("lock.cancel", args -> {
            long _ = vertx.setPeriodic(1, id -> {
                turns.incrementAndGet();
                LockSupport.parkNanos(100_000_000);
            });
            return Future.succeededFuture(echo("lock.cancel", args));
        });
        try (RawPeer peer = connected();
                RawPeer other = connected()) {
            for (int i = 0; i < 8_000; i++) {
                send(peer, "lock.acquire", lease("order" + i).put("wait", WAIT_MILLIS));
            }
            send(peer, "lock.cancel", lease("a"));
            assertThat(result(peer).getString("op")).isEqualTo("lock.cancel");

            for (int i = 0; i < 200; i++) {
                send(other, "lock.get", JsonObject.of("lock", "a"));
            }
            for (int i = 0; i < 200; i++) {
                assertThat(result(other).getString("op")).isEqualTo("lock.get");
            }
            assertThat(turns).hasValueLessThan(60);
        }
    }

    @Test
    void close_ofAClientThatGoesOnElsewhere_whileReadingPauses_endsNoLease() throws Exception {
        open(OptionalInt.of(1));
        try (RawPeer peer = connected()) {
            for (int i = 0; i < 10; i++) {
                send(peer, "auth", JsonObject.of("token", "any"));
            }
            peer.sendFrame(true, RawPeer.CLOSE, new byte[] {0x0F, (byte) 0xA0}); // 4000
            peer.socket.shutdownOutput();

            Await.until("closed", () -> !operations.lastSession().closes.isEmpty());
            assertThat(operations.lastSession().closes).containsExactly(Close.BY_SERVER);
        }
    }

    @Test
    void queuedAcquire_cancelledOrOutOfTimeBehindAnother_neverReachesTheOwner() throws Exception {
        open(OptionalInt.of(5));
        try (RawPeer peer = crowded()) {
            send(peer, "lock.acquire", lease("a").put("wait", WAIT_MILLIS));
            send(peer, "lock.cancel", lease("a"));
            assertThat(peer.readJson().getJsonObject("error").getString("code")).isEqualTo("lost");
            assertThat(result(peer).getString("op")).isEqualTo("lock.cancel");

            send(peer, "lock.acquire", lease("b").put("wait", WAIT_MILLIS));
            send(peer, "lock.acquire", lease("b").put("leaseId", "2").put("wait", 100));
            assertSaturated(peer.readJson());
            assertThat(operations.parked).doesNotContainKeys("a", "b");
        }
    }

    @Test
    void queuedWait_outOfTime_passesTheWaitsForOtherLocksLikeATry() throws Exception {
        open(OptionalInt.of(5));
        try (RawPeer peer = crowded()) {
            send(peer, "lock.acquire", lease("free").put("wait", 100));
            Await.until("it reaches the owner", () -> operations.parked.containsKey("free"));
        }
    }

    @Test
    void backlog_behindRequestsInFlight_keepsOrderAndCountsItsTime() throws Exception {
        open(OptionalInt.empty());
        Promise<JsonObject> slow = Promise.promise();
        operations.scripts.put("lock.get", args -> slow.future());
        operations.scripts.put(
                "lock.acquire",
                args -> Future.succeededFuture(echo("lock.acquire", args).put("waited", 0)));
        operations.scripts.put("lock.renew", args -> {
            long _ = vertx.setTimer(20, id -> slow.complete(echo("lock.get", new JsonObject())));
            return Future.succeededFuture(echo("lock.renew", args));
        });
        try (RawPeer peer = connected()) {
            for (int i = 0; i < InFlightLimit.IN_FLIGHT_LIMIT; i++) {
                send(peer, "lock.get", JsonObject.of("lock", "a"));
            }
            send(peer, "lock.acquire", lease("a").put("wait", WAIT_MILLIS));
            send(peer, "lock.release", lease("a"));
            send(peer, "lock.renew", lease("b"));

            List<JsonObject> results = new ArrayList<>();
            for (int i = 0; i < InFlightLimit.IN_FLIGHT_LIMIT + 3; i++) {
                results.add(result(peer));
            }
            results.removeIf(result -> result.getString("op").equals("lock.get"));
            assertThat(results)
                    .map(result -> result.getString("op"))
                    .containsExactly("lock.renew", "lock.acquire", "lock.release");
            JsonObject grant = results.get(1);
            assertThat(grant.getLong("waited"))
                    .isPositive()
                    .isEqualTo(WAIT_MILLIS - grant.getJsonObject("args").getLong("wait"));
        }
    }

    @Test
    void waits_beyondTheBoundInBytes_areRefusedAndReadingGoesOn() throws Exception {
        open(OptionalInt.of(5));
        try (RawPeer peer = crowded()) {
            String padding = "x".repeat(60_000);
            for (long bytes = 0; bytes < SocketBacklog.BYTES_LIMIT; bytes += 2L * padding.length()) {
                send(
                        peer,
                        "lock.acquire",
                        lease("big" + bytes).put("wait", WAIT_MILLIS).put("holder", padding));
            }
            send(peer, "lock.renew", lease("a"));

            JsonObject response = peer.readJson();
            do {
                assertSaturated(response);
                response = peer.readJson();
            } while (!response.getBoolean("ok"));
        }
    }

    @Test
    void renewals_ofNoLease_areLimitedAndDelayNoLiveOne() throws Exception {
        open(OptionalInt.of(5));
        operations.scripts.put(
                "lock.acquire",
                args -> Future.succeededFuture(echo("lock.acquire", args).mergeIn(args)));
        operations.scripts.put(
                "lock.renew",
                args -> args.getString("lock").equals("live")
                        ? Future.succeededFuture(echo("lock.renew", args))
                        : Future.failedFuture(new OperationFailure(ErrorCode.LOST, "no such lease")));
        try (RawPeer peer = connected()) {
            send(peer, "lock.acquire", lease("live"));
            assertThat(result(peer).getString("lock")).isEqualTo("live");
            for (int i = 0; i < 1_000; i++) {
                send(peer, "lock.renew", lease("bogus" + i));
            }
            send(peer, "lock.renew", lease("live"));

            for (int lost = 0; !peer.readJson().getBoolean("ok"); lost++) {
                assertThat(lost).isLessThan(200);
            }
            assertThat(post("/v1/locks/live/renew", JsonObject.of("leaseId", "1")))
                    .isEqualTo(200);
            for (int lost = 0; post("/v1/locks/bogus/renew", JsonObject.of("leaseId", "1")) != 429; lost++) {
                assertThat(lost).isLessThan(200);
            }
        }
    }

    private void open(OptionalInt rate) throws Exception {
        GatewaySettings settings =
                TestGatewaySettings.withRate(TestGatewaySettings.of("127.0.0.1", 0, 1, 65_536, 65_536, 100), rate);
        port = ScriptedGateways.open(vertx, operations, settings).actualPort();
    }

    private RawPeer connected() throws Exception {
        return ScriptedGateways.connected(operations, port, 64 << 10);
    }

    /** Opens a socket with a long backlog of waits, which a ping has confirmed as read. */
    private RawPeer crowded() throws Exception {
        RawPeer peer = connected();
        for (int i = 0; i < 1_000; i++) {
            send(peer, "lock.acquire", lease("order" + i).put("wait", WAIT_MILLIS));
        }
        send(peer, "ping", JsonObject.of());
        assertThat(result(peer)).isEmpty();
        return peer;
    }

    private int post(String path, JsonObject body) throws Exception {
        return RawPeer.request(port, "POST", path, body.encode(), "Host: localhost:" + port)
                .status();
    }

    private static void send(RawPeer peer, String op, JsonObject args) throws Exception {
        peer.sendText(JsonObject.of("id", op, "op", op, "args", args).encode());
    }

    private static JsonObject result(RawPeer peer) throws Exception {
        JsonObject response = peer.readJson();
        assertThat(response.getBoolean("ok")).as(response.encode()).isTrue();
        return response.getJsonObject("result");
    }

    private static void assertSaturated(JsonObject response) {
        JsonObject error = response.getJsonObject("error");
        assertThat(error.getString("code")).isEqualTo("too_many");
        assertThat(error.getJsonObject("details").getInteger("retryAfter")).isEqualTo(1);
    }

    private static JsonObject lease(String lock) {
        return JsonObject.of("lock", lock, "leaseId", "1");
    }
}
