package dev.carabiner.internal.keyed;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the keyed messages of one context; this package calls it a <i>lane</i>. Messages of one key
 * arrive in the order in which they were sent, even if the key gets another owner in between.
 *
 * <p>All messages of a key that are in flight at the same time go to the same member, because the
 * transport keeps the order only between two members. If the ring names another owner meanwhile,
 * later messages of that key wait here until the earlier ones are settled: answered, refused, or
 * given up. A message waits at most for its time-out; if that ends the wait, the message was
 * certainly not delivered. The lane gives up a message at once if its member has gone; then it is
 * unknown whether the message was delivered.
 *
 * <p>While the ring does not change, no message has to wait, so one list holds all messages under
 * way. The lane sorts them by key, into one {@link KeyBacklog} a key, only when the ring changes
 * or a caller asks about a key: sorting every message would cost some 2 % of a request.
 *
 * @param <R> the type of a response
 */
public final class OrderedSender<R> {
    private static final System.Logger LOG = System.getLogger(OrderedSender.class.getName());

    private final Ports<R> ports;
    private final Limits limits;

    // Owned by the context of the lane.
    /** Messages sent by the ring of {@link #unsortedVersion}, whose keys have no backlog. */
    private final InFlightMessages<R> unsorted = new InFlightMessages<>();

    private final Map<KeyBacklog.Id, KeyBacklog<R>> backlogs = new HashMap<>();
    private long unsortedVersion;
    private int inFlight;
    private int waiting;
    private boolean busy;

    /**
     * What a lane needs from its surroundings.
     *
     * @param busy is notified whether the lane has messages in flight, whenever that changes
     */
    record Ports<R>(
            Supplier<KeyedRoutes> routes,
            Transport<R> transport,
            Timers timers,
            Ticker ticker,
            Consumer<Boolean> busy) {}

    /** Sends to a member. */
    @FunctionalInterface
    public interface Transport<R> {
        /**
         * Sends a message. The future completes within {@code timeoutMillis}. Messages to one
         * address of one member arrive in order. May throw.
         */
        Future<R> send(String memberId, KeyedRequest request, long version, long timeoutMillis);

        /**
         * Translates a failure of {@link #send} for the sender. Called only for failures, so that
         * it costs a successful response nothing.
         */
        default Throwable meaning(Throwable failure, KeyedRequest request, String memberId) {
            return failure;
        }
    }

    /**
     * Bounds of a lane.
     *
     * @param inFlight the most messages that are not settled
     * @param waiting the most of them that wait for earlier messages
     */
    record Limits(int inFlight, int waiting) {
        /** A message in flight takes about half a kilobyte besides its body. */
        static final Limits DEFAULT = new Limits(100_000, 10_000);
    }

    OrderedSender(Ports<R> ports, Limits limits) {
        this.ports = ports;
        this.limits = limits;
    }

    /** Whether earlier messages of this key are not settled yet. */
    boolean isFollowing(String address, String key) {
        if (inFlight == 0) {
            return false;
        }
        sort();
        return backlogs.containsKey(new KeyBacklog.Id(address, key));
    }

    int inFlight() {
        return inFlight;
    }

    /**
     * Sends a message to the owner of its key.
     *
     * @return the response of the transport, or its failure; an {@link OperationFailure} with
     *     {@code unavailable} if the message was not delivered, with {@code timeout} if that
     *     is unknown
     */
    Future<R> submit(KeyedRequest request) {
        Promise<R> promise = Promise.promise();
        submit(request, promise);
        return promise.future();
    }

    /**
     * Sends as {@link #submit(KeyedRequest)} does, and completes {@code response} with the outcome.
     */
    void submit(KeyedRequest request, Completable<R> response) {
        // Count before reading the ring: only a busy lane is notified of changes, and the ring may
        // change right after it was read.
        count(1);
        KeyedRoutes routes = ports.routes().get();
        Optional<String> owner = routes.owner(request.key());
        if (owner.isEmpty()) {
            refuse(response, noOwner(request, routes));
            return;
        }
        if (inFlight > limits.inFlight()) {
            refuse(response, full("in flight", inFlight - 1, routes));
            return;
        }
        if (routes.version() != unsortedVersion) {
            sort();
            unsortedVersion = routes.version();
        }
        InFlightMessage<R> call = new InFlightMessage<>(request, response);
        KeyBacklog<R> backlog =
                backlogs.isEmpty() ? null : backlogs.get(new KeyBacklog.Id(request.address(), request.key()));
        if (backlog == null) {
            unsorted.add(call);
            dispatch(call, owner.get(), routes, request.timeoutMillis());
        } else if (!backlog.hasWaiting() && backlog.target.equals(owner.get())) {
            backlog.add(call);
            dispatch(call, owner.get(), routes, request.timeoutMillis());
        } else if (waiting >= limits.waiting()) {
            refuse(response, full("queued behind earlier ones with the same key", waiting, routes));
        } else {
            enqueue(backlog, call);
        }
    }

    private void refuse(Completable<R> response, OperationFailure why) {
        count(-1);
        response.fail(why);
    }

