package dev.carabiner.api.locks;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.HttpMember;
import dev.carabiner.OperationFailure;
import dev.carabiner.TestClient;
import dev.carabiner.ThreeMembers;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.internal.access.NewToken;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests {@code after} and {@code lock.downgrade} behind each gateway, on three members that authenticate callers. */
@ExtendWith(VertxExtension.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class KeepAndDowngradeIT {
    private static final NewToken ALICE = NewToken.of("alice", List.of("lock:write", "lock:read"), Optional.empty());
    private static final NewToken BOB = NewToken.of("bob", List.of("lock:write"), Optional.empty());
    private static final NewToken ALICE_READING = NewToken.of("alice", List.of("lock:read"), Optional.empty());
    private static final NewToken OPS = NewToken.of("ops", List.of("admin"), Optional.empty());
    private static final long LONG = Duration.ofMinutes(10).toMillis();
    private static final HttpClient HTTP_CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static final Map<NewToken, CarabinerClient> SOCKETS = new HashMap<>();
    private static final Queue<JsonObject> WATCHED = new ConcurrentLinkedQueue<>();
    private static final Queue<JsonObject> PUBLISHED = new ConcurrentLinkedQueue<>();
    private static final Queue<JsonObject> LOSSES = new ConcurrentLinkedQueue<>();
    private static ThreeMembers cluster;

    /** Each answers with a result, or with an error in the form that it has over HTTP. */
    enum Gateway {
        HTTP,
        WEBSOCKET,
        EVENT_BUS;

        Future<JsonObject> call(NewToken caller, String op, JsonObject args) {
            return switch (this) {
                case HTTP -> overHttp(caller, op, args);
                case WEBSOCKET -> socket(caller).call(op, args).otherwise(Gateway::error);
                case EVENT_BUS ->
                    TestClient.bus(cluster.member(0)).call(op, args).otherwise(Gateway::error);
            };
        }

        JsonObject answer(NewToken caller, String op, JsonObject args) {
            return HttpMember.settled(() -> await(call(caller, op, args)));
        }

        @CanIgnoreReturnValue
        JsonObject ask(String op, JsonObject args) {
            JsonObject answer = answer(ALICE, op, args);
            assertThat(HttpMember.errorCode(answer)).as("%s: %s", op, answer).isEmpty();
            return answer;
        }

        /** Returns {@code code: message}. */
        String refusal(String op, JsonObject args) {
            JsonObject answer = answer(ALICE, op, args);
            assertThat(HttpMember.errorCode(answer)).as("%s: %s", op, answer).isNotEmpty();
            return HttpMember.errorCode(answer) + ": "
                    + answer.getJsonObject("error").getString("message");
        }

        private static Future<JsonObject> overHttp(NewToken caller, String op, JsonObject args) {
            JsonObject body = args.copy();
            String lock = cluster.member(0).http() + "/v1/locks/" + body.remove("lock");
            HttpRequest.Builder request = op.equals("lock.get")
                    ? HttpRequest.newBuilder(URI.create(lock))
                    : HttpRequest.newBuilder(URI.create(lock + op.replace("lock.", "/")))
                            .POST(HttpRequest.BodyPublishers.ofString(body.encode()));
            request.header("Authorization", "Bearer " + caller.token()).header("Content-Type", "application/json");
            return Future.fromCompletionStage(HTTP_CLIENT.sendAsync(request.build(), BodyHandlers.ofString()))
                    .map(response -> new JsonObject(response.body()));
        }

        private static JsonObject error(Throwable failure) {
            String text = String.valueOf(failure.getMessage());
            String[] parts = failure instanceof ReplyException
                    ? text.split(": ", 2)
                    : new String[] {((OperationFailure) failure).code().label(), text};
            return JsonObject.of("error", JsonObject.of("code", parts[0], "message", parts[parts.length - 1]));
        }
    }

    @BeforeAll
    static void start(Vertx vertx, @TempDir Path folder) throws Exception {
        List<NewToken> tokens = List.of(ALICE, BOB, ALICE_READING, OPS);
        Path file = Files.writeString(
                folder.resolve("tokens.yaml"),
                tokens.stream().map(NewToken::yaml).collect(Collectors.joining("", "tokens:\n", "")));
        cluster = ThreeMembers.start(
                3, 3, Map.of("auth.mode", "tokens", "auth.tokens", file.toString(), "locks.spread", "true"));
        for (NewToken token : tokens) {
            SOCKETS.put(
                    token,
                    await(CarabinerClient.connect(vertx, cluster.member(1).http(), token.token())));
        }
        socket(ALICE).onEvent((event, data) -> {
            if (event.equals("lock.lost")) {
                LOSSES.add(data);
            }
        });
        socket(OPS).onEvent((event, data) -> {
            if (event.equals("lock.changed")) {
                WATCHED.add(data);
            }
        });
        await(cluster.member(0)
                .vertx()
                .eventBus()
                .<JsonObject>consumer("carabiner.events.locks", message -> PUBLISHED.add(message.body()))
                .completion());
        asAdmin("watch.start", JsonObject.of("topics", JsonArray.of("locks:")));
        // Owners learn of a consumer a moment after its registration, and only an event shows that they have.
        for (String owner : List.of("member-1", "member-2", "member-3")) {
            String probe = ownedBy(owner, "probe");
            awaitUntil("an event of " + owner, () -> {
                Gateway.HTTP.ask("lock.acquire", lease(probe, "p").put("ttl", LONG));
                return PUBLISHED.stream().anyMatch(event -> isOf(probe, event));
            });
        }
    }

    @AfterAll
    static void stop() throws TimeoutException {
        SOCKETS.values().forEach(client -> await(client.close()));
        cluster.close();
    }

    @ParameterizedTest
    @EnumSource
    void releaseAfter_keepsTheLockWhateverItsHolderSends_untilABreak(Gateway gateway) {
        String lock = "kept-" + gateway;
        long token = acquire(gateway, lease(lock, "a"));

        JsonObject released = gateway.ask("lock.release", lease(lock, "a").put("after", LONG));

        assertThat(released).isEqualTo(lease(lock, "a").put("token", token).put("released", true));
        for (long after : List.of(LONG, 2 * LONG, 1L, 0L)) {
            assertThat(gateway.ask("lock.release", lease(lock, "a").put("after", after)))
                    .isEqualTo(released);
        }
        assertThat(gateway.ask("lock.release", lease(lock, "a"))).isEqualTo(released);
        gateway.ask("lock.cancel", lease(lock, "a"));
        for (String op : List.of("lock.renew", "lock.downgrade", "lock.acquire")) {
            assertThat(gateway.refusal(op, lease(lock, "a"))).as(op).startsWith("lost: ");
        }
        assertThat(gateway.ask("lock.check", lock(lock).put("token", token)).getBoolean("current"))
                .isFalse();
        assertThat(gateway.refusal("lock.acquire", lease(lock, "b"))).startsWith("held: ");
        JsonObject holder = onlyHolder(gateway, lock);
        assertThat(holder.getBoolean("kept")).isTrue();
        assertThat(holder.getLong("token")).isEqualTo(token);
        assertThat(holder.getLong("remaining")).isBetween(LONG / 2, LONG);

        Future<JsonObject> next = waiter(gateway, lease(lock, "c"), 1);
        asAdmin("lock.break", lock(lock).put("reason", "test"));

        assertThat(await(next).getLong("token")).isGreaterThan(token);
        assertEvents(lock, "granted", "renewed kept", "broken", "granted");
        assertThat(LOSSES).noneMatch(event -> isOf(lock, event));
    }

    @ParameterizedTest
    @EnumSource
    void releaseAfter_whenTheTimeIsOver_grantsToTheWaiter(Gateway gateway) {
        String lock = "brief-" + gateway;
        long token = acquire(gateway, lease(lock, "a"));
        Future<JsonObject> next = waiter(gateway, lease(lock, "b"), 1);
        long sentNanos = System.nanoTime();
        Future<Long> grantedNanos = next.map(granted -> System.nanoTime());

        gateway.ask("lock.release", lease(lock, "a").put("after", 1_000));

        assertThat(await(next).getLong("token")).isGreaterThan(token);
        assertThat(Duration.ofNanos(await(grantedNanos) - sentNanos)).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
        assertEvents(lock, "granted", "renewed kept", "released", "granted");
        assertThat(LOSSES).noneMatch(event -> isOf(lock, event));
    }

    @ParameterizedTest
    @EnumSource
    void downgrade_letsInTheReadersBeforeTheNextWriter_andHasNoWayBack(Gateway gateway) {
        String lock = "shared-" + gateway;
        long token = acquire(gateway, lease(lock, "writer"));
        Future<JsonObject> reader = waiter(gateway, lease(lock, "reader").put("mode", "shared"), 1);
        Future<JsonObject> writer = waiter(gateway, lease(lock, "next-writer"), 2);
        Future<JsonObject> late = waiter(gateway, lease(lock, "late").put("mode", "shared"), 3);

        JsonObject answer = gateway.ask("lock.downgrade", lease(lock, "writer").put("token", token));

        assertThat(answer).isEqualTo(lease(lock, "writer").put("token", token).put("mode", "shared"));
        assertThat(await(reader).getLong("token")).isGreaterThan(token);
        assertThat(gateway.ask("lock.downgrade", lease(lock, "writer"))).isEqualTo(answer);
        assertThat(gateway.refusal("lock.acquire", lease(lock, "writer").put("ttl", LONG)))
                .startsWith("conflict: ")
                .contains("cannot become exclusive: two readers that tried this would wait for each other");
        JsonObject document = gateway.ask("lock.get", lock(lock));
        assertThat(document.getString("mode")).isEqualTo("shared");
        assertThat(document.getJsonArray("holders")).hasSize(2);
        assertThat(document.getInteger("waiting")).isEqualTo(2);
        assertThat(gateway.ask("lock.renew", lease(lock, "writer")).getLong("token"))
                .isEqualTo(token);
        assertEvents(lock, "granted", "renewed shared", "granted");

        gateway.ask("lock.release", lease(lock, "writer"));
        gateway.ask("lock.release", lease(lock, "reader"));
        long second = await(writer).getLong("token");
        gateway.ask("lock.release", lease(lock, "next-writer"));
        assertThat(await(late).getLong("token")).isGreaterThan(second);
    }

    @ParameterizedTest
    @EnumSource
    void badInput_isRefused_andChangesNothing(Gateway gateway) {
        String lock = "bad-" + gateway;
        String permits = "permits-" + gateway;
        long token = acquire(gateway, lease(lock, "a"));
        long permit = acquire(gateway, lease(permits, "a").put("mode", "permit").put("limit", 3));

        for (Object after : List.of(Duration.ofHours(24).toMillis() + 1, -1, "30s")) {
            assertThat(gateway.refusal("lock.release", lease(lock, "a").put("after", after)))
                    .startsWith("bad_request: after: ");
        }
        JsonObject otherGrant = lease(lock, "a").put("token", token - 1);
        assertThat(gateway.refusal("lock.downgrade", otherGrant)).startsWith("lost: ");
        assertThat(gateway.refusal("lock.release", otherGrant.put("after", LONG)))
                .startsWith("lost: ");
        assertThat(gateway.refusal("lock.downgrade", lease(lock, "nobody"))).startsWith("lost: ");
        assertThat(gateway.refusal("lock.downgrade", lease(permits, "a")))
                .startsWith("conflict: leaseId: a holds permits");

        assertUnchanged(gateway, lock, "exclusive", token);
        assertUnchanged(gateway, permits, "permit", permit);
    }

    /** The event bus has no credentials: its callers are inside the cluster. */
    @ParameterizedTest
    @EnumSource(names = {"HTTP", "WEBSOCKET"})
    void callers_withoutTheScopeOrOfAnotherSubject_areForbidden(Gateway gateway) {
        String lock = "scoped-" + gateway;
        long token = acquire(gateway, lease(lock, "a"));
        JsonObject keep = lease(lock, "a").put("after", LONG);

        for (NewToken caller : List.of(BOB, ALICE_READING)) {
            assertThat(List.of(
                            gateway.answer(caller, "lock.downgrade", lease(lock, "a")),
                            gateway.answer(caller, "lock.release", keep)))
                    .extracting(HttpMember::errorCode)
                    .containsOnly("forbidden");
        }

        assertUnchanged(gateway, lock, "exclusive", token);
        assertThat(gateway.answer(OPS, "lock.downgrade", lease(lock, "a")).getString("mode"))
                .isEqualTo("shared");
        gateway.ask("lock.release", keep);
        assertThat(HttpMember.errorCode(gateway.answer(BOB, "lock.release", keep)))
                .isEqualTo("forbidden");
    }

    @Test
    @Order(Integer.MAX_VALUE) // It leaves two members.
    void keptAndDowngradedLeases_outliveTheDeathOfTheirOwner() {
        Gateway gateway = Gateway.HTTP;
        String kept = ownedBy("member-3", "orphan-kept");
        String shared = ownedBy("member-3", "orphan-shared");
        long keptToken = acquire(gateway, lease(kept, "a"));
        long sharedToken = acquire(gateway, lease(shared, "a"));
        JsonObject released = gateway.ask("lock.release", lease(kept, "a").put("after", LONG));
        gateway.ask("lock.downgrade", lease(shared, "a"));

        ((HazelcastClusterManager) ((VertxInternal) cluster.member(2).vertx()).clusterManager())
                .getHazelcastInstance()
                .getLifecycleService()
                .terminate();

        awaitUntil("new owners", () -> !List.of(owner(kept), owner(shared)).contains("member-3"));
        assertThat(gateway.ask("lock.release", lease(kept, "a"))).isEqualTo(released);
        assertThat(gateway.refusal("lock.renew", lease(kept, "a"))).startsWith("lost: ");
        assertThat(gateway.refusal("lock.acquire", lease(kept, "b"))).startsWith("held: ");
        JsonObject holder = onlyHolder(gateway, kept);
        assertThat(holder.getBoolean("kept")).isTrue();
        assertThat(holder.getLong("token")).isEqualTo(keptToken);
        assertThat(holder.getLong("remaining")).isBetween(LONG / 2, LONG);
        assertUnchanged(gateway, shared, "shared", sharedToken);
    }

    private static long acquire(Gateway gateway, JsonObject lease) {
        return gateway.ask("lock.acquire", lease.put("ttl", LONG).put("wait", 20_000))
                .getLong("token");
    }

    private static Future<JsonObject> waiter(Gateway gateway, JsonObject lease, int position) {
        Future<JsonObject> wait =
                gateway.call(ALICE, "lock.acquire", lease.put("ttl", LONG).put("wait", 60_000));
        JsonObject lock = lock(lease.getString("lock"));
        awaitUntil("the wait", () -> gateway.ask("lock.get", lock).getInteger("waiting") == position);
        return wait;
    }

    private static void assertUnchanged(Gateway gateway, String lock, String mode, long token) {
        assertThat(gateway.ask("lock.get", lock(lock)).getString("mode")).isEqualTo(mode);
        assertThat(onlyHolder(gateway, lock).fieldNames()).doesNotContain("kept");
        assertThat(gateway.ask("lock.renew", lease(lock, "a")).getLong("token")).isEqualTo(token);
    }

    /** Watchers and consumers on the event bus hear the same. */
    private static void assertEvents(String lock, String... expected) {
        for (Queue<JsonObject> heard : List.of(WATCHED, PUBLISHED)) {
            awaitUntil("the events of " + lock, () -> story(heard, lock).size() >= expected.length);
            assertThat(story(heard, lock)).containsExactly(expected);
        }
    }

    /** Leaves out plain renewals: on a busy machine, an acquire is repeated and counts as one. */
    private static List<String> story(Queue<JsonObject> heard, String lock) {
        return heard.stream()
                .filter(event -> isOf(lock, event))
                .map(event -> event.getString("cause")
                        + (event.getBoolean("kept", false) ? " kept" : "")
                        + (event.containsKey("mode") ? " " + event.getString("mode") : ""))
                .filter(line -> !line.equals("renewed"))
                .toList();
    }

    private static boolean isOf(String lock, JsonObject event) {
        return lock.equals(event.getString("lock"));
    }

    private static JsonObject onlyHolder(Gateway gateway, String lock) {
        JsonArray holders = gateway.ask("lock.get", lock(lock)).getJsonArray("holders");
        assertThat(holders).hasSize(1);
        return holders.getJsonObject(0);
    }

    private static String ownedBy(String member, String prefix) {
        return IntStream.range(0, 1_000)
                .mapToObj(i -> prefix + "-" + i)
                .filter(lock -> owner(lock).equals(member))
                .findFirst()
                .orElseThrow();
    }

    private static String owner(String lock) {
        return Gateway.HTTP.ask("lock.get", lock(lock)).getString("owner", "");
    }

    private static void asAdmin(String op, JsonObject args) {
        assertThat(HttpMember.errorCode(Gateway.WEBSOCKET.answer(OPS, op, args)))
                .isEmpty();
    }

    private static CarabinerClient socket(NewToken caller) {
        return Objects.requireNonNull(SOCKETS.get(caller));
    }

    private static JsonObject lock(String name) {
        return JsonObject.of("lock", name);
    }

    private static JsonObject lease(String lock, String id) {
        return lock(lock).put("leaseId", id);
    }
}
