package dev.carabiner;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import java.util.List;
import java.util.Set;

/**
 * One participant's part in work that is divided into partitions. Ends with {@link #close}, with the
 * verticle that began it, or with its member or client. May be used from any context.
 */
public interface Partitions {
    /**
     * Completes when the caller has joined the participants; its partitions start soon after. Waits
     * while the cluster is unavailable. Fails with {@code conflict} if the name is in use with
     * another count, and with {@code forbidden} or {@code bad_request} if the members refuse the
     * request. After a failure, the caller holds nothing.
     */
    Future<Void> ready();

    /**
     * Waits for {@link #ready}, on a thread that may block. {@link BlockingLocks#partitions} has done
     * so already.
     *
     * @throws LockException as {@link #ready} fails
     */
    default void awaitReady() throws InterruptedException {
        ready().await();
    }

    /** The partitions that run here now. */
    Set<Integer> running();

    /** All participants as this one last saw them, oldest first. One that died stays until its lease expires. */
    List<Participant> participants();

    /** Reports the participants, at first and after each change, on the caller's context. */
    Registration onChange(Handler<List<Participant>> handler);

    /**
     * Leaves the participants, and stops the partitions that run here. Idempotent.
     *
     * <p>The handler itself may wait for the future. So the future waits at most 1 s for the
     * {@code start} or {@code stop} that calls this method directly. For any other caller, it waits
     * at most 30 s for those that are in progress at the time of the call.
     *
     * @return completes when all have stopped and their leases are released; it does not wait for those whose lease is lost
     */
    Future<Void> close();

    /**
     * Calls {@link #close} and waits for it, on a thread that may block.
     *
     * @throws InterruptedException if the thread is interrupted. The partitions still stop
     */
    default void closeAndWait() throws InterruptedException {
        close().await();
    }
}
