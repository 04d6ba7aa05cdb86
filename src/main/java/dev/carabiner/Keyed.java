package dev.carabiner;

import dev.carabiner.internal.entities.messaging.EntityMessaging;
import dev.carabiner.internal.entities.messaging.TypedMessaging;
import dev.carabiner.internal.holder.HolderLocks;
import dev.carabiner.internal.holder.recipes.ShardAlarm;
import dev.carabiner.internal.holder.recipes.ShardLoop;
import dev.carabiner.internal.holder.recipes.ShardLoops;
import dev.carabiner.internal.keyed.KeyedDelivery;
import dev.carabiner.internal.keyed.KeyedMessaging;
import dev.carabiner.internal.protocol.PartitionLocks;
import dev.carabiner.internal.values.LockName;
import dev.carabiner.internal.vertx.ContextTimers;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages to the member that owns a key, and spreads work over members. May be used from any
 * context. Each future completes on the context of the caller; its failures are
 * {@link KeyedException}s.
 *
 * <p>The sender looks up the owner of the key in its own ring and sends the message straight to
 * that member. The receiver checks its own ring, and forwards the message once if another member
 * owns the key. If that member is not the owner either, the message fails with {@code unavailable}
 * at once. It fails in the same way if the owner has no consumer for the address, or too many
 * requests in flight. Every future completes: within the send timeout of its
 * {@link DeliveryOptions} (30 s by default), or when the connection to the member that has the
 * message closes.
 *
 * <p><b>Order.</b> If one context (a verticle, a thread) sends several messages to one address and
 * key, handlers receive them in the order of sending, even if the key changes owner meanwhile. When
 * the owner changes, later messages of the key wait at the sender until the former owner has
 * replied to the earlier ones, but no longer than their own timeout. The order is that of arrival:
 * an asynchronous handler may still be working on one message when the next one arrives.
 *
 * <p>A message that failed with {@code unavailable} is missing from that order, and later messages
 * may have arrived. If your application cannot accept a gap, send each message only after the reply
 * to the one before. A message that failed with {@code timeout} has no guaranteed place: it may
 * still arrive late, if a member was paused or a connection has closed.
 *
 * <p><b>Not guaranteed:</b> that only one member believes it owns a key. A member that is cut off
 * from the others handles the messages that reach it until it learns of the new ring. Protect work
 * that needs a single owner with a lease and its token: see
 * {@link #entities(String, EntityOptions, BiFunction)} and {@link Locks#partitions}.
 */
public final class Keyed {
    /** Shared, so never modified and never handed out. */
    private static final DeliveryOptions DEFAULTS = new DeliveryOptions();

    private static final Duration LEASE_TTL = Duration.ofSeconds(10);
    private static final Duration HANDOVER_WAIT_LIMIT = Duration.ofSeconds(3);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
    private static final int SHARD_LIMIT = 4096;

    private final Supplier<KeyedMessaging> messaging;

    private final HolderLocks locks;
    private final Set<ShardLoops> shardGroups = ConcurrentHashMap.newKeySet();

    /**
     * @param messaging supplies the messaging of this member; throws until the member has joined
     */
    Keyed(Supplier<KeyedMessaging> messaging, HolderLocks locks) {
        this.messaging = messaging;
        this.locks = locks;
    }

    /**
     * Registers the handler for messages to this address whose keys this member owns. The handler
     * runs on the context of the caller. Register a consumer on every member that takes keys: if
     * the owner of a key has none, messages to that key fail with {@code unavailable}.
     *
     * @param address 1 to 1024 characters; separate from the addresses of the event bus
     * @throws IllegalStateException if this member already has a consumer for the address. To use
     *     several cores, distribute the messages inside the handler.
     */
    public <T> KeyedRegistration consumer(String address, Handler<KeyedMessage<T>> handler) {
        KeyedMessaging.ConsumerRegistration registration = messaging
                .get()
                .consumer(address, delivery -> handler.handle(new KeyedMessage<>(new Delivered(delivery))));
        return new KeyedRegistration() {
            @Override
            public Future<Void> ready() {
                return registration.ready();
            }

            @Override
            public Future<Void> unregister() {
                return registration.unregister();
            }
        };
    }

    /** Sends a request to the owner of the key, with the default timeout of the event bus, 30 s. */
    public <R> Future<Message<R>> request(String address, String key, @Nullable Object body) {
        return request(address, key, body, DEFAULTS);
    }

    /**
     * Sends a request to the owner of the key.
     *
     * @param key any text, including the empty string
     * @param body anything that the event bus can carry, up to 8 MiB if the owner is another
     *     member. If its codec decodes to another type than it encodes, the message may fail with
     *     {@code unavailable} while this member loses the key.
     * @param options headers, codec and timeout, as for any event bus request; {@code localOnly} is
     *     refused
     * @return the handler's reply. Fails with a {@link KeyedException}, or with an
     *     {@link IllegalArgumentException} if no codec is registered for the body.
     */
    @SuppressWarnings("unchecked") // As on the event bus: sender and handler agree on what the reply is.
    public <R> Future<Message<R>> request(String address, String key, @Nullable Object body, DeliveryOptions options) {
        return (Future<Message<R>>)
                (Future<?>) messaging.get().request(address, key, body, options, Keyed::toKeyedException);
    }

    /**
     * Sends a message without a reply. See {@link #send(String, String, Object, DeliveryOptions)}.
     */
    public Future<Void> send(String address, String key, @Nullable Object body) {
        return send(address, key, body, DEFAULTS);
    }

    /**
     * Sends a message without a reply.
     *
     * @return completes when the owner's handler has received the message and returned; fails as
     *     {@link #request(String, String, Object, DeliveryOptions)} does. The owner sends a small
     *     acknowledgment, so a send costs as much as a request whose handler replies at once with
     *     an empty body, even if the caller ignores the future.
     */
    public Future<Void> send(String address, String key, @Nullable Object body, DeliveryOptions options) {
        return messaging.get().send(address, key, body, options, Keyed::toKeyedException);
    }

    /**
     * Hosts entities, and sends to them. Each key has at most one live instance in the cluster,
     * which is created at its first message, on the host that holds the lease of its partition. The
     * hosts share the partitions evenly, regardless of the ring.
     *
     * @param name 1 to 450 bytes of UTF-8
     * @param factory loads the state of a key, on the context of the caller. It should raise the
     *     key's fencing token in your store to that of the lease, and each write should check it.
     *     If it fails, the messages that wait for this key fail with {@code UNAVAILABLE}
     * @throws IllegalArgumentException if the name is out of range
     * @throws IllegalStateException if this member hosts entities of this name already
     */
    public Entities entities(
            String name, EntityOptions options, BiFunction<String, Lease, Future<? extends Entity>> factory) {
        Function<PartitionHandler, Partitions> join = joining(name, options);
        Objects.requireNonNull(factory, "factory: null (expected: a function that loads an entity)");
        EntityMessaging entities = new EntityMessaging(messaging.get(), name, options, Keyed::toKeyedException);
        entities.host(factory, delivery -> new KeyedMessage<>(new Delivered(delivery)), join);
        return entities;
    }

    /** The same, with the {@link EntityOptions#defaults}. */
    public Entities entities(String name, BiFunction<String, Lease, Future<? extends Entity>> factory) {
        return entities(name, EntityOptions.defaults(), factory);
    }

    /** Sends to the entities of this name, and hosts none. */
    public Entities entities(String name) {
        var _ = PartitionLocks.ofEntities(name, 1); // Checks the name.
        return new EntityMessaging(messaging.get(), name, EntityOptions.defaults(), Keyed::toKeyedException);
    }

    /**
     * Hosts typed entities, and sends to them, as {@link #entities(String, EntityOptions, BiFunction)}
     * does for untyped ones.
     *
     * @param factory loads the state of a key. It should raise the key's fencing token in your store
     *     to {@link EntityContext#token}, and each write should check it. If it fails, the messages
     *     that wait for this key fail with {@code UNAVAILABLE}, or with its {@link EntityRefusal}
     * @throws IllegalStateException if this member hosts entities of this name already
     */
    public <M, R> TypedEntities<M, R> entities(
            EntityType<M, R> type,
            EntityOptions options,
            Function<EntityContext, Future<? extends TypedEntity<M, R>>> factory) {
        TypedMessaging<M, R> entities = typed(type, options);
        entities.host(factory, type.formsOfClients(), joining(type.name(), options));
        return entities;
    }

    /** Sends to the entities of this type, and hosts none. */
    public <M, R> TypedEntities<M, R> entities(EntityType<M, R> type) {
        return typed(type, EntityOptions.defaults());
    }

    private <M, R> TypedMessaging<M, R> typed(EntityType<M, R> type, EntityOptions options) {
        return new TypedMessaging<>(
                type.forms(), new EntityMessaging(messaging.get(), type.name(), options, Keyed::toKeyedException));
    }

    private Function<PartitionHandler, Partitions> joining(String name, EntityOptions options) {
        PartitionLocks names = PartitionLocks.ofEntities(name, options.partitions());
        return host -> locks.groups().join(names, LockOptions.defaults().withTtl(options.ttl()), host);
    }

    /**
     * Spreads work shards over the members. Shard i has the key {@code name/i} and runs on the
     * member that owns this key. Every member that takes keys must call this method with the same
     * count: a shard whose owner has not called it runs nowhere. If several callers on one member
     * take part, such as the instances of a verticle, any one of them runs a shard.
     *
     * <p>A lease of the lock {@code carabiner.shards/name/i} guards each shard, so that no two
     * members run it at the same time. See {@link ShardHandler} and {@link Lease#lost} for the
     * limits of this if a member is paused.
     *
     * <p>When the ring changes, the former owner stops the shard and releases its lease, then the
     * new owner starts it. If the former owner was killed, its lease must expire first: that takes
     * 10 s, or 20 s if that member also owned the lock.
     *
     * @param name the name of the work as a whole, up to 490 bytes of UTF-8; different work needs a
     *     different name
     * @param count 1 to 4096
     * @throws IllegalArgumentException if {@code count} is out of range, or if {@code name} does
     *     not give valid lock names
     */
    public ShardWork shards(String name, int count, ShardHandler handler) {
        return shards(name, count, LEASE_TTL, handler);
    }

    /**
     * As {@link #shards(String, int, ShardHandler)}, with another time to live for the leases. With
     * a shorter one, the work of a killed member resumes sooner, but a member that is slow to renew
     * loses its shards sooner.
     */
    public ShardWork shards(String name, int count, Duration ttl, ShardHandler handler) {
        if (count < 1 || count > SHARD_LIMIT) {
            throw new IllegalArgumentException("count: " + count + " (expected: 1 to " + SHARD_LIMIT + ")");
        }
        var _ = new LockName(lockOf(name, count - 1)); // Throws here, not later in each shard.
        KeyedMessaging joined = messaging.get();
        // Short waits: a member that no longer owns a shard soon stops waiting for its lease.
        LockOptions options = LockOptions.defaults().withTtl(ttl).waitingFor(HANDOVER_WAIT_LIMIT);
        ShardLoops work = new ShardLoops(joined.context(), locks.groups(), count, (shard, calls, timers) -> {
            String key = name + "/" + shard;
            ShardLoop.Ports ports = new ShardLoop.Ports(locks::acquireForWork, () -> joined.owns(key), calls, timers);
            return new ShardLoop(lockOf(name, shard), shard, options, handler, ports);
        });
        shardGroups.add(work);
        Runnable unsubscribe = joined.onRingChange(work::reconcile);
        ShardAlarm alarm = new ShardAlarm(
                IntStream.range(0, count).mapToObj(shard -> lockOf(name, shard)).toList(),
                () -> locks.groups().heldNames(PartitionLocks.SHARD_PREFIX + name + "/"),
                shard -> joined.ownerName(name + "/" + shard).orElse("nobody"),
                new ContextTimers(joined.context()));
        Contexts.run(joined.context(), alarm::begin, () -> {});
        work.onClosed(() -> {
            alarm.end();
            unsubscribe.run();
            shardGroups.remove(work);
        });
        work.reconcile();
        return work;
    }

    private static String lockOf(String name, int shard) {
        return PartitionLocks.SHARD_PREFIX + name + "/" + shard;
    }

    /** Stops all shards on this member because it is leaving. Completes within 5 s. */
    Future<Void> close() {
        List<Future<Void>> ends = shardGroups.stream().map(ShardLoops::close).toList();
        return ends.isEmpty()
                ? Future.succeededFuture()
                : Future.join(ends).<Void>mapEmpty().timeout(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static Throwable toKeyedException(Throwable failure) {
        if (failure instanceof OperationFailure operationFailure) {
            KeyedException.Reason reason = switch (operationFailure.code()) {
                case TIMEOUT -> KeyedException.Reason.TIMEOUT;
                case TOO_LARGE -> KeyedException.Reason.TOO_LARGE;
                default -> KeyedException.Reason.UNAVAILABLE;
            };
            long version = operationFailure.details().getLong("ringVersion", 0L);
            return new KeyedException(
                    reason, operationFailure.code().status(), String.valueOf(operationFailure.getMessage()), version);
        }
        if (failure instanceof ReplyException handlerFailure) {
            String text = String.valueOf(handlerFailure.getMessage());
            return new KeyedException(KeyedException.Reason.HANDLER, handlerFailure.failureCode(), text, 0);
        }
        return failure;
    }

    private record Delivered(KeyedDelivery delivery) implements KeyedMessage.Source {
        @Override
        public String key() {
            return delivery.key();
        }

        @Override
        public @Nullable Object body() {
            return delivery.body();
        }

        @Override
        public MultiMap headers() {
            return delivery.headers();
        }

        @Override
        public void reply(@Nullable Object body, DeliveryOptions options) {
            delivery.reply(body, options);
        }

        @Override
        public void fail(int code, String text) {
            delivery.fail(code, text);
        }
    }
}
