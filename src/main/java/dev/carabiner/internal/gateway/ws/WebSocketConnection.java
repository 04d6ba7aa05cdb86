package dev.carabiner.internal.gateway.ws;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.base.timing.PeerSilence;
import dev.carabiner.internal.base.trace.RequestId;
import dev.carabiner.internal.gateway.AwaitedReplies;
import dev.carabiner.internal.gateway.Failures;
import dev.carabiner.internal.gateway.ObservedOperations;
import dev.carabiner.internal.gateway.limits.ClientRates;
import dev.carabiner.internal.gateway.limits.ReceivedBytes;
import dev.carabiner.internal.gateway.limits.RenewalCharges;
import dev.carabiner.internal.gateway.ws.MessageAssembler.Unacceptable;
import dev.carabiner.internal.gateway.ws.ReadBackpressure.Reason;
import dev.carabiner.internal.operations.Session;
import dev.carabiner.internal.operations.Session.Close;
import dev.carabiner.internal.protocol.LeavingEvent;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.protocol.RenewalsAndReleases;
import dev.carabiner.internal.protocol.RequestFrame;
import dev.carabiner.internal.vertx.Channels;
import dev.carabiner.internal.vertx.Contexts;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.websocketx.CorruptedWebSocketFrameException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.http.WebSocketFrame;
import io.vertx.core.http.WebSocketFrameType;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Optional;

/**
 * One WebSocket and its client, from the handshake to the close. A request passes the
 * {@link SocketIntake} and then goes to the client's {@link Session}. Its response leaves through
 * the {@link SocketOutput}.
 *
 * <p>Where authentication is required, every frame but {@code auth} is refused until the client has
 * authenticated. A client that does not authenticate in time, or whose credential is no longer
 * valid, is disconnected with 4401.
 */
final class WebSocketConnection {
    private static final short GOING_AWAY = 1001;
    private static final short INTERNAL_ERROR = 1011;
    /** Tells a client to reconnect with the same credential. */
    private static final short SERVICE_RESTART = 1012;

    private static final short TRY_AGAIN_LATER = 1013;
    /** Sent by a client that continues over another socket, and so keeps its leases. */
    private static final short MOVED = 4000;
    /** 401 as a close code, from the range that applications may define. */
    private static final short UNAUTHENTICATED = 4401;

    /**
     * How long replies may delay the close for a client without the event {@code leaving}. Such a
     * client moves its renewals and waits to another member only after the close.
     */
    private static final Duration BRIEF_DRAIN_TIMEOUT = Duration.ofSeconds(1);

    private final ServerWebSocket socket;
    private final Channel channel;
    private final Context context;
    private final SocketTimeouts times;
    private final ObservedOperations operations;
    private final ClientRates rates;
    private final Subprotocol subprotocol;
    /** The id of this connection in logs; the ids of its requests begin with it. */
    private final RequestId connectionId;

    private final SocketPrincipal principal;

    // Owned by the event loop of the socket.
    private final SocketOutput output;
    private final MessageAssembler input;
    private final ReadBackpressure backpressure;
    private final SocketIntake intake;
    private final InFlightLimit inFlight;
    private final PeerSilence silence;
    private final AwaitedReplies replies = new AwaitedReplies();

    private final MemberUpdates memberUpdates;
    private boolean welcomed;
    private boolean broken;
    /**
     * Set when this member is leaving. Frames that still arrive are ignored: they cross the close
     * frame that follows.
     */
    private boolean stopping;
    /** Set when either side ends the connection. Nothing is sent or carried out afterwards. */
    private boolean closed;

    private long closedSinceNanos;

