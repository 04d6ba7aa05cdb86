package dev.carabiner.client;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.AsyncLease;
import dev.carabiner.AsyncLeaseSet;
import dev.carabiner.BlockingLocks;
import dev.carabiner.EntityType;
import dev.carabiner.KeyedException;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.Locks;
import dev.carabiner.OperationFailure;
import dev.carabiner.Registration;
import dev.carabiner.internal.holder.async.HolderAsyncLocks;
import dev.carabiner.internal.holder.async.StageDelivery;
import dev.carabiner.internal.holder.lease.ServiceErrors;
import dev.carabiner.internal.vertx.LibraryVersions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A client for asynchronous applications that have no Vert.x 5, such as those on Quarkus 3 or
 * Spring WebFlux. It changes members and renews its leases as {@link CarabinerClient} does, on
 * daemon threads of its own. One client serves all threads of a process, and no method blocks.
 *
 * <pre>{@code
 * AsyncClient.connect(ClientOptions.of("ws://a:8080", "ws://b:8080"), executor)
 *         .thenCompose(client -> client.withLock("orders/42", options, lease -> bill(lease.token())));
 * }</pre>
 *
 * <p><b>The executor.</b> Stages complete on it, in no particular order, and work begins on it.
 * Whatever it does, it delays no renewal. If it rejects a grant, the lease is released, and the
 * stage fails with the executor's exception. If it leaves a grant for a whole time to live, the
 * lease is released, and the stage fails with {@code unavailable}. If it rejects any other outcome,
 * or leaves it for 30 s, the stage gets that outcome on a thread of this client.
 *
 * <p><b>Cancelling.</b> If the caller ends the stage of an acquire, by {@code cancel},
 * {@code orTimeout} or otherwise, the client cancels the wait, and releases a late grant. That
 * needs the very stage that this client returned: one from {@code thenApply} and its like does not
 * pass a cancel on. Work that has begun keeps its lease until it ends.
 *
 * <p>Locks fail with a {@link LockException}, with the codes of {@link Locks}. Options that are
 * {@link LockOptions#endingWithVerticle} are refused with an {@link IllegalArgumentException}.
 */
public final class AsyncClient {
    private final OwnVertx vertx;
    private final CarabinerClient client;
    private final StageDelivery delivery;
    private final HolderAsyncLocks locks;

    AsyncClient(OwnVertx vertx, CarabinerClient client, StageDelivery delivery) {
        this.vertx = vertx;
        this.client = client;
        this.delivery = delivery;
        this.locks = client.holderLocks().async(delivery);
    }

    /**
     * Connects to one of the members.
     *
     * @return the client, once a member has accepted a socket. Fails with the exceptions of
     *     {@link BlockingClient#connect(ClientOptions)}. After a failure or a cancel, the client
     *     closes itself
     */
    public static CompletionStage<AsyncClient> connect(ClientOptions options, Executor executor) {
        return connect(own -> CarabinerClient.connect(own, options), new StageDelivery(executor));
    }

    /**
     * The same, with a credential that changes.
     *
     * @param credential returns the current credential. It is called at each handshake, on the
     *     thread that renews the leases, so it must not block
     */
    public static CompletionStage<AsyncClient> connect(
            ClientOptions options, Supplier<String> credential, Executor executor) {
        return connect(own -> CarabinerClient.connect(own, options, credential), new StageDelivery(executor));
    }

    private static CompletionStage<AsyncClient> connect(
            Function<Vertx, Future<CarabinerClient>> connecting, StageDelivery delivery) {
        Optional<String> unusable = LibraryVersions.unusable();
        if (unusable.isPresent()) {
            return delivery.of(CompletableFuture.failedFuture(new IllegalStateException(unusable.get())));
        }
        OwnVertx vertx = new OwnVertx();
        CompletableFuture<AsyncClient> stage = delivery.of(vertx.begin(own -> connecting
                .apply(own)
                .recover(failure -> Future.failedFuture(
                        failure instanceof OperationFailure ? ServiceErrors.forCaller(failure) : failure))
                .map(client -> new AsyncClient(vertx, client, delivery))));
        var _ = stage.whenComplete((taken, failure) -> {
            if (taken == null || taken.vertx != vertx) {
                vertx.beginToClose();
            }
        });
        return stage;
    }

    /**
     * The same client, with another executor, such as that of one request. It shares the connection
     * with this one, costs next to nothing, and needs no {@link #close} of its own.
     */
    public AsyncClient withExecutor(Executor executor) {
        return new AsyncClient(vertx, client, delivery.to(executor));
    }

    /**
     * Acquires a lock, as {@link Locks#acquire(String, LockOptions)} does. The lease is renewed until
     * the caller releases it, so prefer {@link #withLock}.
     */
    public CompletionStage<AsyncLease> acquire(String name, LockOptions options) {
        return locks.acquire(name, options);
    }

    /** Acquires several locks, all or none, as {@link Locks#acquireAll} does. */
    public CompletionStage<AsyncLeaseSet> acquireAll(Collection<String> names, LockOptions options) {
        return locks.acquireAll(names, options);
    }

    /**
     * Runs work under a lock, and releases the lock when the stage of the work has completed,
     * successfully or not. Work that throws or returns null counts as failed.
     *
     * @return the outcome of the work, when the release is confirmed or 2 s after the work (but see
     *     {@link LockOptions#releasingInBackground}). Fails with
     *     {@code lost} if the work succeeded but the lease was lost before: the work may have
     *     overlapped with that of another holder. Cancelling it does not cancel work that has begun
     */
    public <T> CompletionStage<T> withLock(
            String name, LockOptions options, Function<AsyncLease, ? extends CompletionStage<T>> work) {
        return locks.withLock(name, options, work);
    }

    /** As {@link #withLock}, under several locks that are acquired as by {@link #acquireAll}. */
    public <T> CompletionStage<T> withLocks(
            Collection<String> names, LockOptions options, Function<AsyncLeaseSet, ? extends CompletionStage<T>> work) {
        return locks.withLocks(names, options, work);
    }

    /**
     * Sends a message to an entity, as {@link CarabinerClient#entities} does.
     *
     * @return the reply. Fails with a {@link KeyedException}, which says whether the message was
     *     delivered, or with an {@link IllegalArgumentException} if it cannot be sent. After a
     *     cancel, the message may still be delivered
     */
    public <M, R> CompletionStage<R> request(EntityType<M, R> type, String key, M message, Duration timeout) {
        return delivery.of(client.request(type, entities -> entities.request(key, message, timeout)));
    }

    /** The same, with a timeout of 30 s. */
    public <M, R> CompletionStage<R> request(EntityType<M, R> type, String key, M message) {
        return delivery.of(client.request(type, entities -> entities.request(key, message)));
    }

    /** Returns how the client is connected now. */
    public ClientState state() {
        return client.state();
    }

    /** Registers a listener for later changes of {@link #state}. It gets them in order, on a thread of its own. */
    @CanIgnoreReturnValue
    public Registration onState(Consumer<ClientState.Change> listener) {
        return client.onStateOnOwnThread(listener);
    }

    /** Asks the member whether it can serve locks. Takes no lock, ends within 2 s, and never fails. */
    public CompletionStage<ClientHealth> checkHealth() {
        return delivery.of(client.health().run());
    }

    /** The same locks, for threads that may block, and for partitions, ShedLock and {@code LockMetrics}. */
    public BlockingLocks blocking() {
        return client.locks().blocking();
    }

    /**
     * Cancels the waits, gives leases and work 10 s to end, and closes the client. A lease that is
     * still held after the 10 s is lost, and left to expire. May be called again.
     *
     * @return completes when the client has closed; never fails. If the function of
     *     {@link #withLock} itself calls this method, the stage does not wait
     */
    public CompletionStage<Void> close() {
        vertx.beginToClose();
        return delivery.of(
                client.holderLocks().isCalledByWork() ? CompletableFuture.completedFuture(null) : vertx.closed());
    }
}
