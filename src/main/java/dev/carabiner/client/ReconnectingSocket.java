package dev.carabiner.client;

import java.util.OptionalLong;
import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.base.text.OwnJson;
import dev.carabiner.internal.holder.lease.Outage;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.protocol.BadRequests;
import dev.carabiner.internal.protocol.EntityArgs;
import dev.carabiner.internal.protocol.LeavingEvent;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.protocol.RequestFrame;
import dev.carabiner.internal.vertx.CallerPromise;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.EncodeException;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** Sends calls over a connection, and retries the pending ones over each new socket. */
final class ReconnectingSocket {
    private static final System.Logger LOG = System.getLogger(ReconnectingSocket.class.getName());
    private static final long TICK_INTERVAL_MILLIS = 200;

    /** How long renewals wait for a new socket's {@code welcome}, which may allow them in bulk. */
    private static final Duration WELCOME_TIMEOUT = Duration.ofSeconds(1);

    /** The id of the ping of {@link SendWindow}. The ids of calls begin at 1. */
    private static final long PING_ID = 0;

    private static final String PING =
            OwnJson.text(new JsonObject().put("id", PING_ID).put("op", RequestFrame.PING));

    private final Vertx vertx;
    private final Context context;
    private final Ticker ticker;
    private final ClientOptions options;
    private final LinkListeners listeners;
    private final Promise<Void> opened = Promise.promise();
    private final Promise<Void> closed = Promise.promise();
    private final ClientStates states = new ClientStates();

    // Owned by the context of the link.
    private final Calls calls;
    private final Watcher watcher;
    private final OwnerMove move;
    private final ConnectTimeout connectTimeout;
    private final AbandonedAcquires abandoned;
    private final Connection connection;
    private Optional<OperationFailure> over = Optional.empty();

    /** When the last socket ended; before the first, when the link began to connect. */
    private long downNanos;

    /** Whether a member has ever sent a welcome. */
    private boolean expectsWelcome;
    /** When a new socket opened, until the reconnect listeners have been notified. */
    private Optional<Long> reconnectedNanos = Optional.empty();

    private long tickTimer;

    /** Written on the context of the link, read from any thread. */
    private volatile Optional<Address> member = Optional.empty();

    /** For tests, which need a fixed order of members: this link dials one address at a time. */
    ReconnectingSocket(Vertx vertx, ClientOptions options, RandomGenerator random) {
        this(
                LinkLoop.of(vertx),
                options,
                new Credentials(options, Optional.empty()),
                new AddressRotation(Address.allOf(options), random, Duration.ofDays(1)));
    }

    ReconnectingSocket(LinkLoop loop, ClientOptions options, Credentials credentials, RandomGenerator random) {
        this(loop, options, credentials, new AddressRotation(Address.allOf(options), random));
    }

    private ReconnectingSocket(
            LinkLoop loop, ClientOptions options, Credentials credentials, AddressRotation rotation) {
        this.vertx = loop.vertx();
        this.context = loop.context();
        this.ticker = loop.ticker();
        this.options = options;
        this.listeners = new LinkListeners(context);
        this.connectTimeout = new ConnectTimeout(options);
        this.calls = new Calls(options.inFlight());
        this.connection = new Connection(loop, options, credentials, rotation, new ConnectionEvents());
        this.move = new OwnerMove(loop, connection, calls, this::sendBacklog);
        this.watcher = new Watcher(
                vertx,
                (op, args, outcome) -> admit(new Request(op, args, ticker.nanoTime(), outcome), false),
                listeners::dispatch);
        this.abandoned = new AbandonedAcquires(ticker, loop.timers(), request -> admit(request, false));
    }

    /**
     * Begins to connect. Completes when the first socket is open; fails if none opens in time, or
     * if the credentials are refused. In the background, it completes at once.
     */
    Future<Void> open() {
        context.runOnContext(now -> {
            if (over.isEmpty()) {
                downNanos = ticker.nanoTime();
                connectTimeout.start(downNanos);
                tickTimer = vertx.setPeriodic(TICK_INTERVAL_MILLIS, tick -> tick(ticker.nanoTime()));
                connection.open();
            }
        });
        return options.connecting().isZero() ? Future.succeededFuture() : opened.future();
    }

    ClientStates states() {
        return states;
    }

    /** The context on which the link does its work. */
    Context context() {
        return context;
    }

