package dev.carabiner.internal.gateway.ws;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.access.Caller;
import dev.carabiner.internal.base.trace.RequestId;
import dev.carabiner.internal.operations.Operations;
import dev.carabiner.internal.operations.Session;
import dev.carabiner.internal.protocol.LeavingEvent;
import dev.carabiner.internal.protocol.RequestFrame;
import dev.carabiner.internal.settings.ParsedOptions;
import dev.carabiner.sim.SimContext;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Stands in for {@link WebSocketConnection}: passes the frames of simulated sockets to a member's
 * operations. It has a loop of its own, and no limits.
 */
public final class SimGateway {
    private static final Duration DELAY = Duration.ofNanos(300_000);
    private static final JsonFrames FRAMES = JsonFrames.plain();

    private final SimContext loop;
    private final Operations operations;
    private final Consumer<JsonObject> onRequest;

    // Owned by the simulation, which has one thread.
    private final List<Socket> sockets = new ArrayList<>();
    private boolean closed;

    /** The client's end of a socket. The first text ends the handshake. */
    public interface Client {
        void onText(String text);

        void onPong();

        void onReset();
    }

    /** @param onRequest gets the arguments of each request that goes to the operations */
    public SimGateway(SimContext loop, Operations operations, Consumer<JsonObject> onRequest) {
        this.loop = loop;
        this.operations = operations;
        this.onRequest = onRequest;
    }

    public SimContext loop() {
        return loop;
    }

    public Socket dial(SimContext from, Client client) {
        Socket socket = new Socket(from, client);
        if (closed) {
            socket.reset();
        } else {
            sockets.add(socket);
            loop.runAfter(DELAY, socket::greet);
        }
        return socket;
    }

    /** Sends all clients elsewhere, as a member does that leaves. */
    public Future<Void> close() {
        closed = true;
        return Future.join(sockets.stream().map(Socket::retire).toList()).mapEmpty();
    }

    public void kill() {
        closed = true;
        loop.kill();
        sockets.forEach(Socket::reset);
    }

    /** The member's end of a socket. The client calls its public methods. */
    public final class Socket {
        private final SimContext from;
        private final Client client;
        private final Session session;

        private Socket(SimContext from, Client client) {
            this.from = from;
            this.client = client;
            this.session =
                    operations.open(Caller.anybody(from.name()), (name, data) -> loop.run(() -> sendEvent(name, data)));
        }

        public void write(String text) {
            loop.runAfter(
                    DELAY,
                    () -> FRAMES.read(text, new Subprotocol.Listener() {
                        @Override
                        public void onRequest(Subprotocol.Request request) {
                            serve(request);
                        }

                        @Override
                        public void onErrorResponse(String error) {
                            throw new AssertionError(error);
                        }
                    }));
        }

        public void ping() {
            loop.runAfter(DELAY, () -> from.runAfter(DELAY, client::onPong));
        }

        public void cut() {
            loop.runAfter(DELAY, () -> session.close(Session.Close.BY_SERVER));
        }

        private void greet() {
            sendEvent(
                    "hello",
                    JsonObject.of("frame", ParsedOptions.defaults().limits().frame()));
            session.welcome().onSuccess(welcome -> sendEvent("welcome", welcome));
        }

        private void serve(Subprotocol.Request request) {
            if (request.op().equals(RequestFrame.PING)) {
                request.encoder().success(request.args()).ifPresent(this::send);
            } else if (!closed) {
                onRequest.accept(request.args());
                // The member would draw an id, and its random length would change what a message costs.
                session.call(new RequestId(request.id()), request.op(), request.args())
                        .onComplete((result, cause) -> {
                            if (!(cause instanceof OperationFailure failure)) {
                                request.encoder().success(result).ifPresent(this::send);
                            } else if (!closed || failure.code() != ErrorCode.UNAVAILABLE) {
                                request.encoder().failure(failure).ifPresent(this::send);
                            }
                        });
            }
        }

        private Future<Void> retire() {
            return session.retire().onComplete(retired -> {
                session.close(Session.Close.BY_SERVER);
                sendEvent(LeavingEvent.NAME, new LeavingEvent(List.of()).toJson());
            });
        }

        private void sendEvent(String name, JsonObject data) {
            FRAMES.event(name, data).ifPresent(this::send);
        }

        private void send(String text) {
            from.runAfter(DELAY, () -> client.onText(text));
        }

        private void reset() {
            from.runAfter(DELAY, client::onReset);
        }
    }
}
