package dev.carabiner.internal.tools.conform;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.protocol.BadRequests;
import dev.carabiner.internal.protocol.ClusterIdentity;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.protocol.RenewalTimeout;
import dev.carabiner.internal.protocol.RequestFrame;
import dev.carabiner.internal.protocol.WelcomeDocument;
import dev.carabiner.internal.tools.conform.judge.Entry;
import dev.carabiner.internal.tools.conform.judge.Entry.Closed;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** One socket of the client: reads its requests, and answers them as the scenario says. */
final class ScriptedSocket {
    static final String PROTOCOL = "carabiner.v1";
    static final int FRAME = 65_536;

    private static final String CLUSTER_ID = "conform-own";
    private static final String OTHER_CLUSTER_ID = "conform-other";
    private static final String AUTH = "auth";
    private static final long AUTH_TIMEOUT = 10_000;

    private final Vertx vertx;
    private final ScenarioRun run;
    private final ServerWebSocket handshake;
    private final BreakableSocket socket;
    private final int number;
    private final String member;
    /** Where the other members are, which the client is told of. */
    private final List<String> others;

    private Optional<String> credential = Optional.empty();
    private Optional<Long> expiry = Optional.empty();

    /**
     * @param member the name of the member that the client has reached
     * @param others the URLs of the others
     */
    ScriptedSocket(
            Vertx vertx, ScenarioRun run, ServerWebSocket socket, int number, String member, List<String> others) {
        this.vertx = vertx;
        this.run = run;
        this.handshake = socket;
        this.number = number;
        this.member = member;
        this.others = List.copyOf(others);
        this.socket = new BreakableSocket(socket, this::hear, code -> over(code, Entry.Side.CLIENT));
    }

    void begin() {
        Optional<String> shown = Optional.ofNullable(handshake.headers().get("Authorization"))
                .map(header -> header.replaceFirst("(?i)^Bearer +", ""));
        run.log(new Entry.Opened(run.now(), number, member, shown));
        if (shown.filter(text -> !run.accepts(text)).isPresent()) {
            close(Closed.UNAUTHENTICATED);
            return;
        }
        if (isNamed()) {
            tell(
                    "hello",
                    new JsonObject().put("frame", FRAME).put("ping", 20_000).put("authenticated", shown.isPresent()));
        }
        shown.ifPresentOrElse(
                this::admit,
                () -> vertx.setTimer(AUTH_TIMEOUT, late -> {
                    if (credential.isEmpty()) {
                        close(Closed.UNAUTHENTICATED);
                    }
                }));
    }

    /** Whether the client has asked for the events {@code hello} and {@code welcome}. */
    private boolean isNamed() {
        return PROTOCOL.equals(handshake.subProtocol());
    }

    private void admit(String shown) {
        boolean isFirst = credential.isEmpty();
        credential = Optional.of(shown);
        expiry.ifPresent(vertx::cancelTimer);
        expiry = run.lifetime(shown).map(millis -> vertx.setTimer(millis, over -> close(Closed.UNAUTHENTICATED)));
        if (isFirst) {
            run.log(new Entry.Welcomed(run.now(), number, isNamed() && !others.isEmpty()));
        }
        if (isFirst && isNamed()) {
            JsonObject welcome = new WelcomeDocument(
                            "conform", member, List.of(member), run.locks().bounds(), others)
                    .toJson()
                    .put(ClusterIdentity.ID, run.scenario().isForeign(member) ? OTHER_CLUSTER_ID : CLUSTER_ID)
                    .put("features", JsonArray.of(Op.CLUSTER_HEALTH.label(), RenewalTimeout.FEATURE));
            tell("welcome", welcome);
        }
    }

    private void hear(String text) {
        RequestFrame request;
        try {
            request = RequestFrame.parse(json(text));
        } catch (OperationFailure malformed) {
            run.log(new Entry.Malformed(run.now(), number, String.valueOf(malformed.getMessage())));
            send(new JsonObject().putNull("id").put("ok", false).put("error", malformed.toJson()));
            return;
        }
        run.log(new Entry.Asked(
                run.now(), number, idOf(request), request.op(), request.args().getMap()));
        serve(request, run.next(member, request.op()));
    }

    private static JsonObject json(String text) {
        try {
            return new JsonObject(text);
        } catch (DecodeException unreadable) {
            throw BadRequests.because("message", BadRequests.printable(text), "an object in JSON");
        }
    }

    /** Returns the id for the log. Only {@code auth} may have none. */
    private static Object idOf(RequestFrame request) {
        return request.id().orElse("");
    }

