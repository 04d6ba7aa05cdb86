package dev.carabiner.internal.hazelcast;

import com.hazelcast.cluster.Member;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxException;
import io.vertx.core.json.JsonObject;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares settings with members whose Hazelcast the application has started. Its attributes are
 * fixed by then, so such a member adds its settings to what Vert.x tells the others of its event
 * bus. Each member publishes its own before it reads those of others. So of two that differ, at
 * least one sees the other and leaves.
 */
final class LateAdmission {
    private static final String SETTINGS = "carabiner.settings";
    static final String NODE_ID_ATTRIBUTE = "__vertx.nodeId";

    private final Vertx vertx;
    private final HazelcastClusterManager manager;
    private final SharedSettings settings;

    LateAdmission(Vertx vertx, HazelcastClusterManager manager, SharedSettings settings) {
        this.vertx = vertx;
        this.manager = manager;
        this.settings = settings;
    }

    /** Adds the settings, unless the attributes of this member have them. */
    NodeInfo describe(NodeInfo eventBus) {
        if (hasAttributes()) {
            return eventBus;
        }
        JsonObject values = new JsonObject(Map.<String, Object>copyOf(settings.values()));
        return MeshNodes.with(eventBus, SETTINGS, values);
    }

    /** Fails if this member must leave. Call this once its description is published. */
    Future<Void> check() {
        List<Future<Optional<String>>> differences = manager.getHazelcastInstance().getCluster().getMembers().stream()
                .filter(member -> !member.localMember())
                .map(this::difference)
                .toList();
        return Future.all(differences).compose(all -> differences.stream()
                .flatMap(difference -> difference.result().stream())
                .findFirst()
                .map(refusal -> Future.<Void>failedFuture(new IllegalStateException(refusal)))
                .orElseGet(Future::succeededFuture));
    }

    private Future<Optional<String>> difference(Member other) {
        if (SharedSettings.isCarriedBy(other)) {
            // Between two members with attributes, MemberAdmission has decided.
            return Future.succeededFuture(hasAttributes() ? Optional.empty() : settings.refusal(List.of(other)));
        }
        String node = other.getAttribute(NODE_ID_ATTRIBUTE);
        if (node == null) {
            return Future.succeededFuture(Optional.empty());
        }
        Promise<NodeInfo> nodeInfo = Contexts.promise(vertx);
        manager.getNodeInfo(node, nodeInfo);
        return nodeInfo.future()
                .map(info -> Optional.ofNullable(info.metadata())
                        .map(metadata -> metadata.getJsonObject(SETTINGS))
                        .flatMap(theirs -> settings.difference(other, theirs::getString)))
                // That is how Vert.x says that the node has published nothing yet.
                .recover(failure -> failure instanceof VertxException
                        ? Future.succeededFuture(Optional.empty())
                        : Future.failedFuture(failure));
    }

    private boolean hasAttributes() {
        return SharedSettings.isCarriedBy(
                manager.getHazelcastInstance().getCluster().getLocalMember());
    }
}