    /** The member that the client is connected to; empty while there is none. From any thread. */
    Optional<Address> member() {
        return member;
    }

    /** Returns how many bytes of leases one {@code lock.renewAll} may have now; 0 if there is none. */
    int bulkBytes() {
        return connection.announced().bulkBytes();
    }

    /** The {@code welcome} of the current socket; empty if there is none. */
    JsonObject welcome() {
        return connection.announced().welcome();
    }

    /** See {@link dev.carabiner.internal.holder.lease.LockLink#servedNanos}. */
    OptionalLong servedNanos() {
        return calls.decidedNanos();
    }

    /** Completes when the link is closed; fails if it cannot continue. */
    Future<Void> closed() {
        return closed.future();
    }

    LinkListeners listeners() {
        return listeners;
    }

    /**
     * Allows a move to the owner only under this condition. A member reports a loss, and applies
     * {@code onClose}, only on a lease's latest socket. So a move must renew all leases.
     */
    void moveOnlyIf(BooleanSupplier condition) {
        move.onlyIf(condition);
    }

    Optional<Outage> outage() {
        return connection.isUp() ? Optional.empty() : Optional.of(new Outage(downNanos, noResponse()));
    }

    private String noResponse() {
        return states.current() == ClientState.UNAUTHENTICATED
                ? "a member has refused the credential: " + states.reason()
                : "no member responded in time" + lastCloseReason();
    }

    Future<JsonObject> call(String op, JsonObject args) {
        try {
            return call(op, Request.copied(args), Watcher.Polling.BY_WATCHER);
        } catch (OperationFailure refused) {
            return Future.failedFuture(refused);
        }
    }

    /**
     * The same for the client's own locks, which read what they watch at their own pace.
     *
     * @param args owned by the call from now on
     */
    Future<JsonObject> callForLocks(String op, JsonObject args) {
        return call(op, args, Watcher.Polling.BY_CALLER);
    }

    private Future<JsonObject> call(String op, JsonObject own, Watcher.Polling polling) {
        CallerPromise<JsonObject> response = CallerPromise.here(vertx);
        long now = ticker.nanoTime();
        return response.completedBy(context, () -> {
            Request.Outcome outcome = watcher.following(op, own, polling, new CallerOutcome(response));
            Request request = new Request(op, own, now, outcome);
            if (polling == Watcher.Polling.BY_WATCHER) {
                request.markDirect();
            }
            admit(request, true);
        });
    }

    private record CallerOutcome(CallerPromise<JsonObject> caller) implements Request.Outcome {
        @Override
        public void succeeded(JsonObject result) {
            caller.succeed(result);
        }

        @Override
        public void failed(OperationFailure failure) {
            caller.fail(failure);
        }
    }

    private static OperationFailure unavailable(String message) {
        return new OperationFailure(ErrorCode.UNAVAILABLE, message);
    }

    private void admit(Request request, boolean bounded) {
        if (over.isPresent()) {
            request.fail(over.get());
            return;
        }
        long id;
        try {
            id = bounded ? calls.add(request) : calls.addUnbounded(request);
        } catch (OperationFailure refused) {
            request.fail(refused);
            return;
        }
        move.admitted(request);
        if (connection.isUp()) {
            sendBacklog();
        } else {
            // A call that can never be sent fails now, and not when there is a socket.
            Optional<String> unused = messageOrRefuse(id, request, ticker.nanoTime());
            if (request.acquires() || request.renews() || request.isForCounter()) {
                connection.reconnectSoon(ticker.nanoTime());
            }
        }
    }

    /** Sends as many calls as the window has room for. */
    private void sendBacklog() {
        move.moveIfDrained();
        // A refused caller may run at once, and a write may end the socket.
        while (connection.isUp() && !move.holdsBackNextCall() && !awaitsWelcome()) {
            Optional<Map.Entry<Long, Request>> next = calls.takeNext();
            if (next.isEmpty()) {
                break;
            }
            send(next.get().getKey(), next.get().getValue());
        }
        if (connection.isUp() && calls.takePing()) {
            connection.send(PING);
        }
        if (!calls.holdsBackRetries() && !awaitsWelcome()) {
            connection.retriesSent();
        }
    }

    /** Renewals go first, and only the {@code welcome} says whether they may keep their timeouts. */
    private boolean awaitsWelcome() {
        return expectsWelcome && reconnectedNanos.isPresent() && calls.hasRenewals();
    }

