package dev.carabiner.internal.service.operations;

import dev.carabiner.internal.wire.BeginAnewArgs;
import dev.carabiner.internal.wire.ClusterDocument;
import io.vertx.core.Future;

/** The operations on the group of voters. They work without a majority. */
public interface ClusterOperations {
    /** Carries out {@code cluster.get}. */
    Future<ClusterDocument> get();

    /** Carries out {@code cluster.beginAnew}, and returns the id of the new group. */
    Future<String> beginAnew(BeginAnewArgs args);
}
