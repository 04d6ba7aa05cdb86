package dev.carabiner.api.security;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.EntityContext;
import dev.carabiner.EntityOptions;
import dev.carabiner.EntityType;
import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.ThreeMembers;
import dev.carabiner.TypedEntities;
import dev.carabiner.TypedEntity;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.client.ClientOptions;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.access.NewToken;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests who may send to entities, and how much, at a member that authenticates its callers. */
@ExtendWith(VertxExtension.class)
final class EntityAccessIT {
    private static final NewToken ALICE =
            NewToken.of("alice", List.of("entity:send:callers/alice", "lock:write"), Optional.empty());
    private static final EntityType<String, String> CALLERS =
            EntityType.of("callers", String.class, String.class).openToClients(String.class);
    private static final Promise<String> END_OF_THE_WAIT = Promise.promise();

    private static ThreeMembers cluster;
    private static Vertx vertx;
    private static String url;

    @BeforeAll
    static void start(Vertx unclustered, @TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("tokens.yaml"), "tokens:\n" + ALICE.yaml());
        cluster = ThreeMembers.start(1, 0, Map.of("auth.mode", "tokens", "auth.tokens", file.toString()));
        vertx = unclustered;
        url = cluster.member(0).http();
        await(cluster.member(0)
                .keyed()
                .entities(
                        CALLERS,
                        EntityOptions.defaults().withPartitions(1).withTtl(TestCluster.TIMEOUT),
                        EntityAccessIT::load)
                .ready());
    }

    /** A gateway that first looks for a host gives it 2 s to respond, which a flood or a stall can use up. */
    @BeforeEach
    void awaitRoute() {
        awaitUntil("a route to the host", () -> post("alice").statusCode() != 503);
    }

    private static Future<TypedEntity<String, String>> load(EntityContext context) {
        return Future.succeededFuture(message -> message.equals("wait")
                ? END_OF_THE_WAIT.future()
                : Future.succeededFuture(context.caller().orElseThrow()));
    }

    @AfterAll
    static void stop() throws Exception {
        END_OF_THE_WAIT.tryComplete("");
        cluster.close();
    }

    @Test
    void overAWebSocket_theHandlerLearnsTheSubject_andOtherKeysAreForbidden() {
        CarabinerClient client = connect();
        TypedEntities<String, String> callers = client.entities(CALLERS);

        assertThat(await(callers.request("alice", "who"))).isEqualTo("alice");
        assertThat(failureOf(callers.request("bob", "who")))
                .hasFieldOrPropertyWithValue("failureCode", 403)
                .hasFieldOrPropertyWithValue("retryable", false);
        await(client.close());
    }

    @Test
    void overHttp_theHandlerLearnsTheSubject_andOtherKeysAreForbidden() {
        assertThat(new JsonObject(post("alice").body())).isEqualTo(JsonObject.of("reply", "alice"));
        assertThat(post("bob").statusCode()).isEqualTo(403);
    }

    @Test
    void overTheBridge_theHandlerLearnsTheSubject_andOtherKeysAreForbidden() {
        WebSocketClient client = vertx.createWebSocketClient();
        WebSocket socket = await(client.connect(new WebSocketConnectOptions()
                .setHost("127.0.0.1")
                .setPort(URI.create(url).getPort())
                .setURI("/eventbus/websocket")
                .addHeader("Authorization", "Bearer " + ALICE.token())));

        assertThat(askBridge(socket, "alice").getJsonObject("body")).isEqualTo(JsonObject.of("reply", "alice"));
        assertThat(askBridge(socket, "bob").getInteger("failureCode")).isEqualTo(403);
        await(client.close());
    }

    @Test
    void flood_isRefusedBeyondTheBound_andLeavesRoomForLeases() {
        CarabinerClient client = connect();
        Lease lease =
                await(client.locks().acquire("held", LockOptions.defaults().waitingFor(Duration.ofSeconds(30))));

        List<Future<String>> flood = IntStream.range(0, 11_000)
                .mapToObj(i -> client.entities(CALLERS).request("alice-waits", "wait", Duration.ofMinutes(5)))
                .toList();
        awaitUntil("the last is refused", () -> flood.get(flood.size() - 1).isComplete());

        assertThat(flood.get(flood.size() - 1).cause()).hasFieldOrPropertyWithValue("failureCode", 429);
        assertThat(await(client.entities(CALLERS).request("alice", "who"))).isEqualTo("alice");
        await(lease.renew());
        await(lease.release());
        END_OF_THE_WAIT.complete("done");
        awaitUntil("all have ended", () -> flood.stream().allMatch(Future::isComplete));
        assertThat(flood.stream().filter(Future::succeeded).count()).isBetween(1_000L, 10_000L);
        await(client.close());
    }

    private static CarabinerClient connect() {
        // A client that leaves a silent member fails the messages that are in flight.
        return await(CarabinerClient.connect(
                vertx, ClientOptions.of(url).withCredential(ALICE.token()).withSilence(TestCluster.TIMEOUT)));
    }

    private static Throwable failureOf(Future<?> call) {
        return await(call.transform(outcome -> Future.succeededFuture(outcome.cause())));
    }

    private static HttpResponse<String> post(String key) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + "/v1/entities/callers/" + key))
                .header("Authorization", "Bearer " + ALICE.token())
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"message\":\"who\"}"))
                .build();
        return HttpClient.newHttpClient()
                .sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .join();
    }

    private static JsonObject askBridge(WebSocket socket, String key) {
        Promise<JsonObject> answer = Promise.promise();
        socket.textMessageHandler(text -> answer.tryComplete(new JsonObject(text)));
        JsonObject args = JsonObject.of("entity", "callers", "key", key, "message", "who");
        JsonObject request = JsonObject.of("type", "send", "address", "carabiner", "replyAddress", key)
                .put("body", JsonObject.of("op", "entity.request", "args", args));
        await(socket.writeTextMessage(request.encode()));
        return await(answer.future());
    }
}
