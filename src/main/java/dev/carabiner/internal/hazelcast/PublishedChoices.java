package dev.carabiner.internal.hazelcast;

import com.hazelcast.cluster.Member;
import dev.carabiner.internal.protocol.ClusterIdentity;
import dev.carabiner.internal.remote.ClusterChoice;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps the cluster that each process takes its locks from in its {@link NodeMetadata}. */
record PublishedChoices(NodeMetadata metadata) implements ClusterChoice.Board {
    private static final String NAME = "carabiner.remote";
    private static final String ID = "carabiner.remoteId";

    @Override
    public Future<Void> publish(ClusterIdentity cluster) {
        return metadata.publish(own -> {
            own.put(NAME, cluster.name()).remove(ID);
            cluster.id().ifPresent(id -> own.put(ID, id));
        });
    }

    @Override
    public Future<Void> withdraw() {
        return metadata.publish(own -> List.of(NAME, ID).forEach(own::remove));
    }

    /** Reads in turn, so that it blocks one worker at most. */
    @Override
    public Future<ClusterChoice.Others> readOthers() {
        Map<String, ClusterIdentity> choices = new LinkedHashMap<>();
        Future<Boolean> complete = Future.succeededFuture(true);
        for (Member other : metadata.others()) {
            complete = complete.compose(soFar -> metadata.read(other).map(entry -> {
                entry.flatMap(PublishedChoices::choice)
                        .ifPresent(cluster -> choices.put(SharedSettings.shown(other), cluster));
                return soFar && entry.isPresent();
            }));
        }
        return complete.map(all -> new ClusterChoice.Others(choices, all));
    }

    private static Optional<ClusterIdentity> choice(JsonObject entry) {
        return Optional.ofNullable(entry.getString(NAME))
                .map(name -> new ClusterIdentity(name, Optional.ofNullable(entry.getString(ID))));
    }
}
