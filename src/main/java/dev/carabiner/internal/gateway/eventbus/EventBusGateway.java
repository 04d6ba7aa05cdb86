package dev.carabiner.internal.gateway.eventbus;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.access.Caller;
import dev.carabiner.internal.base.text.OwnJson;
import dev.carabiner.internal.base.trace.RequestId;
import dev.carabiner.internal.base.trace.RequestIds;
import dev.carabiner.internal.gateway.AwaitedReplies;
import dev.carabiner.internal.gateway.Failures;
import dev.carabiner.internal.gateway.ObservedOperations;
import dev.carabiner.internal.gateway.WebSocketOnlyCheck;
import dev.carabiner.internal.operations.Session;
import dev.carabiner.internal.protocol.BadRequests;
import dev.carabiner.internal.protocol.EntityArgs;
import dev.carabiner.internal.protocol.JsonBudget;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.protocol.WholeNumber;
import dev.carabiner.internal.vertx.CallerPromise;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;

/**
 * Offers the operations over the event bus, to every verticle of the cluster. A request to
 * {@value #ADDRESS} with {@code {"op", "args"}} gets the result as its reply. Otherwise it fails
 * with the status of the error table as failure code and {@code code: text} as message. The details
 * of an error are not sent.
 *
 * <p>This gateway does not authenticate. A process on the cluster's event bus can read and forge
 * the messages between members, and so can do everything anyway. Never forward outside requests to
 * it unchecked.
 *
 * <p>Every member listens on the address, and a request reaches any one of them; each member can
 * forward it to the right one.
 *
 * <p>A receiver cannot see how long a sender waits for the reply. A sender that gave up would leave
 * behind a lease that no client knows of. So this gateway refuses a {@code wait} of 30 s (the
 * default send time-out of Vert.x) or more, unless the header {@value #TIMEOUT_HEADER} states the
 * sender's own time-out, in milliseconds, and that is longer than the wait.
 */
public final class EventBusGateway {
    public static final String ADDRESS = "carabiner";

    /** The header in which a sender may state its send time-out, in milliseconds. */
    public static final String TIMEOUT_HEADER = "timeout";

    private static final long DEFAULT_TIMEOUT_MILLIS = 30_000;
    /** How much time a member may need for the response beyond the wait, including delivery. */
    private static final long MARGIN_MILLIS = 3_000;

    private final ObservedOperations operations;
    private final Session session;
    private final Context context;
    private final AwaitedReplies replies = new AwaitedReplies();
    private final JsonBudget retained = JsonBudget.ofHeap(8); // Waits stay in it.
    private final MessageConsumer<Object> consumer;

    private EventBusGateway(Vertx vertx, ObservedOperations operations, Caller caller) {
        this.operations = operations;
        this.context = vertx.getOrCreateContext();
        // One session for the whole bus: the gateway cannot see when a sender closes, and sends
        // no events.
        this.session = operations.open(caller, (event, data) -> {});
        this.consumer = vertx.eventBus().consumer(ADDRESS, this::onMessage);
    }

    /**
     * Opens the gateway. Completes when every member knows that it can be reached here.
     *
     * @param caller the caller that stands for all senders: processes on the cluster's event bus
     *     are trusted and not distinguished
     */
    public static Future<EventBusGateway> open(Vertx vertx, ObservedOperations operations, Caller caller) {
        // The event bus has no flow control. On any other loop, large messages would queue without a bound.
        return CallerPromise.call(vertx, Contexts.createBesideEventBus(vertx), () -> {
            EventBusGateway gateway = new EventBusGateway(vertx, operations, caller);
            return gateway.consumer.completion().map(gateway);
        });
    }

    /** Stops taking requests. Requests in progress are answered, waits with {@code unavailable}. */
    public Future<Void> close() {
        return consumer.unregister()
                .eventually(session::retire)
                .eventually(() -> CallerPromise.call(
                        context.owner(), context, () -> replies.await(context, AwaitedReplies.DRAIN_TIMEOUT)))
                .onComplete(retired -> session.close(Session.Close.BY_SERVER));
    }

    private void onMessage(Message<Object> message) {
        String op;
        JsonObject args;
        Runnable dropped;
        try {
            BusRequest request = BusRequest.parse(body(message));
            op = request.op();
            args = request.args();
            WebSocketOnlyCheck.refuse(op, args);
            String stated = message.headers().get(TIMEOUT_HEADER);
            long timeout = stated == null ? DEFAULT_TIMEOUT_MILLIS : millis(stated);
            args = withDefaultWait(op, args, timeout);
            refuseOverlongWait(op, args, timeout);
            dropped = retained.take(op, args); // A message keeps its body until it has its reply.
        } catch (RuntimeException refused) {
            operations.refused(refused);
            fail(message, "a message to " + ADDRESS, refused);
            return;
        }
        RequestId request = operations.ids().of(message.headers().get(RequestIds.HEADER));
        Runnable responded = replies.track(op, "");
        Failures.callCatching(session, request, op, args)
                .onSuccess(result -> message.reply(OwnJson.forEventBus(result)))
                .onFailure(cause -> fail(message, op, cause))
                .onComplete(done -> {
                    dropped.run();
                    responded.run();
                });
    }

    /** Vert.x parses the body of a message from another process only now. */
    private static Object body(Message<Object> message) {
        try {
            return message.body();
        } catch (DecodeException beyond) {
            throw BadRequests.because("body", "too large or too deep", "JSON within the limits of this member");
        }
    }

    /** A message for an entity must not be delivered after its sender has given up. */
    private static JsonObject withDefaultWait(String op, JsonObject args, long timeout) {
        if (!op.equals(Op.ENTITY_REQUEST.label()) || args.getValue("wait") != null) {
            return args;
        }
        long wait = Math.min(EntityArgs.DEFAULT_WAIT.toMillis(), Math.max(timeout / 2, timeout - MARGIN_MILLIS));
        return new JsonObject().mergeIn(args).put("wait", wait);
    }

    /** Checks only a wait that is a whole number; the operation refuses any other value. */
    private static void refuseOverlongWait(String op, JsonObject args, long timeout) {
        long wait = op.equals(Op.LOCK_ACQUIRE.label()) || op.equals(Op.ENTITY_REQUEST.label())
                ? WholeNumber.of(args.getValue("wait")).orElse(0L)
                : 0;
        if (wait >= timeout) {
            throw BadRequests.of(
                    "wait",
                    wait,
                    "less than the send timeout, " + timeout + "; set a send timeout of " + (wait + MARGIN_MILLIS)
                            + " and state it in the header " + TIMEOUT_HEADER);
        }
    }

    private static long millis(String stated) {
        if (!stated.matches("[1-9][0-9]{0,11}")) {
            throw BadRequests.of(TIMEOUT_HEADER, stated, "milliseconds, an integer");
        }
        return Long.parseLong(stated);
    }

    private static void fail(Message<Object> message, String what, Throwable cause) {
        OperationFailure failure = Failures.shown(what, cause);
        message.fail(failure.code().status(), failure.code().label() + ": " + failure.getMessage());
    }
}