    /** Begins to serve a socket that was just accepted, on its event loop. */
    WebSocketConnection(
            ServerWebSocket socket,
            Channel channel,
            Context context,
            ObservedOperations operations,
            SocketPrincipal principal,
            SocketLimits limits,
            Subprotocol subprotocol) {
        this.socket = socket;
        this.channel = channel;
        this.operations = operations;
        this.connectionId = operations.ids().next();
        this.context = context;
        this.times = limits.times();
        this.silence = new PeerSilence(times.ping(), times.silence(), System.nanoTime());
        this.rates = limits.rates();
        this.subprotocol = subprotocol;
        this.input = new MessageAssembler(limits.maxFrame());
        this.backpressure = new ReadBackpressure(socket::pause, this::resume);
        this.inFlight = new InFlightLimit(backpressure);
        this.intake = new SocketIntake(subprotocol, principal, limits, backpressure, new IntakeOutlet());
        Runnable evict = () -> Contexts.emit(context, this, WebSocketConnection::evict);
        this.output = new SocketOutput(socket, channel, limits, backpressure, intake::onRoom, evict);
        this.principal = principal;
        this.memberUpdates = new MemberUpdates(times.ping(), principal::welcome, this::sendEvent);
        principal.start((event, data) -> limits.events().pass(context, event, () -> sendEvent(event, data)));
        Channels.joinWrites(channel);
        Optional<ReceivedBytes> received = ReceivedBytes.of(channel);
        received.ifPresent(count -> count.onEviction(evict));
        socket.frameHandler(frame -> {
            onFrame(frame);
            received.ifPresent(
                    count -> count.frameTaken(frame.binaryData().length(), input.keptBytes() + intake.unreadChars()));
        });
        socket.exceptionHandler(this::onException);
        subprotocol.greeting(principal.isAuthenticated()).ifPresent(this::send);
        welcome();
    }

    /** Sends the event {@code welcome} once, if the client expects it and has authenticated. */
    private void welcome() {
        if (welcomed || closed || stopping || subprotocol.name().isEmpty()) {
            return;
        }
        principal.welcome().ifPresent(welcomeData -> {
            welcomed = true;
            welcomeData
                    .onSuccess(data -> {
                        sendEvent("welcome", data);
                        if (subprotocol.announcesMembers()) {
                            memberUpdates.startFrom(data, System.nanoTime());
                        }
                    })
                    .onFailure(notYet -> welcomed = false); // This member is still joining; tick() retries.
        });
    }

    /** Sets an action for when the connection is gone. Call once, right after construction. */
    void onClosed(Runnable action) {
        socket.closeHandler(ignored -> {
            // While reading pauses, the close frame does not reach onFrame.
            boolean moved = Short.valueOf(MOVED).equals(socket.closeStatusCode());
            boolean notByClient = moved || broken || output.isBroken() || TlsTruncation.isTruncated(channel);
            end(notByClient ? Close.BY_SERVER : Close.BY_CLIENT);
            output.onClosed();
            action.run();
        });
    }

    /** Checks the timeouts of the client; called several times a second. */
    void tick(long nowNanos) {
        output.reportUnsent();
        closeIfOutdated();
        if (!closed) {
            principal
                    .reasonToClose(times.auth(), nowNanos)
                    .ifPresent(
                            reason -> disconnect(principal.canReconnect() ? SERVICE_RESTART : UNAUTHENTICATED, reason));
            intake.tick(nowNanos);
        }
        if (closed) {
            if (nowNanos - closedSinceNanos > times.close().toNanos()) {
                output.closeChannel();
            }
        } else if (output.isStuck(times.write(), nowNanos)) {
            disconnect(TRY_AGAIN_LATER, "the client is not reading");
        } else if (silence.isGone(nowNanos)) {
            disconnect(INTERNAL_ERROR, "silent");
        } else if (silence.takePing(nowNanos)) {
            output.ping();
            if (subprotocol.name().isPresent()) {
                // A browser page does not see ping frames, and its timers may run only once a
                // minute. This event wakes the page.
                sendEvent("ping", new JsonObject());
            }
        } else if (!stopping) {
            welcome();
            memberUpdates.tick(nowNanos);
        }
    }

    /**
     * Ends the connection because this member is leaving. Requests in flight get their responses
     * first, except waits. The close, or a {@link LeavingEvent}, tells the client to retry its waits at another member,
     * where they keep their places.
     */
    void stop() {
        if (!stopping) {
            stopping = true;
            intake.close();
            Future<?> drained = subprotocol.announcesLeaving()
                    ? principal.retire().eventually(this::announceLeaving)
                    : Future.join(principal.retire(), replies.await(context, BRIEF_DRAIN_TIMEOUT));
            drained.onComplete(over -> disconnect(GOING_AWAY, "this member is leaving; try another one"));
        }
    }

