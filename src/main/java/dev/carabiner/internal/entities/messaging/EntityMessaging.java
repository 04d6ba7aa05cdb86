package dev.carabiner.internal.entities.messaging;

import dev.carabiner.Entities;
import dev.carabiner.Entity;
import dev.carabiner.EntityOptions;
import dev.carabiner.ErrorCode;
import dev.carabiner.KeyedMessage;
import dev.carabiner.Lease;
import dev.carabiner.OperationFailure;
import dev.carabiner.PartitionHandler;
import dev.carabiner.Partitions;
import dev.carabiner.internal.base.trouble.HandlerCalls;
import dev.carabiner.internal.base.trouble.TroubleLog;
import dev.carabiner.internal.entities.EntityHost;
import dev.carabiner.internal.entities.EntitySender;
import dev.carabiner.internal.entities.InstanceScope;
import dev.carabiner.internal.entities.Openings;
import dev.carabiner.internal.entities.Step;
import dev.carabiner.internal.keyed.KeyedContent;
import dev.carabiner.internal.keyed.KeyedDelivery;
import dev.carabiner.internal.keyed.KeyedMember;
import dev.carabiner.internal.keyed.KeyedMessaging;
import dev.carabiner.internal.keyed.KeyedRefusals;
import dev.carabiner.internal.keyed.KeyedRequest;
import dev.carabiner.internal.keyed.OrderedSender;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.EntityArgs;
import dev.carabiner.internal.vertx.ContextTimers;
import dev.carabiner.internal.vertx.Contexts;
import dev.carabiner.internal.vertx.SystemTicker;
import io.vertx.core.Closeable;
import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Connects the entities of one name to this member's keyed messages. May be used from any context. */
public final class EntityMessaging implements Entities {

    private static final DeliveryOptions QUESTION = new DeliveryOptions().setSendTimeout(5_000);

    private final KeyedMessaging messaging;
    private final KeyedMember member;
    private final String name;
    private final String address;
    private final SenderKey senderKey;
    private final EntityOptions options;
    private final UnaryOperator<Throwable> translate;
    private volatile Optional<Hosting> hosting = Optional.empty();

    /** Finds the sender of a context. All objects of one name share it, and so keep one order. */
    private record SenderKey(KeyedMember member, String address) {}

    /** @param translate translates a failure for the users */
    public EntityMessaging(
            KeyedMessaging messaging, String name, EntityOptions options, UnaryOperator<Throwable> translate) {
        this(messaging, name, EntityAddresses.forMembers(name), options, translate);
    }

    private EntityMessaging(
            KeyedMessaging messaging,
            String name,
            String address,
            EntityOptions options,
            UnaryOperator<Throwable> translate) {
        this.messaging = messaging;
        this.member = messaging.member();
        this.name = name;
        this.address = address;
        this.senderKey = new SenderKey(member, address);
        this.options = options;
        this.translate = translate;
    }

    /** Sends the messages of clients. Its failures are not translated. */
    static EntityMessaging forClients(KeyedMessaging messaging, String name) {
        return new EntityMessaging(
                messaging, name, EntityAddresses.forClients(name), EntityOptions.defaults(), UnaryOperator.identity());
    }

    /** Drops the routes of a context that has no message in flight. */
    void forgetSender(Context context) {
        Contexts.data(context).remove(senderKey);
    }

    /**
     * Hosts entities on the context of the caller.
     *
     * @param join takes part in their partitions
     * @throws IllegalStateException if this member hosts them already
     */
    public void host(
            BiFunction<String, Lease, Future<? extends Entity>> factory,
            Function<KeyedDelivery, KeyedMessage<Object>> forUsers,
            Function<PartitionHandler, Partitions> join) {
        EntityInbox.Reader untyped = delivery -> (entity, answerable) -> entity.handle(forUsers.apply(answerable));
        host(scope -> factory.apply(scope.key(), scope.lease()), untyped, Optional.empty(), join);
    }

