package dev.carabiner.client;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.holder.lease.Outage;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.LeavingEvent;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.vertx.CallerPromise;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * The link of a client, from its opening to its end. It takes calls from any thread, and has the pending
 * ones sent again over each new socket of its connection.
 */
final class ReconnectingSocket implements CallSender.Link {
    private static final System.Logger LOG = System.getLogger(ReconnectingSocket.class.getName());
    private static final Duration TICK_INTERVAL = Duration.ofMillis(200);

    private final Vertx vertx;
    private final Context context;
    private final Ticker ticker;
    private final Timers timers;
    private final ClientOptions options;
    private final LinkListeners listeners;
    private final Promise<Void> opened = Promise.promise();
    private final Promise<Void> closed = Promise.promise();
    private final ClientStates states = new ClientStates();

    // Owned by the context of the link.
    private final Calls calls;
    private final Watcher watcher;
    private final CallSender sender;
    private final Responses responses;
    private final ConnectTimeout connectTimeout;
    private final Connection connection;
    private Optional<OperationFailure> over = Optional.empty();

    /** When the last socket ended; before the first, when the link began to connect. */
    private long downNanos;

    private Optional<Timers.Timer> tickTimer = Optional.empty();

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
        this.timers = loop.timers();
        this.options = options;
        this.listeners = new LinkListeners(context);
        this.connectTimeout = new ConnectTimeout(options);
        this.calls = new Calls(options.inFlight());
        this.connection = new Connection(loop, options, credentials, rotation, new ConnectionEvents());
        this.sender = new CallSender(loop, options.frame(), calls, connection, this);
        this.watcher = new Watcher(
                vertx,
                (op, args, outcome) -> sender.addUnbounded(new Request(op, args, ticker.nanoTime(), outcome)),
                listeners::dispatch);
        this.responses = new Responses(ticker, calls, connection, (event, data) -> {
            watcher.onEvent(event, data);
            listeners.dispatch(event, data);
        });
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
                scheduleTick();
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
        return calls.servedNanos();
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
        sender.move().onlyIf(condition);
    }

    @Override
    public Optional<OperationFailure> over() {
        return over;
    }

    @Override
    public Optional<Outage> outage() {
        return connection.isUp() ? Optional.empty() : Optional.of(new Outage(downNanos, noResponse()));
    }

    @Override
    public String noResponse() {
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
            send(new Request(op, own, now, outcome));
        });
    }

    /** Takes a call on the context of the link. */
    void send(Request request) {
        sender.add(request);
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

    /** Handles the events of the connection. */
    private final class ConnectionEvents implements ConnectionListener {
        @Override
        public void up() {
            member = connection.member();
            states.enter(ClientState.CONNECTED, Optional.empty());
            calls.startOver();
            boolean isFirst = !opened.future().isComplete();
            if (isFirst) {
                calls.onFirstConnection(ticker.nanoTime());
            }
            sender.sendBacklog();
            watcher.startAgain();
            opened.tryComplete();
            if (!isFirst && connection.isUp()) { // A write may have ended the socket.
                listeners.reconnected();
            }
        }

        @Override
        public void clusterChanged() {
            listeners.clusterChanged();
        }

        @Override
        public MemberSocket.Listener leaving(LeavingEvent event) {
            return new DrainingSocket(ticker, calls, calls.drain(Set.copyOf(event.begun())), sender::sendBacklog);
        }

        @Override
        public Optional<DrainingSocket> abandoning() {
            return Optional.of(calls.drainSent())
                    .filter(awaited -> !awaited.isEmpty())
                    .map(awaited -> new DrainingSocket(ticker, calls, awaited, sender::sendBacklog));
        }

        @Override
        public void down(CloseReason closeReason) {
            sender.move().endSearch();
            member = Optional.empty();
            downNanos = ticker.nanoTime();
            listeners.disconnected();
            sender.onDown(closeReason);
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
                finish(LockFailures.unavailable("connecting has failed: " + cause));
            }
        }

        @Override
        public void onMessage(ServerMessage message) {
            responses.onMessage(message);
            sender.sendBacklog();
        }

        @Override
        public void onLateResult(ServerMessage.Result message) {
            responses.onLateResult(message);
        }
    }

    private void scheduleTick() {
        tickTimer = Optional.of(timers.after(TICK_INTERVAL, () -> tick(ticker.nanoTime())));
    }

    private void tick(long nowNanos) {
        scheduleTick(); // First, so that the end of the link can cancel it, and an exception cannot.
        sender.move().tick(nowNanos);
        connection.tick(nowNanos);
        connection.checkResponses(calls, nowNanos);
        sender.tick(nowNanos);
        if (!opened.future().isComplete()) {
            connectTimeout.tick(nowNanos).ifPresent(this::onConnectTimeout);
        }
    }

    private void onConnectTimeout(String what) {
        String why = what + lastCloseReason();
        if (options.connecting().isZero()) {
            LOG.log(System.Logger.Level.WARNING, "{0}; the client keeps trying", why);
        } else {
            finish(LockFailures.unavailable(why));
        }
    }

    private String lastCloseReason() {
        return connection
                        .lastCloseReason()
                        .map(closeReason -> "; last failure: " + closeReason)
                        .orElse("")
                + connection.wrongAddress().map(where -> "; " + where).orElse("");
    }

    /**
     * Closes the link for good. Pending calls fail, members cancel the waits, and leases remain.
     */
    Future<Void> close() {
        Contexts.run(context, () -> finish(LockFailures.unavailable("this client is closed")), closed::tryComplete);
        return closed.future().otherwiseEmpty();
    }

    private void finish(OperationFailure failure) {
        if (over.isPresent()) {
            return;
        }
        over = Optional.of(failure);
        states.enter(ClientState.CLOSED, over);
        member = Optional.empty();
        tickTimer.ifPresent(Timers.Timer::cancel);
        watcher.close();
        sender.close(failure);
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