    private Future<Void> announceLeaving() {
        principal.closeSession(Close.BY_SERVER); // However the socket ends now, the client keeps its leases.
        sendEvent(LeavingEvent.NAME, new LeavingEvent(replies.ids()).toJson());
        return replies.await(context, AwaitedReplies.DRAIN_TIMEOUT);
    }

    /** Closes the socket now, even if requests are in flight. */
    void abandon() {
        disconnect(GOING_AWAY, "this server is closing");
    }

    private void onFrame(WebSocketFrame frame) {
        resetSilence();
        if (frame.type() == WebSocketFrameType.PING) {
            output.onPing();
        }
        if (closed || frame.type() == WebSocketFrameType.PING || frame.type() == WebSocketFrameType.PONG) {
            return;
        }
        if (frame.isClose()) {
            end(frame.closeStatusCode() == MOVED ? Close.BY_SERVER : Close.BY_CLIENT);
            return;
        }
        try {
            Optional<String> message = input.add(frame);
            if (message.isPresent() && !stopping) {
                intake.add(subprotocol.messages(message.get()));
            }
        } catch (Unacceptable refused) {
            disconnect(refused.closeCode(), String.valueOf(refused.getMessage()));
        }
    }

    private void onException(Throwable cause) {
        if (cause instanceof CorruptedWebSocketFrameException corrupted) {
            disconnect(
                    (short) corrupted.closeStatus().code(),
                    corrupted.closeStatus().reasonText());
        } else if (!(cause instanceof HttpClosedException)) {
            // For example a reset. The client did not end the stream: a device in between may have
            // lost its state.
            broken = true;
        }
    }

    private void resume() {
        resetSilence(); // A pause in reading does not count as silence of the client.
        intake.proceed();
        if (backpressure.isHeld() || socket.isClosed()) {
            return;
        }
        if (intake.hasUnread()) {
            context.runOnContext(later -> resume()); // The intake is running further up the stack.
        } else {
            socket.resume();
        }
    }

    private void carryOut(Subprotocol.Request request, RequestAdmission admission) {
        closeIfOutdated();
        if (closed) {
            return;
        }
        try {
            if (request.op().equals(RequestFrame.AUTH)) {
                authenticateWhenPrepared(request);
            } else if (request.op().equals(RequestFrame.PING)) {
                succeed(request, request.args());
            } else {
                Session session = principal.session();
                call(session, request, admission, inFlight.begin(request));
            }
        } catch (RuntimeException refused) {
            fail(request, refused);
            admission.cancelled().forEach(acquire -> fail(acquire, refused));
        }
    }

    private void call(Session session, Subprotocol.Request request, RequestAdmission admission, Runnable ended) {
        RequestId requestId = connectionId.of(request.id());
        // Retain no arguments: the member counts a wait's metadata as text, and parsed JSON can
        // take twenty times the memory.
        Subprotocol.Request pending = request.withoutArgs();
        Runnable responded = replies.track(request.op(), request.id());
        Future<JsonObject> outcome = Failures.callCatching(session, requestId, request.op(), request.args());
        rates.renewalCharges().ifPresent(charges -> reportToRates(charges, request, admission, outcome));
        outcome.onComplete(done -> {
            // The removed acquires fail only now, because an earlier attempt of such an acquire may
            // hold the lock until the owner has applied the cancel.
            admission
                    .cancelled()
                    .forEach(acquire -> fail(
                            acquire,
                            done.succeeded()
                                    ? new OperationFailure(ErrorCode.LOST, "the acquire was cancelled")
                                    : done.cause()));
            if (done.succeeded()) {
                succeed(pending, admission.amend(done.result()));
            } else if (!stopping || !isRetriedElsewhere(pending, done.cause())) {
                fail(pending, done.cause());
            }
            ended.run();
            responded.run();
            intake.onRoom();
        });
    }

    /** Reports the outcome to the rate limit, which charges only needless renewals and releases. */
    private void reportToRates(
            RenewalCharges charges,
            Subprotocol.Request request,
            RequestAdmission admission,
            Future<JsonObject> outcome) {
        if (RenewalsAndReleases.includes(request.op())) {
            RenewalCharges.Item item = RenewalCharges.Item.of(principal.key(), request.op(), request.args());
            outcome.onComplete(done -> charges.settle(item, admission.rateTokens(), done, System.nanoTime()));
        } else if (request.op().equals(Op.LOCK_ACQUIRE.label())) {
            outcome.onSuccess(grant -> charges.granted(principal.key(), grant, System.nanoTime()));
        }
    }

