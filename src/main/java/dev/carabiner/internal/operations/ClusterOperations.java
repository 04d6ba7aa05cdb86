package dev.carabiner.internal.operations;

import dev.carabiner.internal.protocol.BeginAnewArgs;
import dev.carabiner.internal.protocol.ClusterDocument;
import io.vertx.core.Future;

/** The operations on the group of voters. They work without a quorum. */
public interface ClusterOperations {
    /** Whether the quorum is lost, so that no register can be read or written. */
    boolean isQuorumLost();

    /** Carries out {@code cluster.get}. */
    Future<ClusterDocument> get();

    /** Carries out {@code cluster.beginAnew}, and returns the id of the new group. */
    Future<String> beginAnew(BeginAnewArgs args);
}
