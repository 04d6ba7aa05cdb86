package dev.carabiner.internal.hazelcast;

import static dev.carabiner.cluster.TestCluster.await;
import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.multimap.MultiMap;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.cluster.TestCluster.Node;
import dev.carabiner.internal.protocol.ClusterIdentity;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests a member that was away, took the others for dead, and cleans up after them when it is back.
 */
class RegistrationRepairIT {
    private static TestCluster cluster;

    @BeforeAll
    static void start() {
        cluster = TestCluster.start(2, Map.of());
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void entries_deletedByAnother_areThereAgain() {
        Node cleaned = cluster.node(0);
        Node other = cluster.node(1);
        HazelcastInstance cleaner = other.manager().getHazelcastInstance();
        MessageConsumer<String> consumer =
                cleaned.vertx().eventBus().consumer("here", message -> message.reply("heard"));
        await(consumer.completion());
        awaitUntil("an answer", () -> answers(other));

        String node = cleaned.manager().getNodeId();
        cleaner.getMap("__vertx.nodeInfo").remove(node);
        MultiMap<String, Object> consumers = cleaner.getMultiMap("__vertx.subs");
        consumers
                .keySet()
                .forEach(address -> consumers.get(address).stream()
                        .filter(entry -> entry.toString().contains(node))
                        .forEach(entry ->
                                assertThat(consumers.remove(address, entry)).isTrue()));

        awaitUntil("its node", () -> cleaner.getMap("__vertx.nodeInfo").containsKey(node));
        awaitUntil("its consumer", () -> answers(other));
        await(consumer.unregister());
        assertThat(consumers.get("here")).isEmpty();
    }

    /** Vert.x writes its entry again when a member goes, with a value that it may have read long before. */
    @Test
    void choice_overwrittenByAnOlderOne_isThereAgain() {
        HazelcastCluster pod = cluster.node(0).manager();
        PublishedChoices own = new PublishedChoices(new NodeMetadata(pod));
        PublishedChoices other =
                new PublishedChoices(new NodeMetadata(cluster.node(1).manager()));
        ClusterIdentity restarted = new ClusterIdentity("east", Optional.of("2"));
        Map<String, Object> nodes = pod.getHazelcastInstance().getMap("__vertx.nodeInfo");
        await(own.publish(new ClusterIdentity("east", Optional.of("1"))));
        Object older = nodes.get(pod.getNodeId());
        await(own.publish(restarted));

        nodes.put(pod.getNodeId(), older);

        awaitUntil("the new id", () -> await(other.readOthers()).choices().containsValue(restarted));
    }

    @Test
    void consumers_thatComeAndGoMeanwhile_leaveNothingBehind() {
        Node node = cluster.node(0);
        MultiMap<String, Object> consumers =
                node.manager().getHazelcastInstance().getMultiMap("__vertx.subs");
        long end = System.nanoTime() + 4_500_000_000L; // Long enough for two checks.
        while (System.nanoTime() < end) {
            MessageConsumer<String> consumer = node.vertx().eventBus().consumer("there", message -> {});
            await(consumer.completion());
            consumers.remove("there");
            await(consumer.unregister());
        }
        awaitUntil("no consumer", () -> consumers.get("there").isEmpty());
    }

    private static boolean answers(Node node) {
        return await(node.vertx()
                .eventBus()
                .<String>request("here", "", new DeliveryOptions().setSendTimeout(2_000))
                .map(reply -> reply.body().equals("heard"))
                .otherwise(false));
    }
}
