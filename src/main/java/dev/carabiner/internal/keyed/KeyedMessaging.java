package dev.carabiner.internal.keyed;

import dev.carabiner.ErrorCode;
import dev.carabiner.Member;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.entities.EntityObserver;
import dev.carabiner.internal.ports.BulkBus;
import dev.carabiner.internal.ports.SharedRing;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages to the member that owns a key, and receives them there. May be used from any
 * context; futures complete on the context of the caller.
 *
 * <p>A message goes straight to the owner's consumer, on that consumer's own context: over the mesh
 * if the owner is another member, and otherwise without any network. The owner has the last word on
 * who owns a key: see {@link KeyedDecision} and, for the order, {@link OrderedSender}.
 */
public final class KeyedMessaging {
    /**
     * The failure code that a sender receives if the handler threw an exception, or the body cannot
     * be read.
     */
    public static final int HANDLER_THREW = ErrorCode.INTERNAL.status();

    private static final int ADDRESS_LENGTH = 1024;

    private final Vertx vertx;
    private final SharedRing ring;
    private final KeyedMember member;
    private final Context watchdog;
    private final EntityObserver entityObserver;
    /**
     * The contexts that send for threads outside of Vert.x, by the event loop that Vert.x gives to
     * each thread.
     */
    private final Map<Object, Context> outside = new ConcurrentHashMap<>();

    /** @param bus carries messages to other members; this object takes all that arrive on it */
    public KeyedMessaging(
            Vertx vertx,
            String memberId,
            SharedRing ring,
            BulkBus bus,
            EntityObserver entityObserver,
            Context watchdog) {
        this.watchdog = watchdog;
        this.vertx = vertx;
        this.entityObserver = entityObserver;
        this.ring = ring;
        this.member = new KeyedMember(vertx, memberId, ring, bus);
    }

    /** The registration of a consumer. */
    public interface ConsumerRegistration {
        /** Completes when the other members can reach the consumer. */
        Future<Void> ready();

        /**
         * Ends the registration. Completes when the handler receives no more messages; later ones
         * are refused.
         */
        Future<Void> unregister();
    }

    /**
     * Receives the messages to this address whose key this member owns, on the context of
     * the caller.
     *
     * @throws IllegalStateException if this member already has a consumer of the address: a second
     *     one would break the order of the messages of a key
     */
    public ConsumerRegistration consumer(String address, Handler<KeyedDelivery> handler) {
        requireAddress(address);
        return member.consumer(address, Contexts.root(vertx.getOrCreateContext()), handler);
    }

    /**
     * Sends a request to the member that owns the key.
     *
     * @return the reply. Fails with an {@link dev.carabiner.OperationFailure}, {@code unavailable}
     *     if the request was not delivered, {@code timeout} if that is unknown, and
     *     {@code too_large} if it never can be delivered, all with {@code ringVersion} in its
     *     details; with a {@link io.vertx.core.eventbus.ReplyException} if the handler failed the
     *     request; with an {@link IllegalArgumentException} if there is no codec for the body. Each
     *     failure first passes through {@code translate}
     * @param translate translates a failure for the users of the caller. It is applied here, because
     *     another future around this one would cost every request some time
     */
    public Future<Message<Object>> request(
            String address,
            String key,
            @Nullable Object body,
            DeliveryOptions options,
            UnaryOperator<Throwable> translate) {
        return submit(newRequest(address, key, body, options, false), translate);
    }

    /**
     * Sends as {@link #request} does, but completes without a reply when the owner's handler has
     * taken the message.
     */
    public Future<Void> send(
            String address,
            String key,
            @Nullable Object body,
            DeliveryOptions options,
            UnaryOperator<Throwable> translate) {
        return submit(newRequest(address, key, body, options, true), translate).mapEmpty();
    }

    public static KeyedRequest newRequest(
            String address, String key, @Nullable Object body, DeliveryOptions options, boolean send) {
        requireAddress(address);
        KeyedHeaders.requireUser(options);
        if (options.isLocalOnly()) {
            throw new IllegalArgumentException(
                    "localOnly: true (expected: false, because the owner may be another member)");
        }
        return new KeyedRequest(address, key, body, options, send, false);
    }

