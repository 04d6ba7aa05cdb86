package dev.carabiner.internal.hazelcast;

import com.hazelcast.cluster.Member;
import dev.carabiner.internal.remote.ClusterChoice;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.Map;

/** Keeps the name of the cluster that each process takes its locks from in its {@link NodeMetadata}. */
record PublishedChoices(NodeMetadata metadata) implements ClusterChoice.Board {
    private static final String KEY = "carabiner.remote";

    @Override
    public Future<Void> publish(String cluster) {
        return metadata.publish(own -> own.put(KEY, cluster));
    }

    @Override
    public Future<Void> withdraw() {
        return metadata.publish(own -> own.remove(KEY));
    }

    /** Reads in turn, so that it blocks one worker at most. */
    @Override
    public Future<Map<String, String>> readOthers() {
        Map<String, String> choices = new LinkedHashMap<>();
        Future<?> reading = Future.succeededFuture();
        for (Member other : metadata.others()) {
            reading = reading.compose(before -> metadata.read(other))
                    .onSuccess(found -> found.map(values -> values.getString(KEY))
                            .ifPresent(cluster -> choices.put(SharedSettings.shown(other), cluster)));
        }
        return reading.map(choices);
    }
}
