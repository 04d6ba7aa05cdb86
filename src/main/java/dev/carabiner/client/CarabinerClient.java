package dev.carabiner.client;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.Election;
import dev.carabiner.EntityType;
import dev.carabiner.ErrorCode;
import dev.carabiner.Locks;
import dev.carabiner.OperationFailure;
import dev.carabiner.Registration;
import dev.carabiner.TypedEntities;
import dev.carabiner.internal.holder.DefaultHolder;
import dev.carabiner.internal.holder.HolderLocks;
import dev.carabiner.internal.holder.lease.HolderContext;
import dev.carabiner.internal.holder.lease.JsonLink;
import dev.carabiner.internal.holder.lease.OwnContext;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.vertx.CallerPromise;
import dev.carabiner.internal.vertx.Contexts;
import dev.carabiner.internal.vertx.LibraryVersions;
import dev.carabiner.internal.vertx.Verticles;
import io.vertx.core.Closeable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Gives an application that is not a member of the cluster access to its locks, over one WebSocket
 * to one of the members. May be used from any context; each future completes on the context of the
 * caller.
 *
 * <p><b>Change of member.</b> When the socket ends, the client connects to the next address: at
 * once if the member is leaving (close code 1001), otherwise within 100 ms. Once it has tried all
 * addresses in vain, it pauses before each further try; the pauses double up to 5 s. The client
 * also leaves a member that is silent for {@link ClientOptions#silence}, that is 4 s late with a
 * response, or that has responded only with {@code unavailable} for a second. While the member
 * reports a quorum, the last two limits are 8 s and 6 s, and a renewal may take half its time to live.
 *
 * <p>The client renews its leases over the next socket. It also retries each pending call there,
 * with the same {@code leaseId} and the rest of its wait. If its member has left gracefully, a
 * wait keeps its place in the queue, provided that the retry arrives within about 4 s. After a
 * crash, a hang or a dropped connection, it may lose its place. If the <em>owner</em> of a lock
 * changes, the client notices a slower response at most.
 *
 * <p>A client that releases 100 leases a second moves to the member that owns the locks, if that is
 * among its addresses. It moves only while no call is in flight. It never moves after it has
 * acquired a lease without renewal, or through {@link #call}.
 *
 * <p><b>One cluster.</b> The client keeps to the cluster that it met first, and logs an address that leads
 * to another. It follows its cluster through the loss of its state, or when most of its addresses have moved.
 * Its leases are lost then, and its waits go on.
 *
 * <p><b>Outage.</b> Without a connection, an acquire fails with {@code unavailable} 2 s after the
 * end of its wait, or after the loss of the connection if that is later. It is cancelled in the
 * background.
 *
 * <p><b>End.</b> The client ends with {@link #close}, when the verticle that made it is undeployed,
 * or when its Vert.x closes and all verticles have stopped. It also ends if, for a minute, every
 * member that it can reach has refused its credential, and it has no other one.
 * If the process dies, the members withdraw its waits at
 * once, and its leases last until the end of their time to live.
 */
public final class CarabinerClient {
    private static final System.Logger LOG = System.getLogger(CarabinerClient.class.getName());

    private final ReconnectingSocket link;
    private final HolderLocks locks;
    private final HolderContext context;
    private final HealthCheck health;
    private final AtomicBoolean closing = new AtomicBoolean();
    private final Promise<Void> closed = Promise.promise();

    private CarabinerClient(ReconnectingSocket link, HolderContext context, HolderLocks locks) {
        this.link = link;
        this.context = context;
        this.locks = locks;
        this.health = new HealthCheck(link);
        link.moveOnlyIf(locks::renewsAll);
    }

    /**
     * Connects to one of the members.
     *
     * @return the client, once a member has accepted a socket. That member may still be joining, so
     *     the first calls may fail with {@code unavailable}. If connecting fails, nothing is left
     *     open, and the failure is an {@link dev.carabiner.OperationFailure}: {@code unavailable}
     *     if there was no socket within {@link ClientOptions#connecting}, {@code unauthenticated}
     *     or {@code forbidden} if a member refused the credentials. It is an
     *     {@link IllegalStateException} if the Vert.x or Netty of the class path is too old.
     */
    public static Future<CarabinerClient> connect(Vertx vertx, ClientOptions options) {
        return connect(vertx, options, new Credentials(options, Optional.empty()));
    }

    /**
     * Connects with a credential that changes, such as a token that expires. A member closes a
     * socket whose credential has expired. The client then reconnects at once with the current
     * credential; its leases last, but waits may lose their places.
     *
     * @param credential returns the current credential; called at each handshake, on a context of
     *     this client. It must not block, so fetch the next credential elsewhere and in time.
     */
    public static Future<CarabinerClient> connect(Vertx vertx, ClientOptions options, Supplier<String> credential) {
        return connect(vertx, options, new Credentials(options, Optional.of(credential)));
    }

    static Future<CarabinerClient> connect(Vertx vertx, ClientOptions options, Credentials credentials) {
        Optional<String> unusable = LibraryVersions.unusable();
        if (unusable.isPresent()) {
            return Future.failedFuture(new IllegalStateException(unusable.get()));
        }
        warnOfClearText(options, credentials);
        Context owner = vertx.getOrCreateContext();
        LinkLoop loop = LinkLoop.of(vertx);
        ReconnectingSocket link = new ReconnectingSocket(loop, options, credentials, new Random());
        JsonLink json =
                new JsonLink(link::callForLocks, link::bulkBytes, link::welcome, link::outage, link::servedNanos);
        link.listeners().onDisconnect(json::disconnected);
        link.listeners().onEvent(json::onEvent);
        link.listeners().onReconnect(json::reconnected);
        link.listeners().onClusterChange(json::allLost);
        OwnContext context = new OwnContext(vertx, link.context(), owner);
        CarabinerClient client = new CarabinerClient(
                link,
                context,
                new HolderLocks(
                        context, json, options.holder().isEmpty() ? DefaultHolder.ofClient() : options.holder()));
        loop.embedder().ifPresent(embedder -> embedder.takeLink(context, json));
        // Verticles may work under the locks of a client that belongs to Vert.x until they have
        // stopped.
        Closeable closing = done -> {
            if (owner.deploymentID() == null) {
                client.locks.onVertxClosing();
                Verticles.afterAllHaveStopped(vertx, client::close).onComplete(done);
            } else {
                client.close().onComplete(done);
            }
        };
        if (!Contexts.tryOnClose(owner, closing)) {
            // The client would not learn that Vert.x has closed, and the timers that limit
            // connecting would be gone.
            return Future.failedFuture(
                    new OperationFailure(ErrorCode.UNAVAILABLE, "vertx: closed (expected: an open Vert.x)"));
        }
        CallerPromise<CarabinerClient> connected = new CallerPromise<>(owner);
        // A Completable here would stop this class from loading with Vert.x 4, before its version
        // check.
        link.open().map(client).onComplete(connected::succeed, connected::fail);
        link.closed().onComplete(ended -> Contexts.forget(owner, closing));
        return connected.future();
    }

    /** Connects to one address, with the defaults. {@link ClientOptions} takes several. */
    public static Future<CarabinerClient> connect(Vertx vertx, String address) {
        return connect(vertx, ClientOptions.of(address));
    }

    /** Connects to a single address, with a credential. */
    public static Future<CarabinerClient> connect(Vertx vertx, String address, String credential) {
        return connect(vertx, ClientOptions.of(address).withCredential(credential));
    }

    private static void warnOfClearText(ClientOptions options, Credentials credentials) {
        if ((options.trust().isPresent() || options.certificate().isPresent())
                && Address.allOf(options).stream().noneMatch(Address::tls)) {
            LOG.log(Level.WARNING, "{0}: the options for TLS have no effect; use https or wss", options.addresses());
        }
        if (credentials.exist()) {
            Address.allOf(options).stream()
                    .filter(address -> !address.tls() && !address.isLoopback())
                    .forEach(address ->
                            LOG.log(Level.WARNING, "{0}: the credential is sent in clear text; use wss", address));
        }
    }

    /** The locks of the cluster. Each call returns the same object. */
    public Locks locks() {
        return locks;
    }

    HolderLocks holderLocks() {
        return locks;
    }

    /** The election with this name. This client can campaign in it or observe it. */
    public Election election(String name) {
        return locks.election(name);
    }

    /**
     * Sends to the entities of this type. A member must host them, and have opened them to clients.
     * The client never sends a message twice: if its socket ends first, the request fails with the
     * reason {@code TIMEOUT}. A timeout is at most 10 minutes.
     */
    public <M, R> TypedEntities<M, R> entities(EntityType<M, R> type) {
        return new RemoteEntities<>(link, type);
    }

    /**
     * Sends to an entity from this client's own context. The reply then does not need the context
     * of the caller, which may be a worker that waits for it.
     */
    <M, R> CompletableFuture<R> request(EntityType<M, R> type, Function<TypedEntities<M, R>, Future<R>> send) {
        TypedEntities<M, R> entities = entities(type);
        return CompletableFuture.supplyAsync(
                        () -> send.apply(entities), task -> Contexts.run(link.context(), task, task))
                .thenCompose(Future::toCompletionStage);
    }

    /**
     * Calls any operation of the cluster, such as {@code lock.get}, {@code ring.owner} or
     * {@code watch.start}, with the same arguments as on the other gateways.
     *
     * <p>If the socket ends before the response, the client retries the call over the next one. It
     * does not retry {@code members.drain}, {@code cluster.beginAnew}, or {@code lock.break}
     * without a {@code leaseId} or {@code tokens}: a retry could affect a member that has restarted
     * meanwhile, or the lock's next holder. Nor does it retry operations that it does not know.
     * These calls fail with {@code unavailable}, although they may have been carried out.
     * {@code entity.request}, {@code counter.add} and {@code counter.compareAndSet} are never retried
     * either, and fail with {@code internal} then. A counter call that a member has refused without
     * effect is sent again for up to 6 s.
     *
     * <p>A {@code lock.acquire} fails with {@code unavailable} at most 5 s after its wait while none of
     * this client's lock requests is served, and 2 s after it without a connection. If it has no
     * {@code leaseId}, the client adds one, and then cancels it in the background. If it has yours,
     * retry it with the same one, or cancel it.
     *
     * <p>{@code onClose: release} takes effect at {@link #close} and when the process ends, as long as
     * the client still uses the socket over which it acquired the lease. After a change of sockets
     * the lease lasts until the end of its time to live.
     *
     * @param args the arguments, which are copied; optional ones may be left out
     * @return the result. Fails with an {@link dev.carabiner.OperationFailure}: with a member's
     *     error; {@code unavailable} if no member responded within the wait plus 10 s (the outcome
     *     is then unknown); {@code too_many} if {@link ClientOptions#inFlight}
     *     calls are pending already; {@code too_large} if the request is longer than
     *     {@link ClientOptions#frame}; {@code bad_request} if {@code args} have no JSON form. If a
     *     member has refused a retry, {@code details} has {@code repeated: true}: an earlier
     *     attempt may have been carried out.
     */
    public Future<JsonObject> call(String op, JsonObject args) {
        if (Op.LOCK_ACQUIRE.label().equals(op)) {
            link.moveOnlyIf(() -> false);
            return DirectAcquire.call(link, context, locks.overdue(), args);
        }
        return link.call(op, args);
    }

    /**
     * Registers a listener for events, each with a name and data. The listener runs on the context
     * of the caller. It gets the events of the members ({@code lock.lost} always;
     * {@code lock.changed}, {@code members.changed} and {@code ring.changed} after
     * {@code watch.start}), and two of this client:
     *
     * <ul>
     *   <li>{@code watch.resumed} {@code {watching, state}}: the client may have missed events of
     *       these topics. Either it has changed sockets, or its check every 5 s has found a
     *       change that no event reported. {@code state} includes the missed changes, in the
     *       form that {@code watch.start} returns. Many topics are split over several such events.
     *       Later events are newer than this state, or included in it.
     *   <li>{@code watch.ended} {@code {topics, error}}: the client no longer watches these topics,
     *       because the member refused them.
     * </ul>
     *
     * @return the registration, which removes the listener; may be ignored if the listener lives as
     *     long as the client
     */
    @CanIgnoreReturnValue
    public Registration onEvent(BiConsumer<String, JsonObject> listener) {
        return link.listeners().listen(listener);
    }

    /** Returns how the client is connected now. */
    public ClientState state() {
        return link.states().current();
    }

    /** Registers a listener for later changes of {@link #state}. It runs on the context of the caller. */
    @CanIgnoreReturnValue
    public Registration onState(Consumer<ClientState.Change> listener) {
        Context caller = link.context().owner().getOrCreateContext();
        return link.states().listen(listener, task -> Contexts.run(caller, task, () -> {}));
    }

    Registration onStateOnOwnThread(Consumer<ClientState.Change> listener) {
        return link.states().listen(listener, ClientStates.ownThread());
    }

    /** Asks the member whether it can serve locks. Takes no lock, completes within 2 s, and never fails. */
    public Future<ClientHealth> checkHealth() {
        CallerPromise<ClientHealth> checked = CallerPromise.here(link.context().owner());
        Future.fromCompletionStage(health.run()).onComplete(checked::succeed, checked::fail);
        return checked.future();
    }

    HealthCheck health() {
        return health;
    }

    /** The gateway to which the client is connected; empty while there is no connection. */
    public Optional<URI> member() {
        return link.member().map(Address::toString).map(URI::create);
    }

    /**
     * Completes when the client is closed, by {@link #close} or with its verticle or Vert.x. Fails
     * with {@code unauthenticated} or {@code forbidden} if it has ended for its credential;
     * its leases are then lost at the end of their time to live.
     */
    public Future<Void> closed() {
        return link.closed();
    }

    /**
     * Closes the client. It cancels the waits of {@link #locks}, and gives work under
     * {@link Locks#withLock} 10 s to end. It then completes {@link dev.carabiner.Lease#lost} of
     * each lease that is still held, and releases it; a lease under which work still runs is left
     * to expire. Finally it closes the socket. Leases acquired by {@link #call} remain, unless they
     * have {@code onClose: release}. Pending and later calls fail with {@code unavailable}. Further
     * calls of this method return the outcome of the first.
     *
     * @return completes when the members have confirmed all this, or 3 s after the work has ended;
     *     never fails. Called from inside {@code withLock} or a handler of partitions, it completes
     *     at once
     */
    public Future<Void> close() {
        if (closing.compareAndSet(false, true)) {
            locks.close().eventually(link::close).onComplete(ended -> closed.complete());
        }
        return locks.isCalledByWork() ? Future.succeededFuture() : closed.future();
    }
}