    /** Moves the unsorted messages into the backlogs of their keys. */
    private void sort() {
        for (InFlightMessage<R> call : unsorted.removeAll()) {
            KeyBacklog.Id id = new KeyBacklog.Id(call.request.address(), call.request.key());
            backlogs.computeIfAbsent(id, fresh -> new KeyBacklog<>(fresh, call.target))
                    .add(call);
        }
    }

    private void count(int change) {
        inFlight += change;
        boolean isBusy = inFlight > 0;
        if (busy != isBusy) {
            busy = isBusy;
            ports.busy().accept(isBusy);
        }
    }

    private void enqueue(KeyBacklog<R> backlog, InFlightMessage<R> call) {
        Duration timeout = Duration.ofMillis(call.request.timeoutMillis());
        waiting++;
        call.deadlineNanos = ports.ticker().nanoTime() + timeout.toNanos();
        backlog.park(call);
        call.timer = ports.timers().after(timeout, () -> expire(backlog, call));
    }

    private void expire(KeyBacklog<R> backlog, InFlightMessage<R> call) {
        if (backlog.unpark(call)) {
            waiting--;
            count(-1);
            call.settled = true;
            call.response.fail(KeyedRefusals.unavailable(
                    "key: " + call.request.key()
                            + " has a new owner, and earlier messages for this key did not complete at the"
                            + " previous owner within " + call.request.timeoutMillis() + " ms",
                    ports.routes().get().version()));
        }
    }

    /** Sends a message that is already counted and in its list. */
    private void dispatch(InFlightMessage<R> call, String target, KeyedRoutes routes, long timeoutMillis) {
        call.target = target;
        Future<R> response;
        try {
            response = ports.transport().send(target, call.request, routes.version(), timeoutMillis);
        } catch (RuntimeException unsendable) {
            response = Future.failedFuture(unsendable); // Not delivered: the body has no codec, or the bus is closed.
        }
        response.onComplete((reply, failure) -> {
            if (failure == null) {
                settle(call, reply, null);
            } else {
                settle(call, null, ports.transport().meaning(failure, call.request, call.target));
            }
        });
    }

    private void settle(InFlightMessage<R> call, @Nullable R reply, @Nullable Throwable failure) {
        if (call.settled) {
            return; // The response came after the message was given up.
        }
        call.settled = true;
        KeyBacklog<R> backlog = call.backlog;
        if (backlog == null) {
            unsorted.remove(call);
        } else {
            backlog.sent.remove(call);
        }
        count(-1);
        if (backlog != null && backlog.sent.isEmpty() && !backlog.flushing) {
            flush(backlog);
        }
        call.response.complete(reply, failure);
    }

    /**
     * Sends the messages that waited to the present owner of their key. Uses a loop, because a
     * message may be refused while it is being sent.
     */
    private void flush(KeyBacklog<R> backlog) {
        backlog.flushing = true;
        List<Runnable> refusals = new ArrayList<>();
        while (backlog.hasWaiting()) {
            InFlightMessage<R> head = backlog.head();
            KeyedRoutes routes = ports.routes().get();
            Optional<String> owner = routes.owner(head.request.key());
            if (owner.isPresent() && !backlog.sent.isEmpty() && !backlog.target.equals(owner.get())) {
                break;
            }
            backlog.dropHead();
            waiting--;
            if (head.timer != null) {
                head.timer.cancel();
            }
            if (owner.isEmpty()) {
                head.settled = true;
                count(-1);
                refusals.add(() -> head.response.fail(noOwner(head.request, routes)));
            } else {
                backlog.target = owner.get();
                backlog.add(head);
                long leftNanos = head.deadlineNanos - ports.ticker().nanoTime();
                dispatch(head, owner.get(), routes, Math.max(1, leftNanos / 1_000_000));
            }
        }
        backlog.flushing = false;
        if (backlog.sent.isEmpty()) {
            backlogs.remove(backlog.id);
        }
        refusals.forEach(Runnable::run);
    }

    /**
     * Gives up the messages that were sent to members that have gone. They may have arrived, but no
     * answer will come.
     */
    void ringChanged() {
        KeyedRoutes routes = ports.routes().get();
        sort();
        for (KeyBacklog<R> backlog : new ArrayList<>(backlogs.values())) {
            String lost = backlog.target;
            if (routes.knows(lost)) {
                continue;
            }
            LOG.log(System.Logger.Level.DEBUG, "member {0} is gone with messages of {1}", lost, backlog.id);
            OperationFailure unknown = KeyedRefusals.unknown(
                    "member " + lost + " is gone; it may or may not have received the message", routes.version());
            backlog.sent.all().forEach(call -> settle(call, null, unknown));
        }
    }

    private static OperationFailure noOwner(KeyedRequest request, KeyedRoutes routes) {
        return KeyedRefusals.unavailable(
                KeyedDecision.REFUSE_NO_OWNER.reason(request.key(), Optional.empty()), routes.version());
    }

    private static OperationFailure full(String what, int count, KeyedRoutes routes) {
        return KeyedRefusals.unavailable(
                "keyed messages " + what + ": " + count + " (expected: fewer; wait for some to complete)",
                routes.version());
    }
}