    private void send(long id, Request request) {
        long now = ticker.nanoTime();
        if (request.isTooLateToSendAt(now)) {
            calls.remove(id).ifPresent(this::giveUp);
            return;
        }
        if (request.renews() && !connection.announced().takesTimeouts()) {
            request.dropTimeout();
        }
        messageOrRefuse(id, request, now).ifPresent(message -> {
            request.sent(now);
            connection.send(message);
        });
    }

    /** The message of a call; empty if it has none that a member would take, and has failed. */
    private Optional<String> messageOrRefuse(long id, Request request, long nowNanos) {
        String message;
        try {
            message = request.message(id, nowNanos, connection.announced().holdingBytes());
        } catch (EncodeException noJson) {
            // If this exception propagated, the calls behind this one would not be sent.
            calls.remove(id).ifPresent(call -> call.fail(BadRequests.because("args", "not JSON", "JSON values")));
            return Optional.empty();
        }
        if (isTooLong(message)) {
            calls.remove(id).ifPresent(this::refuseAsTooLong);
            return Optional.empty();
        }
        return Optional.of(message);
    }

    private boolean isTooLong(String message) {
        // A UTF-16 unit takes at most three bytes, so most messages need no exact count.
        return message.length() > options.frame() / 3
                && message.getBytes(StandardCharsets.UTF_8).length > options.frame();
    }

    private void refuseAsTooLong(Request request) {
        request.fail(new OperationFailure(
                ErrorCode.TOO_LARGE,
                "args: a request of " + request.length() + " characters (expected: at most " + options.frame()
                        + " bytes, and no more than the member accepts)"));
    }

    /** Handles the events of the connection. */
    private final class ConnectionEvents implements ConnectionListener, ServerMessage.Cases<Boolean> {
        @Override
        public void up() {
            member = connection.member();
            states.enter(ClientState.CONNECTED, Optional.empty());
            calls.startOver();
            if (opened.future().isComplete()) {
                reconnectedNanos = Optional.of(ticker.nanoTime());
            } else {
                calls.onFirstConnection(ticker.nanoTime());
            }
            sendBacklog();
            watcher.startAgain();
            opened.tryComplete();
            if (!expectsWelcome || connection.announced().hasWelcome()) {
                notifyReconnect();
            }
        }

        @Override
        public void welcomed() {
            expectsWelcome = true;
            notifyReconnect();
        }

        @Override
        public MemberSocket.Listener leaving(LeavingEvent event) {
            return new DrainingSocket(
                    ticker, calls, calls.drain(Set.copyOf(event.begun())), ReconnectingSocket.this::sendBacklog);
        }

        @Override
        public void down(CloseReason closeReason) {
            move.endSearch();
            member = Optional.empty();
            downNanos = ticker.nanoTime();
            listeners.disconnected();
            calls.removeUnrepeatable()
                    .forEach(call ->
                            call.fail(unavailable(call.op() + " may or may not have been executed: " + closeReason)));
            if (closeReason.isTooBig()) {
                // One call was too long, probably the longest. It would end the next socket too.
                calls.removeLongest().ifPresent(ReconnectingSocket.this::refuseAsTooLong);
            }
        }

        @Override
        public void failed(ClientState state, OperationFailure why) {
            states.enter(state, Optional.of(why));
        }

        @Override
        public void refused(OperationFailure refusal) {
            if (options.connecting().isZero() || opened.future().isComplete()) {
                LOG.log(System.Logger.Level.ERROR, "the client has ended: {0}", refusal.getMessage());
            }
            finish(refusal);
        }

        @Override
        public void threw(Throwable cause) {
            if (!opened.future().isComplete() && !options.connecting().isZero()) {
                finish(unavailable("connecting has failed: " + cause));
            }
        }

        @Override
        public void onMessage(ServerMessage message) {
            if (message.respondsTo(PING_ID)) {
                calls.onPingResponse(); // A member responds to it even if it can do nothing else.
            } else {
                boolean unavailable = message.match(this);
                // A member that is joining refuses at once. So the client leaves it only between
                // changes of counters, which the next member can then take.
                if (!unavailable || connection.announced().hasWelcome() || !calls.anyCounterChangeInFlight()) {
                    connection.onResponse(unavailable);
                }
            }
            sendBacklog();
        }

