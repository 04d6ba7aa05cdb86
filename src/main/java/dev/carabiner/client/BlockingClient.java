package dev.carabiner.client;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.BlockingLocks;
import dev.carabiner.EntityType;
import dev.carabiner.ErrorCode;
import dev.carabiner.KeyedException;
import dev.carabiner.LockException;
import dev.carabiner.Registration;
import dev.carabiner.internal.holder.async.StageDelivery;
import dev.carabiner.internal.holder.blocking.BlockedThreads;
import dev.carabiner.internal.vertx.LibraryVersions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A client for applications that block their threads, and have no Vert.x. It changes members and
 * renews its leases as {@link CarabinerClient} does. One client serves all threads of a process.
 *
 * <pre>{@code
 * try (BlockingClient client = BlockingClient.connect("ws://a:8080", "ws://b:8080");
 *      BlockingLease lease = client.locks().acquire("orders/42", LockOptions.defaults().waitingFor(ofSeconds(5)))) {
 *     bill(lease.token());
 * }
 * }</pre>
 *
 * <p>Its threads are daemons. If the process ends without {@link #close}, its leases last until the
 * end of their time to live.
 */
public final class BlockingClient implements AutoCloseable {
    private final OwnVertx vertx;
    private final CarabinerClient client;

    private BlockingClient(OwnVertx vertx, CarabinerClient client) {
        this.vertx = vertx;
        this.client = client;
    }

    /** Connects to one of these addresses, such as {@code ws://host:8080}, with the defaults. */
    public static BlockingClient connect(String... addresses) {
        return connect(ClientOptions.of(addresses));
    }

    /**
     * Connects to one of the members, and returns when it has accepted a socket.
     *
     * @throws LockException {@code unavailable} if there was no socket within
     *     {@link ClientOptions#connecting}, or if the thread was interrupted (its interrupt status
     *     stays set); {@code unauthenticated} or {@code forbidden} if a member refused the
     *     credentials. Nothing is left open then
     * @throws IllegalStateException if a library on the class path is missing or too old
     */
    public static BlockingClient connect(ClientOptions options) {
        return connect(own -> CarabinerClient.connect(own, options));
    }

    /** As {@link #connect(ClientOptions)}, with {@linkplain CarabinerClient#connect(Vertx, ClientOptions, Supplier) a credential that changes}. */
    public static BlockingClient connect(ClientOptions options, Supplier<String> credential) {
        return connect(own -> CarabinerClient.connect(own, options, credential));
    }

    /**
     * Connects {@linkplain ClientOptions#connectingInBackground in the background}, and keeps trying
     * until {@link #close}, even if all members refuse the credential. For a client that lives as
     * long as its application: members may get its token later.
     */
    public static BlockingClient connectUntilClosed(ClientOptions options) {
        return connectUntilClosed(options, Optional.empty());
    }

    /** As {@link #connectUntilClosed(ClientOptions)}, with {@linkplain CarabinerClient#connect(Vertx, ClientOptions, Supplier) a credential that changes}. */
    public static BlockingClient connectUntilClosed(ClientOptions options, Supplier<String> credential) {
        return connectUntilClosed(options, Optional.of(credential));
    }

    private static BlockingClient connectUntilClosed(ClientOptions options, Optional<Supplier<String>> source) {
        ClientOptions inBackground = options.connectingInBackground();
        Credentials credentials = new Credentials(inBackground, source, /* areNeverGivenUp= */ true);
        return connect(own -> CarabinerClient.connect(own, inBackground, credentials));
    }

    private static BlockingClient connect(Function<Vertx, Future<CarabinerClient>> connecting) {
        BlockedThreads.requireMayBlock("CarabinerClient.connect");
        LibraryVersions.require();
        OwnVertx vertx = new OwnVertx();
        try {
            return new BlockingClient(vertx, BlockedThreads.await(vertx.begin(connecting)));
        } catch (InterruptedException interrupt) {
            vertx.close();
            Thread.currentThread().interrupt();
            throw new LockException(new LockException(ErrorCode.UNAVAILABLE.label(), "connecting was interrupted"));
        } catch (RuntimeException failure) {
            vertx.close();
            throw failure;
        }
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
    public ClientHealth checkHealth() {
        BlockedThreads.requireMayBlock("CarabinerClient.checkHealth");
        return client.health().run().join();
    }

    /** The same client, for code that must not block. Closing either one closes both. */
    public AsyncClient async(Executor executor) {
        return new AsyncClient(vertx, client, new StageDelivery(executor));
    }

    /** The locks of the cluster. Each call returns the same object. */
    public BlockingLocks locks() {
        return client.locks().blocking();
    }

    /**
     * Sends a message to an entity, as {@link CarabinerClient#entities} does, and waits up to 30 s
     * for its reply.
     *
     * @throws KeyedException which says whether the message was delivered
     * @throws InterruptedException if the thread is interrupted. The message may still be delivered
     */
    public <M, R> R request(EntityType<M, R> type, String key, M message) throws InterruptedException {
        BlockedThreads.requireMayBlock("CarabinerClient.entities");
        try {
            return client.request(type, entities -> entities.request(key, message))
                    .get();
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof RuntimeException known ? known : new IllegalStateException(failed);
        }
    }

    /**
     * Withdraws the waits, gives open leases 10 s to be closed, and returns when the threads of
     * this client have ended, which takes about a second more. A lease that is still open after the
     * 10 s is lost, and left to expire. An interrupt does not end the wait, and the thread's
     * interrupt status stays set. May be called again.
     *
     * <p>Called under {@code withLock}, {@code withLocks} or a held {@code asLock}, or by a handler
     * of partitions, it returns at once, and the client closes when that work has ended.
     */
    @Override
    public void close() {
        BlockedThreads.requireMayBlock("CarabinerClient.close");
        // The client closes with its Vert.x.
        if (client.holderLocks().isCalledByWork()) {
            vertx.beginToClose();
        } else {
            vertx.close();
        }
    }
}