    /** @param ofClients empty if clients cannot reach these entities */
    void host(
            Function<InstanceScope, Future<? extends Entity>> factory,
            EntityInbox.Reader ofMembers,
            Optional<EntityInbox.Reader> ofClients,
            Function<PartitionHandler, Partitions> join) {
        Context context = messaging.context();
        LastLevels levels = new LastLevels(messaging.entityObserver().of(name), ofClients.isPresent());
        Timers timers = new ContextTimers(context);
        EntityHost host = new EntityHost(
                options,
                new EntityHost.Ports(
                        factory,
                        task -> Contexts.run(context, task, () -> {}),
                        StepContexts.of(context),
                        elsewhere -> refuseIfLastHost(context, elsewhere),
                        levels,
                        // Without a delay, a timer that sets itself again would keep the event loop from its sockets
                        // and other timers.
                        (delay, task) -> timers.after(Collections.max(List.of(delay, Timers.NEXT_ITERATION)), task),
                        new SystemTicker()));
        // Free the addresses in reverse order. The next host on this member takes the first one
        // first, and must then find the others free.
        Deque<Runnable> frees = new ArrayDeque<>();
        BiConsumer<String, EntityInbox.Reader> listen = (at, reader) ->
                frees.push(member.listen(at, new EntityInbox(member, at, context, host, reader)::offer));
        Runnable freeAddress = () -> frees.forEach(Runnable::run);
        Hosting begun;
        try {
            listen.accept(address, ofMembers);
            ofClients.ifPresent(reader -> listen.accept(EntityAddresses.forClients(name), reader));
            frees.push(member.listen(EntityAddresses.forLevels(name), levels::respond));
            frees.push(messaging.everySecond(host::reportIfBlocked));
            // Join on the host's context: a thread outside Vert.x may get another one at each call.
            begun = new Hosting(context, host, Contexts.call(context, () -> join.apply(host)), freeAddress);
        } catch (RuntimeException refused) {
            freeAddress.run();
            throw refused;
        }
        hosting = Optional.of(begun);
        Contexts.onUndeploy(context, begun);
        var _ = ready();
    }

    /**
     * If no participant is left, refuses the calls of steps to keys that this host lacks. Such a
     * step would otherwise keep the last host from closing until its call timed out.
     */
    private void refuseIfLastHost(Context context, Predicate<String> elsewhere) {
        if (hosting.filter(here -> here.partitions().participants().isEmpty()).isPresent()) {
            senderOf(context).refuseCallsOfSteps(elsewhere);
        }
    }

    private record Hosting(Context context, EntityHost host, Partitions partitions, Runnable freeAddress)
            implements Closeable {
        Future<Void> ready() {
            return partitions.ready().andThen(outcome -> {
                if (outcome.failed()) {
                    ended();
                }
            });
        }

        Future<Void> close() {
            return partitions.close().andThen(closed -> ended());
        }

        /**
         * Closes the host. The caller may be one of its steps, and the two would wait for each
         * other. So this also responds after a timeout, if that step still runs or a step hangs.
         *
         * @param own that step, if the context of the caller tells it
         */
        Future<Void> closeFor(Optional<Step> own, Promise<Void> response) {
            close().onComplete(over -> response.tryComplete());
            Duration timeout = own.isPresent() ? HandlerCalls.OWN_CALL_TIMEOUT : TroubleLog.HUNG_TIMEOUT;
            Runnable check = () -> {
                if (own.map(step -> !step.hasEnded()).orElseGet(host::hasHungStep)) {
                    response.tryComplete();
                }
            };
            Contexts.run(
                    context,
                    () -> {
                        new ContextTimers(context).after(timeout, check);
                    },
                    () -> {});
            return response.future();
        }

        private void ended() {
            freeAddress.run();
            Contexts.forget(context, this);
        }

        @Override
        public void close(Completable<Void> completion) {
            close().onComplete(completion);
        }
    }

    @Override
    public Future<Void> ready() {
        return hosting.map(Hosting::ready).orElseGet(Future::succeededFuture);
    }

    @Override
    public Future<Void> close() {
        return hosting.map(here -> here.closeFor(
                        StepContexts.current(messaging.vertx()).filter(here.host()::runs), messaging.promise()))
                .orElseGet(Future::succeededFuture);
    }

