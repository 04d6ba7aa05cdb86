package dev.carabiner.client;

import dev.carabiner.BlockingLocks;
import dev.carabiner.ErrorCode;
import dev.carabiner.LockException;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.lock.holder.BlockedThreads;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A client for applications that block their threads, and have no Vert.x. It changes members and
 * keeps its leases as {@link CarabinerClient} does. One client serves all threads of a process.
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
    private final Vertx vertx;
    private final CarabinerClient client;

    private BlockingClient(Vertx vertx, CarabinerClient client) {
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
     *     {@link ClientOptions#connecting}, or if the thread was interrupted, which stays set;
     *     {@code unauthenticated} or {@code forbidden} if a member refused the credentials. Nothing is
     *     left open then
     */
    public static BlockingClient connect(ClientOptions options) {
        return connect(own -> CarabinerClient.connect(own, options));
    }

    /** As {@link #connect(ClientOptions)}, with {@linkplain CarabinerClient#connect(Vertx, ClientOptions, Supplier) a credential that changes}. */
    public static BlockingClient connect(ClientOptions options, Supplier<String> credential) {
        return connect(own -> CarabinerClient.connect(own, options, credential));
    }

    private static BlockingClient connect(Function<Vertx, Future<CarabinerClient>> connecting) {
        BlockedThreads.requireMayBlock("CarabinerClient.connect");
        Vertx vertx = Vertx.vertx(new VertxOptions()
                .setEventLoopPoolSize(1)
                .setUseDaemonThread(true)
                .setFileSystemOptions(
                        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false)));
        try {
            return new BlockingClient(vertx, await(connecting.apply(vertx)));
        } catch (RuntimeException | Error failure) {
            join(vertx.close());
            throw failure;
        }
    }

    private static CarabinerClient await(Future<CarabinerClient> connected) {
        try {
            return connected.toCompletionStage().toCompletableFuture().get();
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new LockException(new LockException(ErrorCode.UNAVAILABLE.label(), "connecting was interrupted"));
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof OperationFailure said) {
                throw new LockException(new LockException(said.code().label(), String.valueOf(said.getMessage())));
            }
            throw new IllegalStateException("connecting has failed", failed.getCause());
        }
    }

    /** The locks of the cluster. Each call returns the same object. */
    public BlockingLocks locks() {
        return client.locks().blocking();
    }

    /**
     * Withdraws the waits, gives open leases 10 s to be closed, and ends the threads of this client. A
     * lease that is still open then is lost, and left to expire. Further calls have no effect.
     */
    @Override
    public void close() {
        BlockedThreads.requireMayBlock("CarabinerClient.close");
        join(vertx.close()); // The client closes with its Vert.x.
    }

    private static void join(Future<Void> closing) {
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        closing.onComplete(closed -> over.complete(true));
        var unused = over.join();
    }
}