    private Future<Message<Object>> submit(KeyedRequest request, UnaryOperator<Throwable> translate) {
        return submit(
                request,
                translate,
                (context, traced, response) -> laneOf(context).submit(traced, response));
    }

    /** Sends a request. Runs on the caller's context; {@code root} is its {@link Contexts#root}. */
    public interface Lane {
        void accept(Context root, KeyedRequest request, Completable<KeyedContent> response);
    }

    public Future<Message<Object>> submit(KeyedRequest request, UnaryOperator<Throwable> translate, Lane send) {
        Context context = sender();
        Promise<Message<Object>> promise = Contexts.promise(context);
        Completable<KeyedContent> response = (reply, failure) -> {
            if (failure == null) {
                promise.complete(new KeyedReply(request.address(), reply));
            } else {
                promise.fail(translate.apply(failure));
            }
        };
        KeyedRequest traced = KeyedTraces.sent(context, request, promise.future());
        if (Contexts.hasEnded(context)) {
            response.fail(new OperationFailure(ErrorCode.UNAVAILABLE, "this Vert.x is closed"));
        } else if (Contexts.isHere(context)) {
            send.accept(Contexts.root(context), traced, response);
        } else {
            Contexts.emit(
                    context,
                    response,
                    queued -> send.accept(Contexts.root(context), traced, queued)); // Keeps the order of the calls.
        }
        return promise.future();
    }

    /**
     * Returns the context of the caller. Threads outside of Vert.x share one for each event loop;
     * otherwise each of their messages would get a new context, and with it a new lane.
     */
    private Context sender() {
        Context context = Contexts.current(vertx);
        if (context != null) {
            return context;
        }
        Context fresh = vertx.getOrCreateContext();
        return outside.computeIfAbsent(Contexts.eventLoop(fresh), first -> fresh);
    }

    /**
     * Returns the lane of a context, which lives as long as the context. Must be called on
     * the context.
     */
    @SuppressWarnings("unchecked") // Only this method puts a value under this key.
    private OrderedSender<KeyedContent> laneOf(Context root) {
        ConcurrentMap<Object, Object> ofContext = Contexts.data(root);
        Object lane = ofContext.get(this); // Takes no lock, and the lane is nearly always there.
        if (lane == null) {
            lane = ofContext.computeIfAbsent(this, fresh -> member.lane(root));
        }
        return (OrderedSender<KeyedContent>) lane;
    }

    private static void requireAddress(String address) {
        if (address.isEmpty() || address.length() > ADDRESS_LENGTH) {
            throw new IllegalArgumentException(
                    "address: " + address.length() + " characters (expected: 1 to " + ADDRESS_LENGTH + ")");
        }
    }

    /** Returns the context of the caller. */
    public Context context() {
        return Contexts.root(vertx.getOrCreateContext());
    }

    /** Call this when the member has left. Messages that wait for a host fail from then on. */
    public void left() {
        member.left();
    }

    /** Returns a promise that completes on the context of the caller, or anywhere if that has ended. */
    public <T> Promise<T> promise() {
        return Contexts.promise(vertx.getOrCreateContext());
    }

    public Vertx vertx() {
        return vertx;
    }

    public EntityObserver entityObserver() {
        return entityObserver;
    }

    public KeyedMember member() {
        return member;
    }

    /** Returns the name of the member that owns the key now. */
    public Optional<String> ownerName(String key) {
        return member.view().owner(key).map(Member::name);
    }

    /** Whether this member owns the key now, by its own ring. */
    public boolean owns(String key) {
        return member.routes().owner(key).filter(member.id()::equals).isPresent();
    }

    /** Returns the counts of the keys that this member's consumers receive most often. */
    public HotMessageKeys hotKeys() {
        return member.hotKeys();
    }

    /**
     * Calls {@code listener} after each new ring, on the context of this call.
     *
     * @return a handle that removes the listener; one more call may already be on its way then
     */
    public Runnable onRingChange(Runnable listener) {
        return ring.onChange(view -> listener.run());
    }

    /** Repeats a task on a context that the application cannot block. Returns what ends that. */
    public Runnable everySecond(Runnable task) {
        try {
            long timer = Contexts.setPeriodic(watchdog, 1_000, tick -> task.run());
            return () -> watchdog.owner().cancelTimer(timer);
        } catch (RejectedExecutionException closed) {
            return () -> {};
        }
    }
}
