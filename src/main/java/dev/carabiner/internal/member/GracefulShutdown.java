package dev.carabiner.internal.member;

import io.vertx.core.Future;
import io.vertx.core.Promise;

/** The order in which a member shuts down. {@code Carabiner.close()} and the lock simulation both run it. */
public final class GracefulShutdown {
    private GracefulShutdown() {}

    /** The parts of a member that a shutdown ends. A port. */
    public interface Steps {
        /** Tells the other members that this one shuts down, and may still have holders. */
        void announce();

        /** Stops the work that runs here for keys of the ring. */
        Future<Void> stopKeyedWork();

        /** Stops the singletons. The locks stay usable. */
        Future<Void> stopSingletons();

        /** Leaves the ring, and waits until other members serve the shards of the lock table. */
        Future<Void> handOver();

        /** Sends clients to other members. */
        Future<Void> closeGateways();

        /** Stops the verticles of the application, which may use locks until they have stopped. */
        Future<Void> undeployVerticles();

        /** Waits for work under locks, and ends the remaining waits and leases. */
        Future<Void> closeLocks();

        /** Closes Vert.x, which releases the locks of {@code getLock} and leaves the cluster. */
        Future<Void> closeVertx();
    }

    /**
     * Runs each step when the one before has ended, whatever its outcome.
     *
     * @return the outcome of the last step. The future has no context, so it completes although Vert.x is closed
     */
    public static Future<Void> run(Steps member) {
        Promise<Void> closed = Promise.promise();
        member.announce();
        Future.<Void>succeededFuture()
                .eventually(member::stopKeyedWork)
                .eventually(member::stopSingletons)
                .eventually(member::handOver)
                .eventually(member::closeGateways)
                .eventually(member::undeployVerticles)
                .eventually(member::closeLocks)
                .onComplete(ended -> member.closeVertx().onComplete(closed));
        return closed.future();
    }
}