    /** Whether a client that gets no response sends the request to the next member. */
    private static boolean isRetriedElsewhere(Subprotocol.Request request, Throwable cause) {
        return cause instanceof OperationFailure failure
                && failure.code() == ErrorCode.UNAVAILABLE
                && !Op.isAtMostOnce(request.op());
    }

    private void authenticateWhenPrepared(Subprotocol.Request request) {
        Future<Void> prepared = principal.prepare(request.args());
        if (prepared.isComplete()) {
            authenticate(request);
            return;
        }
        backpressure.hold(Reason.FETCHING_KEY);
        prepared.onComplete(ready -> {
            try {
                if (!closed && !stopping) {
                    authenticate(request);
                }
            } catch (RuntimeException bug) {
                fail(request, bug);
            }
            backpressure.release(Reason.FETCHING_KEY);
        });
    }

    private void authenticate(Subprotocol.Request request) {
        try {
            succeed(request, principal.authenticate(request.args()));
            welcome();
        } catch (OperationFailure refused) {
            operations.refused(refused);
            fail(request, refused);
            if (!principal.isAuthenticated()) {
                disconnect(UNAUTHENTICATED, "no valid credential");
            }
        }
    }

    private void succeed(Subprotocol.Request request, JsonObject result) {
        if (closed) {
            return; // Encoding a large document would delay other sockets for nothing.
        }
        Optional<String> response;
        try {
            response = request.encoder().success(result);
        } catch (RuntimeException bug) {
            // The result is not valid JSON. Without a response, the client would wait forever.
            fail(request, bug);
            return;
        }
        response.ifPresent(this::send);
    }

    private void fail(Subprotocol.Request request, Throwable cause) {
        request.encoder().failure(Failures.shown(request.op(), cause)).ifPresent(this::send);
    }

    private void sendEvent(String event, JsonObject data) {
        subprotocol.event(event, data).ifPresent(this::send);
    }

    private void send(String message) {
        closeIfOutdated();
        if (!closed && !output.offer(message)) {
            disconnect(TRY_AGAIN_LATER, "the client is not reading");
        }
    }

    /** Makes the client reconnect: only a new welcome tells it that the cluster id has changed. */
    private void closeIfOutdated() {
        if (principal.isOutdated()) {
            disconnect(SERVICE_RESTART, "the id of the cluster has changed");
        }
    }

    private void resetSilence() {
        silence.onReceived(System.nanoTime());
    }

    /** Closes the connection from this side. */
    private void disconnect(short code, String reason) {
        if (!closed) {
            end(Close.BY_SERVER);
            output.sendClose(code, reason);
        }
    }

    /** Frees the memory of a slow reader or sender. Its session ends first, so that it keeps its leases. */
    private void evict() {
        end(Close.BY_SERVER);
        Channels.cut(channel);
    }

    private void end(Close cause) {
        if (!closed) {
            closed = true;
            closedSinceNanos = System.nanoTime();
            intake.close();
            principal.closeSession(cause);
        }
    }

    /** Carries out the messages that the intake admits. */
    private final class IntakeOutlet implements SocketIntake.Outlet {
        @Override
        public boolean hasRoom() {
            return inFlight.hasRoom();
        }

        @Override
        public void begin(ParsedMessage message, RequestAdmission admission) {
            if (message.request().isPresent()) {
                carryOut(message.request().get(), admission);
            } else {
                message.refusal().ifPresent(operations::refused);
                message.response().ifPresent(WebSocketConnection.this::send);
            }
        }

        @Override
        public void refuse(Subprotocol.Request request, OperationFailure why) {
            operations.refused(why);
            fail(request, why);
        }

        @Override
        public void after(long nanos, Runnable action) {
            // Rounded up to whole milliseconds, the resolution of timers.
            long _ = context.owner().setTimer(nanos / 1_000_000 + 1, id -> action.run());
        }
    }
}