    private void serve(RequestFrame request, Fault fault) {
        if (fault.kind() == Fault.Kind.IGNORE) {
            return;
        }
        if (fault.kind() == Fault.Kind.LEAVE) {
            run.stayAway(fault.millis());
            close(fault.code());
            return;
        }
        Future<JsonObject> refused = Future.failedFuture(fault.failure());
        if (fault.kind() == Fault.Kind.REFUSE) {
            respond(request, refused);
            return;
        }
        Future<JsonObject> outcome = carryOut(request);
        switch (fault.kind()) {
            case DELAY ->
                outcome.onComplete(
                        done -> vertx.setTimer(Math.max(1, fault.millis()), late -> respond(request, outcome)));
            case LOSE -> {}
            case DENY -> respond(request, refused);
            case CLOSE, BREAK, HANG -> end(fault);
            default -> outcome.onComplete(done -> respond(request, outcome));
        }
    }

    private Future<JsonObject> carryOut(RequestFrame request) {
        if (request.op().equals("ping")) {
            return Future.succeededFuture(request.args());
        }
        if (request.op().equals(AUTH)) {
            return authenticate(String.valueOf(request.args().getValue("token")));
        }
        if (credential.isEmpty()) {
            return unauthenticated("auth: missing (expected: the first request)");
        }
        return request.op().equals(Op.CLUSTER_HEALTH.label())
                ? Future.succeededFuture(JsonObject.of("contact", 0))
                : run.locks().call(number, request.op(), request.args(), run.now());
    }

    private Future<JsonObject> authenticate(String token) {
        if (!run.accepts(token)) {
            return unauthenticated("token: not accepted (expected: one that no member has refused)");
        }
        JsonObject result =
                new JsonObject().put("subject", "conform").put("scopes", new JsonArray().add("lock:write:conform/"));
        run.lifetime(token).ifPresent(millis -> {
            run.log(new Entry.Limited(run.now(), number, run.now() + millis));
            result.put(
                    "expires",
                    Instant.now()
                            .plusMillis(millis)
                            .truncatedTo(ChronoUnit.MILLIS)
                            .toString());
        });
        return Future.succeededFuture(result);
    }

    private static Future<JsonObject> unauthenticated(String message) {
        return Future.failedFuture(new OperationFailure(ErrorCode.UNAUTHENTICATED, message));
    }

    /** @param outcome complete */
    private void respond(RequestFrame request, Future<JsonObject> outcome) {
        if (!socket.isServing()) {
            return;
        }
        JsonObject response =
                new JsonObject().put("id", request.id().orElse(null)).put("ok", outcome.succeeded());
        if (outcome.succeeded()) {
            response.put("result", outcome.result());
            log(request, "", outcome.result());
        } else if (outcome.cause() instanceof OperationFailure failure) {
            response.put("error", failure.toJson());
            log(request, failure.code().label(), failure.details().copy().put("message", failure.getMessage()));
        }
        send(response);
        if (outcome.succeeded() && request.op().equals(AUTH)) {
            admit(request.args().getString("token"));
        } else if (outcome.succeeded() && request.op().equals("lock.acquire")) {
            run.granted();
        }
    }

    private void log(RequestFrame request, String error, JsonObject result) {
        run.log(new Entry.Answered(
                run.now(), number, idOf(request), error, result.copy().getMap()));
    }

    void tell(String event, JsonObject content) {
        if (socket.isServing()) {
            run.log(new Entry.EventSent(run.now(), number, event, content.copy().getMap()));
            send(new JsonObject().put("event", event).put("data", content));
        }
    }

    private void send(JsonObject message) {
        if (run.scenario().strange()) {
            message.put("conform", new JsonArray().add("a field that no client knows"));
            message.forEach(field -> {
                if (field.getValue() instanceof JsonObject inner) {
                    inner.put("conform", new JsonObject().put("unknown", true));
                }
            });
            if (message.containsKey("id")) {
                JsonObject event =
                        new JsonObject().put("event", "conform.unknown").put("data", new JsonObject());
                run.log(new Entry.EventSent(run.now(), number, "conform.unknown", event.getMap()));
                socket.send(event);
            }
        }
        socket.send(message);
    }

    /** Ends the socket in the way of the fault. */
    void end(Fault fault) {
        switch (fault.kind()) {
            case HANG -> {
                run.log(new Entry.Silenced(run.now(), number));
                socket.hang();
            }
            case BREAK -> cut();
            default -> close(fault.code());
        }
    }

    private void close(int code) {
        if (socket.isOpen()) {
            if (code == Closed.UNAUTHENTICATED) {
                credential.ifPresent(run::refuse);
            }
            socket.close(code);
            over(code, Entry.Side.MEMBER);
        }
    }

    void cut() {
        if (socket.isOpen()) {
            socket.cut();
            over(Closed.NO_CODE, Entry.Side.MEMBER);
        }
    }

    private void over(int code, Entry.Side by) {
        expiry.ifPresent(vertx::cancelTimer);
        Closed end = new Closed(run.now(), number, code, by);
        run.log(end);
        run.locks().closed(number, end.isInOrder());
    }

    /** Learns how the client ends a socket that was silent. */
    void wake() {
        socket.wake();
    }

    boolean isOpen() {
        return socket.isOpen();
    }
}