    @Override
    @SuppressWarnings("unchecked") // As on the event bus: sender and handler agree on what the reply is.
    public <R> Future<Message<R>> request(String key, @Nullable Object body, DeliveryOptions delivery) {
        return (Future<Message<R>>) (Future<?>) submit(KeyedMessaging.newRequest(
                address, EntityArgs.requireKey(key), body, new DeliveryOptions(delivery), false));
    }

    @Override
    public Future<Void> send(String key, @Nullable Object body, DeliveryOptions delivery) {
        return submit(KeyedMessaging.newRequest(
                        address, EntityArgs.requireKey(key), body, new DeliveryOptions(delivery), true))
                .mapEmpty();
    }

    private Future<Message<Object>> submit(KeyedRequest request) {
        Optional<Step> step = StepContexts.current(messaging.vertx());
        return messaging.submit(
                request,
                translate,
                (context, traced, response) ->
                        senderOf(context).submit(new Outgoing(context, traced, step, response), options.maxWaiting()));
    }

    private EntitySender senderOf(Context context) {
        Map<Object, Object> data = Contexts.data(context);
        Object sender = data.get(senderKey);
        if (sender == null) {
            KeyedRequest question = new KeyedRequest(address, EntityInbox.ALL_OPENINGS, null, QUESTION, false, true);
            sender = new EntitySender(new EntitySender.Ports(
                    member::view,
                    to -> member.transport(context)
                            .send(to, question, 0, question.timeoutMillis())
                            .map(reply -> Openings.from((Buffer) Objects.requireNonNull(reply.body()))),
                    task -> member.whenLeft(() -> Contexts.run(context, task, () -> {})),
                    new ContextTimers(context),
                    new SystemTicker()));
            data.put(senderKey, sender);
        }
        return (EntitySender) sender;
    }

    private final class Outgoing implements EntitySender.Outgoing {
        private final Context context;
        private final KeyedRequest request;
        private final Optional<Step> step;
        private final Completable<KeyedContent> response;

        Outgoing(Context context, KeyedRequest request, Optional<Step> step, Completable<KeyedContent> response) {
            this.context = context;
            this.request = request;
            this.step = step;
            this.response = response;
        }

        @Override
        public String key() {
            return request.key();
        }

        @Override
        public long timeoutMillis() {
            return request.timeoutMillis();
        }

        @Override
        public Optional<Step> step() {
            return step;
        }

        @Override
        public Future<EntitySender.Fate> sendTo(String memberId, long opening, int depth, long timeoutMillis) {
            Promise<EntitySender.Fate> settled = Promise.promise();
            OrderedSender.Transport<KeyedContent> transport = member.transport(context);
            try {
                transport
                        .send(memberId, request.atDepth(depth), opening, timeoutMillis)
                        .onComplete((reply, failure) -> {
                            if (failure == null) {
                                settled.complete(EntitySender.Fate.DELIVERED);
                                response.succeed(reply);
                            } else {
                                failed(transport.meaning(failure, request, memberId), settled);
                            }
                        });
            } catch (RuntimeException unsendable) { // The body has no codec, or is too large.
                Contexts.run(
                        context,
                        () -> {
                            settled.complete(EntitySender.Fate.REFUSED);
                            response.fail(unsendable);
                        },
                        () -> {});
            }
            return settled.future();
        }

        private void failed(Throwable failure, Promise<EntitySender.Fate> settled) {
            if (failure instanceof OperationFailure ours && ours.code() == ErrorCode.UNAVAILABLE) {
                settled.complete(EntitySender.Fate.RETURNED);
            } else if (failure instanceof ReplyException host && host.failureCode() == EntityInbox.REFUSED) {
                settled.complete(EntitySender.Fate.REFUSED);
                refuse(String.valueOf(host.getMessage()));
            } else {
                settled.complete(
                        failure instanceof OperationFailure ? EntitySender.Fate.UNKNOWN : EntitySender.Fate.DELIVERED);
                response.fail(failure);
            }
        }

        @Override
        public void refuse(String why) {
            response.fail(KeyedRefusals.unavailable(
                    address + ", key " + request.key() + ": " + why,
                    member.routes().version()));
        }
    }
}