        /** A holder counts from its call, so it does not matter which member has renewed the lease. */
        @Override
        public void onLateResult(ServerMessage.Result message) {
            calls.removeRenewal(message.id(), ticker.nanoTime())
                    .ifPresentOrElse(
                            call -> call.succeed(message.result()), () -> abandoned.onLateResult(message.result()));
        }

        @Override
        public Boolean result(ServerMessage.Result message) {
            calls.removeServed(message.id(), ticker.nanoTime())
                    .ifPresentOrElse(
                            call -> call.succeed(message.result()), () -> abandoned.onLateResult(message.result()));
            return false;
        }

        @Override
        public Boolean failure(ServerMessage.Failure message) {
            Optional<Request> refused =
                    message.id().flatMap(id -> calls.removeRefused(id, message.failure(), ticker.nanoTime()));
            refused.ifPresent(call -> call.refuse(message.failure()));
            if (message.failure().code() == ErrorCode.INTERNAL) {
                // A member that is cut off responds so to a change, and must not seem healthy for it.
                return refused.filter(Request::changesCounter).isPresent();
            }
            return message.failure().code() == ErrorCode.UNAVAILABLE
                    && !LockFailures.isFormatTooOld(message.failure())
                    && !concernsOnlyEntities(message.failure().details());
        }

        /** What one type lacks is no reason to leave a member. One without a health check does not mark a lost quorum either. */
        private boolean concernsOnlyEntities(JsonObject details) {
            return connection.announced().offers(Op.CLUSTER_HEALTH.label())
                    ? details.containsKey(EntityArgs.DELIVERED) && !details.containsKey(LockFailures.NO_QUORUM)
                    : details.containsKey(EntityArgs.LOAD_FAILED);
        }

        @Override
        public Boolean event(ServerMessage.Event message) {
            watcher.onEvent(message.name(), message.data());
            listeners.dispatch(message.name(), message.data());
            return false;
        }
    }

    private void notifyReconnect() {
        if (reconnectedNanos.isPresent() && connection.isUp()) {
            reconnectedNanos = Optional.empty();
            sendBacklog();
            listeners.reconnected();
        }
    }

    private void tick(long nowNanos) {
        if (reconnectedNanos
                .filter(since -> nowNanos - since > WELCOME_TIMEOUT.toNanos())
                .isPresent()) {
            notifyReconnect();
        }
        move.tick(nowNanos);
        connection.tick(nowNanos);
        connection.checkResponses(calls, nowNanos);
        calls.removeOverAt(nowNanos).forEach(this::giveUp);
        // Sent later, they would have effects that nobody wants any more.
        outage().ifPresent(outage -> calls.removeWaitsOverAt(outage, nowNanos).forEach(this::giveUp));
        calls.removeUnservedAt(nowNanos).forEach(this::giveUp);
        calls.resumeAt(nowNanos);
        sendBacklog(); // Messages may have waited for one that was given up.
        if (!opened.future().isComplete()) {
            connectTimeout.tick(nowNanos).ifPresent(this::onConnectTimeout);
        }
    }

    private void giveUp(Request call) {
        call.fail(unavailable(noResponse()));
        call.cancelArgs().ifPresent(abandoned::cancel);
    }

    private void onConnectTimeout(String what) {
        String why = what + lastCloseReason();
        if (options.connecting().isZero()) {
            LOG.log(System.Logger.Level.WARNING, "{0}; the client keeps trying", why);
        } else {
            finish(unavailable(why));
        }
    }

    private String lastCloseReason() {
        return connection
                .lastCloseReason()
                .map(closeReason -> "; last failure: " + closeReason)
                .orElse("");
    }

    /**
     * Closes the link for good. Pending calls fail, members cancel the waits, and leases remain.
     */
    Future<Void> close() {
        Contexts.run(context, () -> finish(unavailable("this client is closed")), closed::tryComplete);
        return closed.future().otherwiseEmpty();
    }

    private void finish(OperationFailure failure) {
        if (over.isPresent()) {
            return;
        }
        over = Optional.of(failure);
        states.enter(ClientState.CLOSED, over);
        member = Optional.empty();
        vertx.cancelTimer(tickTimer);
        watcher.close();
        abandoned.close();
        calls.removeIf(call -> true).forEach(call -> call.fail(failure));
        move.endSearch();
        connection.close().onComplete(done -> {
            opened.tryFail(failure);
            if (failure.code() == ErrorCode.UNAVAILABLE) {
                closed.tryComplete();
            } else {
                closed.tryFail(failure);
            }
        });
    }
}
