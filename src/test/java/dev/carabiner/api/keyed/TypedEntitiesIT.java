package dev.carabiner.api.keyed;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.ChildProcess;
import dev.carabiner.EntityOptions;
import dev.carabiner.EntityType;
import dev.carabiner.KeyedException.Reason;
import dev.carabiner.SharedMembers;
import dev.carabiner.TestJvm;
import dev.carabiner.ThreeMembers;
import dev.carabiner.TypedEntities;
import dev.carabiner.api.keyed.Counter.Add;
import dev.carabiner.client.BlockingClient;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.client.ClientOptions;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests typed entities at the first member, through the others and their gateways. */
@ExtendWith(SharedMembers.class)
final class TypedEntitiesIT {
    /** Its lease outlasts a stall of the machine. */
    private static final EntityOptions ONE =
            EntityOptions.defaults().withPartitions(1).withTtl(TestCluster.TIMEOUT);

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final ThreeMembers cluster;
    private final String url;
    private final String name = "c" + UUID.randomUUID();
    private final EntityType<Counter.Command, String> type = Counter.type(name);
    private final List<String> story = new CopyOnWriteArrayList<>();
    private final TypedEntities<Counter.Command, String> host;

    TypedEntitiesIT(ThreeMembers cluster) {
        this.cluster = cluster;
        this.url = cluster.urls().get(1);
        this.host = cluster.member(0)
                .keyed()
                .entities(type.openToClients(Counter.Open.class), ONE, context -> Counter.load(context, story));
    }

    @BeforeEach
    void awaitHost() {
        await(host.ready());
        awaitRoutes(name);
    }

    @AfterEach
    void closeHost() {
        await(host.close());
    }

    /**
     * Waits until all gateways reach the host, with a message that loads nothing. A gateway that first
     * looks for a host gives it 2 s to respond.
     */
    private void awaitRoutes(String entity) {
        cluster.urls()
                .forEach(member -> assertThat(postUntilDelivered(member, entity, "a", "{'message':[]}")
                                .statusCode())
                        .isEqualTo(400));
    }

    /** Repeats a request that was not delivered, as a caller may. */
    private static HttpResponse<String> postUntilDelivered(String member, String entity, String key, String body) {
        List<HttpResponse<String>> responses = new ArrayList<>();
        awaitUntil("a response other than 503", () -> {
            HttpResponse<String> response = post(member, entity, key, body);
            return response.statusCode() != 503 && responses.add(response);
        });
        return responses.get(0);
    }

    private CarabinerClient connect() {
        // A client that leaves a silent member fails the messages that are in flight.
        return await(CarabinerClient.connect(
                cluster.member(2).vertx(), ClientOptions.of(url).withSilence(TestCluster.TIMEOUT)));
    }

