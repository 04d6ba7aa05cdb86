package dev.carabiner.examples.store;

import static dev.carabiner.cluster.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.ring.HashRing;
import dev.carabiner.ring.RingHash;
import dev.carabiner.ring.RingMember;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the replicas of the store on one event bus, and breaks their handovers off at chosen messages. */
final class HandoverTest {
    private static final Placement NONE = Placement.none(HashRing.of(RingHash.XXH3, 8, List.of()), 2);
    private static final List<String> KEYS =
            IntStream.range(0, 40).mapToObj(i -> "key/" + i).toList();

    private final Vertx vertx = Vertx.vertx();
    private final Map<String, Replica> replicas = new TreeMap<>();
    /** The messages that do not arrive, each as its operation and address. */
    private final Set<String> lost = ConcurrentHashMap.newKeySet();

    private long token;

    HandoverTest() {
        vertx.eventBus().addInboundInterceptor(delivery -> {
            if (delivery.message().body() instanceof JsonObject body
                    && lost.contains(
                            body.getString("op") + " " + delivery.message().address())) {
                delivery.message().fail(0, "lost");
            } else {
                delivery.next();
            }
        });
    }

    @AfterEach
    void close() {
        await(vertx.close());
    }

    @ParameterizedTest
    @ValueSource(strings = {"freeze", "copy", "take", "resume"})
    void handover_brokenOffAtAnyMember_andThenWithoutAnyOne_leavesEachKeyOnExactlyItsReplicas(String op) {
        List<String> names = List.of("a", "b", "c", "d");
        for (String cutOff : names) {
            for (String victim : names) {
                startWithAllKeys();
                start("d");
                lost.add(op + " store/" + cutOff);
                await(handOver().otherwiseEmpty());
                lost.clear();
                kill(victim);

                await(handOver());

                assertKeysArePlaced();
            }
        }
    }

    @Test
    void handover_afterARestartUnderTheSameName_refillsThatMember() {
        startWithAllKeys();
        kill("b");
        start("b");

        await(handOver());

        assertKeysArePlaced();
    }

    @Test
    void handover_afterAsManyDeathsAsReplicas_isRefused() {
        startWithAllKeys();
        List.of("a", "b").forEach(this::kill);
        start("a");

        assertThatThrownBy(() -> await(handOver())).hasStackTraceContaining("no replica left");
        assertThat(replicas.values()).allMatch(Replica::isFrozen);
    }

    @Test
    void handover_withoutAllMembersThatHaveResumed_isRefused() {
        startWithAllKeys();
        start("d");
        lost.addAll(List.of("resume store/b", "resume store/c"));
        await(handOver().otherwiseEmpty());
        lost.clear();
        List.of("a", "d").forEach(this::kill);

        assertThatThrownBy(() -> await(handOver())).hasStackTraceContaining("no replica left");
    }

    @Test
    void put_duringOrAfterALaterHandover_isRefused() {
        startWithAllKeys();
        Placement old = replicas.get("a").placement;
        lost.addAll(List.of("resume store/a", "resume store/b", "resume store/c"));
        await(handOver().otherwiseEmpty());
        assertThatThrownBy(() -> put(old, "key/0", 2)).hasStackTraceContaining("follows the handover");

        lost.clear();
        await(handOver());

        assertThatThrownBy(() -> put(old, "key/0", 2)).hasStackTraceContaining("follows the handover");
    }

    @Test
    void put_afterThatOfALaterHolder_isRefused_alsoByANewReplica() {
        startWithAllKeys();
        put(replicas.get("a").placement, "key/0", 3);
        for (String name : replicas.get("a").placement.replicasOf("key/0")) {
            kill(name);
            start(name);
            await(handOver());
        }

        assertThatThrownBy(() -> put(replicas.get("a").placement, "key/0", 2))
                .hasStackTraceContaining("token: 2 (expected: at least 3)");
    }

    private void startWithAllKeys() {
        List.copyOf(replicas.keySet()).forEach(this::kill);
        List.of("a", "b", "c").forEach(this::start);
        await(handOver());
        KEYS.forEach(key -> put(replicas.get("a").placement, key, 1));
    }

    private void start(String name) {
        replicas.put(name, new Replica(name, NONE));
        var _ = await(vertx.deployVerticle(replicas.get(name)));
    }

    private void kill(String name) {
        await(vertx.undeploy(replicas.remove(name).deploymentID()));
    }

    private HashRing ring() {
        return NONE.ring()
                .withMembers(replicas.keySet().stream()
                        .map(name -> new RingMember(
                                name,
                                name.equals("d") ? 2 : 1,
                                Optional.of(name).filter("c"::equals)))
                        .toList());
    }

    private Future<Void> handOver() {
        return Handover.run(vertx, ++token, NONE, ring()).mapEmpty();
    }

    private void put(Placement placement, String key, long lease) {
        JsonObject request = JsonObject.of("op", "put", "handover", placement.handover(), "key", key)
                .mergeIn(new Replica.Entry(key, lease, lease).toJson());
        var _ = await(Replica.ask(vertx, placement.replicasOf(key), request, Duration.ofMinutes(1)));
    }

    private void assertKeysArePlaced() {
        HashRing ring = ring();
        for (String key : KEYS) {
            assertThat(replicas.keySet())
                    .filteredOn(name -> replicas.get(name).entries.containsKey(key))
                    .allMatch(
                            name -> replicas.get(name).entries.get(key).value().equals(key))
                    .hasSameElementsAs(
                            ring.replicas(key, 2).stream().map(RingMember::name).toList());
        }
        assertThat(replicas.values()).noneMatch(Replica::isFrozen);
    }
}
