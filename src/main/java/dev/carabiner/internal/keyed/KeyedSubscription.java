package dev.carabiner.internal.keyed;

import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * The handler of one address on this member, from its registration to its end. Decides about each
 * message on the handler's own context, in the order of arrival. So a message is passed on only
 * after the handler has received the earlier ones or they were passed on, and no message overtakes
 * another of its key.
 */
final class KeyedSubscription {
    private final String address;
    private final KeyedMember member;
    private final Context context;
    private final Handler<KeyedDelivery> handler;
    private final OrderedSender<KeyedContent> forwards;
    /** Bounds what waits for the context of the handler. */
    private final ByteBudget waiting = new ByteBudget();

    // Owned by the context of the handler.
    private final PendingReplies unanswered;
    /** The messages that wait until this member has read the ring again, in order of arrival. */
    private final Deque<Runnable> held = new ArrayDeque<>();
    /** The newest ring that messages have waited for. */
    private long awaitedVersion;

    private boolean closed;
    private Optional<HotMessageKeys.Gauge> gauge = Optional.empty();

    KeyedSubscription(String address, KeyedMember member, Context context, Handler<KeyedDelivery> handler) {
        this.address = address;
        this.member = member;
        this.context = context;
        this.handler = handler;
        this.forwards = member.lane(context);
        this.unanswered = new PendingReplies(KeyedMember.UNANSWERED_LIMIT);
    }

    /** Accepts a message on any thread, and keeps the order of those from one thread. */
    void offer(KeyedDelivery delivery) {
        int bytes = delivery.content().bytes();
        if (!waiting.take(bytes)) {
            refuse(delivery, "address: " + address + " has too many messages waiting at the owner", member.routes());
            return;
        }
        try {
            // Never call the handler from here, even on its own thread: the sender may be in a
            // handler itself.
            Context own = Contexts.duplicate(context);
            own.runOnContext(here -> afterCatchingUp(delivery.envelope().version(), () -> {
                waiting.free(bytes);
                Contexts.dispatch(own, delivery, this::take);
            }));
        } catch (RejectedExecutionException ended) {
            refuse(delivery, KeyedMember.noConsumer(address), member.routes());
        }
    }

    /** Refuses all messages from now on. Must be called on the context of the handler. */
    void close() {
        closed = true;
        release();
        gauge.ifPresent(HotMessageKeys.Gauge::close);
    }

    /**
     * Takes a message, and lets it wait first if its sender has seen a newer ring than this member.
     * Members learn of a new ring one after the other, and messages are faster: without the wait,
     * some would be refused at each change. All later messages wait behind it.
     */
    private void afterCatchingUp(long version, Runnable taking) {
        if (!held.isEmpty()) {
            held.add(taking);
        } else if (version > awaitedVersion && version > member.routes().version()) {
            awaitedVersion = version;
            held.add(taking);
            member.refreshed().onComplete(read -> context.runOnContext(now -> release()));
        } else {
            taking.run();
        }
    }

    private void release() {
        for (Runnable next = held.poll(); next != null; next = held.poll()) {
            next.run();
        }
    }

    private void take(KeyedDelivery delivery) {
        KeyedRoutes routes = member.routes();
        if (closed) {
            refuse(delivery, KeyedMember.noConsumer(address), routes);
            return;
        }
        KeyedEnvelope envelope = delivery.envelope();
        if (envelope.version() > routes.version()) {
            member.hint(envelope.version());
        }
        String key = envelope.key();
        Optional<String> owner = routes.owner(key);
        KeyedDecision decision =
                KeyedDecision.of(member.id(), owner, envelope.forwarded(), forwards.isFollowing(address, key));
        switch (decision) {
            case DELIVER ->
                deliver(
                        KeyedTraces.received(Objects.requireNonNull(Vertx.currentContext()), address, delivery),
                        routes);
            case FORWARD -> forward(delivery);
            case REFUSE_TWICE_MOVED, REFUSE_NO_OWNER -> refuse(delivery, decision.reason(key, owner), routes);
        }
    }

    /**
     * Counts a key. Opens the gauge only at the first message, because a subscription that found
     * the address taken never receives one.
     */
    private void gauge(String key) {
        if (gauge.isEmpty()) {
            gauge = member.hotKeys().open(address, context);
        }
        gauge.ifPresent(here -> here.count(key));
    }

    private void deliver(KeyedDelivery delivery, KeyedRoutes routes) {
        KeyedEnvelope envelope = delivery.envelope();
        gauge(envelope.key());
        if (!envelope.send()) {
            long now = member.nanoTime();
            long deadline = now + TimeUnit.MILLISECONDS.toNanos(envelope.timeoutMillis());
            if (!unanswered.add(delivery, deadline, now)) {
                refuse(
                        delivery,
                        "address: " + address + " has " + KeyedMember.UNANSWERED_LIMIT
                                + " unanswered requests at the owner (expected: fewer; wait for some to complete)",
                        routes);
                return;
            }
        }
        try {
            handler.handle(delivery);
        } catch (Throwable bug) {
            delivery.fail(KeyedMessaging.HANDLER_THREW, "the handler threw " + bug);
            Contexts.report(context, bug);
            return;
        }
        if (envelope.send() && !delivery.isFailed()) {
            delivery.confirm();
        }
    }

    private void forward(KeyedDelivery delivery) {
        KeyedEnvelope envelope = delivery.envelope();
        DeliveryOptions options = new DeliveryOptions().setSendTimeout(envelope.timeoutMillis());
        KeyedRequest request =
                new KeyedRequest(address, envelope.key(), delivery.content(), options, envelope.send(), true);
        forwards.submit(request)
                .onSuccess(delivery.sender()::reply)
                .onFailure(failure -> KeyedRefusals.relay(failure, delivery.sender(), member.routes()));
    }

    private static void refuse(KeyedDelivery delivery, String why, KeyedRoutes routes) {
        KeyedRefusals.tell(delivery.sender(), KeyedRefusals.unavailable(why, routes.version()));
    }
}
