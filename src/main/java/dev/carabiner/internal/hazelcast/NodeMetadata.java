package dev.carabiner.internal.hazelcast;

import com.hazelcast.cluster.Member;
import io.vertx.core.Future;
import io.vertx.core.VertxException;
import io.vertx.core.json.JsonObject;
import io.vertx.core.spi.cluster.NodeInfo;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What members add to the {@link NodeInfo} in which Vert.x describes their event bus. Unlike
 * Hazelcast's attributes, it can change after the start. Each member publishes its own before it
 * reads that of the others. So of two members, at least one sees what the other has published.
 */
record NodeMetadata(HazelcastCluster manager) {
    static final String NODE_ID_ATTRIBUTE = "__vertx.nodeId";
    private static final String PREFIX = "carabiner.";

    static NodeInfo changed(NodeInfo node, Consumer<JsonObject> change) {
        JsonObject metadata = of(node).copy();
        change.accept(metadata);
        return new NodeInfo(node.host(), node.port(), metadata);
    }

    /** Returns only what Carabiner has added. The application's values may not survive their encoding. */
    static JsonObject published(NodeInfo node) {
        JsonObject metadata = of(node).copy();
        metadata.fieldNames().removeIf(key -> !key.startsWith(PREFIX));
        return metadata;
    }

    private static JsonObject of(NodeInfo node) {
        return Optional.ofNullable(node.metadata()).orElseGet(JsonObject::new);
    }

    /** Returns the other members of Hazelcast that may run Vert.x. */
    List<Member> others() {
        return manager.getHazelcastInstance().getCluster().getMembers().stream()
                .filter(member -> !member.localMember() && member.getAttribute(NODE_ID_ATTRIBUTE) != null)
                .toList();
    }

    /** Returns empty if the member has published nothing yet, or its entry is lost. Occupies a worker meanwhile. */
    Future<Optional<JsonObject>> read(Member other) {
        return manager.readNodeInfo(other.getAttribute(NODE_ID_ATTRIBUTE))
                .map(node -> Optional.of(of(node)))
                // That is how Vert.x says that there is no entry.
                .recover(failure -> failure instanceof VertxException
                        ? Future.succeededFuture(Optional.empty())
                        : Future.failedFuture(failure));
    }

    /** Changes what this member has published. Its event bus must have started. */
    Future<Void> publish(Consumer<JsonObject> change) {
        return manager.tellNodeInfo(changed(manager.getNodeInfo(), change));
    }

    /** Takes back all that this member has published, for a Hazelcast that outlives it. */
    Future<Void> withdraw() {
        return manager.getNodeInfo() == null
                ? Future.succeededFuture()
                : publish(metadata -> metadata.getMap().keySet().removeIf(key -> key.startsWith(PREFIX)));
    }
}
