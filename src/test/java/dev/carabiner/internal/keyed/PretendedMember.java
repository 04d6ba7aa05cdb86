package dev.carabiner.internal.keyed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.entities.EntityObserver;
import dev.carabiner.internal.ports.ManualRing;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.ports.SharedRing;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * A pretended member that sends and receives keyed messages over a {@link PretendedNetwork},
 * according to a ring that the test shows to it.
 */
final class PretendedMember {
    static final DeliveryOptions DEFAULTS = new DeliveryOptions().setSendTimeout(10_000);

    private final VertxInternal vertx;
    private final String id;
    private final HeldBackRing ring = new HeldBackRing();
    private final KeyedMessaging messaging;
    private final Queue<String> got = new ConcurrentLinkedQueue<>();
    private final Queue<KeyedDelivery> unanswered = new ConcurrentLinkedQueue<>();
    private final ContextInternal sender;

    PretendedMember(Vertx vertx, String id, PretendedNetwork network) {
        this.vertx = (VertxInternal) vertx;
        this.id = id;
        this.messaging = new KeyedMessaging(
                this.vertx, id, ring, network.end(id), EntityObserver.NONE, vertx.getOrCreateContext());
        this.sender = this.vertx.createEventLoopContext();
    }

    /** Shows this member a ring in which one member owns everything. */
    void sees(long version, String owner, String... others) {
        RingView next = ManualRing.viewOf(version, List.of(owner), List.of(others));
        ring.view = next;
        ring.listeners.forEach(listener -> listener.accept(next));
    }

    /** Registers a consumer on a worker thread. */
    KeyedMessaging.ConsumerRegistration listenBlocking() throws Exception {
        Promise<KeyedMessaging.ConsumerRegistration> subscription = Promise.promise();
        vertx.createWorkerContext()
                .runOnContext(now -> subscription.complete(messaging.consumer("address", delivery -> {
                    got.add(delivery.body() + " on a worker: " + Context.isOnWorkerThread());
                    delivery.reply(id + " " + delivery.body(), new DeliveryOptions());
                })));
        KeyedMessaging.ConsumerRegistration taken = get(subscription.future());
        get(taken.ready());
        return taken;
    }

    KeyedMessaging.ConsumerRegistration listen(boolean answering) throws Exception {
        KeyedMessaging.ConsumerRegistration subscription = messaging.consumer("address", delivery -> {
            got.add(String.valueOf(delivery.body()));
            if (answering) {
                delivery.reply(id + " " + delivery.body(), new DeliveryOptions());
            } else {
                unanswered.add(delivery);
            }
        });
        get(subscription.ready());
        return subscription;
    }

    void answer(String body) {
        awaitUntil(() -> unanswered.stream().anyMatch(one -> body.equals(one.body())));
        unanswered.stream()
                .filter(one -> body.equals(one.body()))
                .forEach(one -> one.reply(id + " " + body, new DeliveryOptions()));
    }

    /**
     * Sends requests from this sender's single context, so that they are sent in the order of
     * the calls.
     */
    Future<Object> ask(String body) {
        return ask("key", body);
    }

    Future<Object> ask(String key, String body) {
        Promise<Object> answer = Promise.promise();
        sender.runOnContext(now -> messaging
                .request("address", key, body, DEFAULTS, UnaryOperator.identity())
                .map(Message::body)
                .onComplete(answer));
        return answer.future();
    }

    HeldBackRing ring() {
        return ring;
    }

    KeyedMessaging messaging() {
        return messaging;
    }

    /** The bodies that its consumer has received, in order. */
    Queue<String> got() {
        return got;
    }

    static <T> T get(Future<T> future) throws TimeoutException {
        return future.await(20, TimeUnit.SECONDS);
    }

    static void awaitUntil(BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).isLessThan(deadline);
            Thread.onSpinWait();
        }
    }

    /** A ring that the test shows to the member from another thread. */
    static final class HeldBackRing implements SharedRing {
        private final List<Consumer<RingView>> listeners = new CopyOnWriteArrayList<>();
        private final AtomicLong hinted = new AtomicLong();
        private volatile RingView view = ManualRing.viewOf(0, List.of(), List.of());
        private volatile boolean hasRead;
        private volatile Future<RingView> next = Future.succeededFuture(view);

        /** Whether this member has asked for the ring again. */
        boolean hasRead() {
            return hasRead;
        }

        /** Sets what this member sees once it has read the ring again. */
        void willRead(Future<RingView> answer) {
            next = answer;
        }

        /** The newest version that a peer has mentioned. */
        long hinted() {
            return hinted.get();
        }

        @Override
        public RingView view() {
            return view;
        }

        @Override
        public Future<RingView> refresh() {
            hasRead = true;
            return next.onSuccess(read -> view = read.version() > view.version() ? read : view);
        }

        @Override
        public void hint(long version) {
            hinted.accumulateAndGet(version, Math::max);
        }

        @Override
        public Runnable onChange(Consumer<RingView> listener) {
            listeners.add(listener);
            return () -> listeners.remove(listener);
        }
    }
}
