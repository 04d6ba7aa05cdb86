package dev.carabiner.internal.hazelcast;

import com.hazelcast.cluster.Member;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.core.spi.cluster.NodeInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares settings with members whose Hazelcast the application has started. Its attributes are
 * fixed by then, so such a member publishes its settings as {@link NodeMetadata}. Of two that
 * differ, at least one sees the other and leaves.
 */
final class LateAdmission {
    private static final String SETTINGS = "carabiner.settings";

    private final HazelcastCluster manager;
    private final NodeMetadata metadata;
    private final SharedSettings settings;

    LateAdmission(HazelcastCluster manager, SharedSettings settings) {
        this.manager = manager;
        this.metadata = new NodeMetadata(manager);
        this.settings = settings;
    }

    /** Adds the settings, unless the attributes of this member have them. */
    NodeInfo describe(NodeInfo eventBus) {
        if (hasAttributes()) {
            return eventBus;
        }
        JsonObject values = new JsonObject(Map.<String, Object>copyOf(settings.values()));
        return NodeMetadata.changed(eventBus, own -> own.put(SETTINGS, values));
    }

    /** Fails if this member must leave. Call this once its description is published. */
    Future<Void> check() {
        List<Future<Optional<String>>> differences =
                metadata.others().stream().map(this::difference).toList();
        return Future.all(differences)
                .compose(all -> differences.stream()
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
        return metadata.read(other)
                .map(found -> found.map(published -> published.getJsonObject(SETTINGS))
                        .flatMap(theirs -> settings.difference(other, theirs::getString)));
    }

    private boolean hasAttributes() {
        return SharedSettings.isCarriedBy(
                manager.getHazelcastInstance().getCluster().getLocalMember());
    }
}