    private static Throwable failureOf(Future<?> call) {
        return await(call.transform(outcome -> Future.succeededFuture(outcome.cause())));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException | InterruptedException failure) {
            throw new AssertionError(failure);
        }
    }

    private HttpResponse<String> post(String entity, String key, String body) {
        return post(url, entity, key, body);
    }

    private static HttpResponse<String> post(String member, String entity, String key, String body) {
        return send(HttpRequest.newBuilder(URI.create(member + "/v1/entities/" + entity + "/" + key))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"'))));
    }

    @Test
    void everyWayIn_reachesOneInstance(@TempDir Path folder) throws Exception {
        CarabinerClient client = connect();
        JsonObject onTheBus =
                JsonObject.of("entity", name, "key", "a", "message", JsonObject.of("type", "Add", "amount", 1));
        try (BlockingClient blocking = BlockingClient.connect(url)) {
            assertThat(await(host.request("a", new Add(1)))).isEqualTo("1");
            assertThat(await(cluster.member(2).keyed().entities(type).request("a", new Add(1))))
                    .isEqualTo("2");
            assertThat(await(client.entities(type).request("a", new Add(1)))).isEqualTo("3");
            assertThat(blocking.request(type, "a", new Add(1))).isEqualTo("4");
            assertThat(post(name, "a", "{'message':{'type':'Add','amount':1,'later':true}}")
                            .body())
                    .contains("message.later: unknown field (expected: one of [amount])");
            assertThat(post(name, "a", "{'message':{'type':'Add','amount':1}}").body())
                    .isEqualToIgnoringWhitespace("{\"reply\":\"5\"}");
            assertThat(await(cluster.member(2)
                                    .vertx()
                                    .eventBus()
                                    .request("carabiner", JsonObject.of("op", "entity.request", "args", onTheBus)))
                            .body())
                    .isEqualTo(JsonObject.of("reply", "6"));
            try (ChildProcess command = ChildProcess.start(
                    folder,
                    Map.of(),
                    "request",
                    name,
                    "a",
                    "{\"type\":\"Add\",\"amount\":1}",
                    "--wait=20s",
                    "--url",
                    url)) {
                assertThat(command.awaitExit(TestJvm.TIMEOUT)).isZero();
                assertThat(command.out()).containsExactly("\"7\"");
            }
            assertThat(blocking.request(type, "a", new Counter.WhoAmI())).startsWith("client , token ");
            assertThat(await(host.request("a", new Counter.WhoAmI()))).startsWith("member, token ");
        } finally {
            await(client.close());
        }
    }

    @Test
    void messagesOfAClient_toOneKey_keepTheirOrder() {
        CarabinerClient client = connect();

        List<Future<String>> replies = IntStream.range(0, 2_000)
                .mapToObj(i -> client.entities(type).request("a", new Add(1)))
                .toList();

        IntStream.range(0, 2_000).forEach(i -> assertThat(await(replies.get(i))).isEqualTo("" + (i + 1)));
        await(client.close());
    }

    @Test
    void failures_areTheSameInAMemberAndAClient_butAClientLearnsNothingOfTheCode() {
        CarabinerClient client = connect();
        for (var sender : List.of(cluster.member(1).keyed().entities(type), client.entities(type))) {
            assertFails(sender.request("a", new Counter.Refuse()), Reason.HANDLER, 409);
            assertFails(sender.request("a", new Counter.Throw()), Reason.HANDLER, 500);
            assertFails(sender.request("broken", new Add(1)), Reason.UNAVAILABLE, 503);
        }
        assertFails(client.entities(type).request("a", new Counter.End()), Reason.HANDLER, 400);
        assertThat(failureOf(client.entities(type).request("a", new Counter.Throw())))
                .hasMessageNotContaining("secret");
        assertThat(failureOf(client.entities(type).request("broken", new Add(1))))
                .hasMessageNotContaining("secret");
        await(client.close());
    }

    private static void assertFails(Future<?> request, Reason reason, int code) {
        assertThat(failureOf(request))
                .hasFieldOrPropertyWithValue("reason", reason)
                .hasFieldOrPropertyWithValue("failureCode", code);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {}                                             | message
            {'message':{'type':'End'}}                     | message.type
            {'message':{'type':'Add'}}                     | message.amount
            {'message':{'type':'Add','amount':1e30}}       | message.amount
            {'message':{'type':'WhoAmI'},'caller':'root'}  | caller
            {'message':{'type':'WhoAmI'},'wait':0}         | wait
            """)
    void badInput_namesItsField_andLoadsNothing(String body, String field) {
        HttpResponse<String> response = post(name, "a", body);

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(new JsonObject(response.body())
                        .getJsonObject("error")
                        .getJsonObject("details")
                        .getString("field"))
                .isEqualTo(field);
        assertThat(story).isEmpty();
    }

    @Test
    void message_ofUpTo64Levels_passesEveryGateway_andADeeperOneIsNamed() {
        IntFunction<String> args = levels -> "{\"message\":{\"type\":\"Add\",\"amount\":1,\"deep\":"
                + "[".repeat(levels - 1) + "]".repeat(levels - 1) + "}}";
        CarabinerClient client = connect();
        IntFunction<Future<JsonObject>> call = levels -> client.call(
                "entity.request",
                new JsonObject(args.apply(levels)).put("entity", name).put("key", "a"));

        String fromTheHost = "message.deep: unknown field";
        assertThat(failureOf(call.apply(64))).hasMessageStartingWith(fromTheHost);
        assertThat(post(name, "a", args.apply(64)).body()).contains(fromTheHost);
        assertThat(failureOf(call.apply(65))).hasMessageStartingWith("message: nested too deeply");
        assertThat(post(name, "a", args.apply(65)).body()).contains("message: nested too deeply");
        await(client.close());
    }

    @Test
    void failedLoad_isMarked_soThatClientsStayWithTheirMember() {
        JsonObject error = new JsonObject(
                        post(name, "broken", "{'message':{'type':'WhoAmI'}}").body())
                .getJsonObject("error");

        assertThat(error.getJsonObject("details")).isEqualTo(JsonObject.of("delivered", false, "loadFailed", true));
    }

    @Test
    void entities_thatAreUnknownOrNotOpen_areRefusedAtOnce() {
        var closed = cluster.member(0)
                .keyed()
                .entities(Counter.type(name + "-closed"), ONE, context -> Counter.load(context, story));
        await(closed.ready());

        for (String entity : List.of("unknown", name + "-closed")) {
            HttpResponse<String> response = postUntilDelivered(url, entity, "a", "{'message':{'type':'WhoAmI'}}");
            assertThat(response.statusCode()).isEqualTo(400);
            assertThat(response.body()).contains("entity: ", "opened to clients");
        }
        assertThat(post(name, "k".repeat(1_025), "{'message':1}").body()).contains("key: 1025 characters");
        await(closed.close());
    }

    @Test
    void messageWithoutAReplyInTime_isInternal_andAClosedClientSaysWhatItKnows() {
        EntityType<String, Void> slow =
                EntityType.of(name + "-slow", String.class, Void.class).openToClients(String.class);
        Promise<Void> end = Promise.promise();
        var slowHost = cluster.member(0)
                .keyed()
                .entities(
                        slow,
                        ONE,
                        context -> Future.succeededFuture(message -> {
                            story.add(message);
                            return end.future();
                        }));
        awaitRoutes(slow.name());
        CarabinerClient client = connect();
        Future<Void> sent = client.entities(slow).request("a", "once");
        awaitUntil("it has arrived", () -> story.contains("once"));

        assertThat(postUntilDelivered(url, slow.name(), "b", "{'message':'late','wait':500}")
                        .statusCode())
                .isEqualTo(500);
        JsonObject withoutWait = JsonObject.of("entity", slow.name(), "key", "c", "message", "on the bus");
        Supplier<Future<?>> onTheBus = () -> cluster.member(2)
                .vertx()
                .eventBus()
                .request(
                        "carabiner",
                        JsonObject.of("op", "entity.request", "args", withoutWait),
                        new DeliveryOptions().setSendTimeout(20_000).addHeader("timeout", "1000"));
        awaitUntil("a delivery within the time-out", () -> {
            Throwable failure = failureOf(onTheBus.get());
            assertThat(failure).hasMessageMatching("(internal|unavailable): .*");
            return String.valueOf(failure.getMessage()).startsWith("internal: ");
        });
        await(client.close());

        assertFails(sent, Reason.TIMEOUT, 408);
        assertFails(client.entities(slow).request("a", "never"), Reason.UNAVAILABLE, 503);
        end.complete();
        await(slowHost.close());
        assertThat(story).containsOnlyOnce("once").doesNotContain("never");
    }

    record Item(Optional<String> note) {}

    record Batch(List<Item> items) {}

    @Test
    void wideMessages_thatAHostKeeps_countWithTheirParsedSize() {
        EntityType<Batch, Void> wide =
                EntityType.of(name + "-wide", Batch.class, Void.class).openToClients(Batch.class);
        Promise<Void> end = Promise.promise();
        var wideHost = cluster.member(0)
                .keyed()
                .entities(
                        wide,
                        ONE,
                        context -> Future.succeededFuture(batch -> {
                            story.add("batch");
                            return end.future();
                        }));
        awaitRoutes(wide.name());
        // 372 kB of text and 11 MB as a tree, so that nine exceed the 64 MiB of a host.
        String body = "{'wait':500,'message':{'items':[" + "{},".repeat(124_000) + "{}]}}";

        awaitUntil(
                "a refusal",
                () -> post(wide.name(), "key" + story.size(), body).body().contains("too many bytes")
                        || story.size() > 9);

        assertThat(story).hasSizeLessThan(9);
        end.complete();
        await(wideHost.close());
    }

    @Test
    void hostsAndMetrics_showTheInstances() {
        List.of("a", "b")
                .forEach(key -> assertThat(await(host.request(key, new Add(1)))).isEqualTo("1"));
        assertThatThrownBy(() -> await(host.request("a", new Counter.Refuse()))).hasStackTraceContaining("not today");

        awaitUntil(
                "two instances",
                () -> new JsonObject(send(HttpRequest.newBuilder(URI.create(url + "/v1/entities/" + name)))
                                .body())
                        .getJsonArray("hosts")
                        .equals(JsonArray.of(JsonObject.of(
                                "member", "member-1", "partitions", 1, "instances", 2, "waiting", 0, "open", true))));
        assertThat(send(HttpRequest.newBuilder(URI.create(cluster.urls().get(0) + "/metrics")))
                        .body())
                .contains(
                        "carabiner_entity_instances{entity=\"" + name + "\"} 2",
                        "carabiner_entity_step_seconds_count{entity=\"" + name
                                + "\",outcome=\"refused\",step=\"handle\"} 1");
    }
}
