package dev.carabiner.internal.operations;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.protocol.BeginAnewArgs;
import dev.carabiner.internal.protocol.ClusterDocument;
import dev.carabiner.internal.protocol.LockFailures;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Optional;

/** The operations on the group of voters. They work without a quorum. */
public interface ClusterOperations {
    /** Whether the quorum is lost, so that no register can be read or written. */
    boolean isQuorumLost();

    /** Returns why this member cannot write its journal, in a sentence that any caller may read. */
    Optional<String> diskFailure();

    /** Prefixes an {@code unavailable} with "no quorum" if that is its real cause, and names a failed disk. */
    default Throwable explain(Throwable cause) {
        return cause instanceof OperationFailure failure && failure.code() == ErrorCode.UNAVAILABLE && isQuorumLost()
                ? new OperationFailure(
                        failure.code(),
                        "no quorum: " + failure.getMessage()
                                + diskFailure().map(why -> ". " + why).orElse(""),
                        failure.details().copy().put(LockFailures.NO_QUORUM, true))
                : cause;
    }

    /**
     * Returns the time since this member's last contact with a quorum.
     *
     * @throws OperationFailure {@code unavailable} if this member cannot serve locks
     */
    Duration requireQuorumContact();

    /** Carries out {@code cluster.get}. */
    Future<ClusterDocument> get();

    /** Carries out {@code cluster.beginAnew}, and returns the id of the new group. */
    Future<String> beginAnew(BeginAnewArgs args);

    /** Returns the fields of {@code cluster.get} about certificates and token files. */
    JsonObject files();
}
