package dev.carabiner.internal.gateway.http;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.access.Caller;
import dev.carabiner.internal.gateway.AdmittedRequest;
import dev.carabiner.internal.gateway.AwaitedReplies;
import dev.carabiner.internal.gateway.Exchange;
import dev.carabiner.internal.gateway.Failures;
import dev.carabiner.internal.gateway.ObservedOperations;
import dev.carabiner.internal.gateway.limits.ConcurrencyLimit;
import dev.carabiner.internal.operations.Session;
import dev.carabiner.internal.operations.Session.Close;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * Offers the operations over plain HTTP, with one session for each request. If a client disconnects
 * while it waits, its session ends, and with it the wait. The {@link Contract} defines the paths,
 * methods and arguments.
 *
 * <p>Bodies are read as JSON whatever their {@code Content-Type} says, so that plain
 * {@code curl -d} works. Browsers let foreign pages send such bodies without a preflight;
 * {@link HostOriginCheck} refuses those.
 */
public final class HttpGateway {
    private final VersionedReads reads;
    private final ObservedOperations operations;
    private final ConcurrencyLimit open;
    private final BodyReader bodies;

    // Owned by the context that serves the requests.
    private final Set<PendingRequest> requests = new HashSet<>();
    private final Promise<Void> idle = Promise.promise();
    private boolean closing;
    private int inFlight;

    /** One request in progress, with its versioned read if it has one. */
    private record PendingRequest(Session session, Optional<VersionedRead> read) {}

    /**
     * @param context the context that serves the requests
     * @param open counts requests in progress, those of other contexts included
     */
    public HttpGateway(Context context, ObservedOperations operations, BodyReader bodies, ConcurrencyLimit open) {
        this.reads = new VersionedReads(context);
        this.operations = operations;
        this.open = open;
        this.bodies = bodies;
    }

    /** Carries out the operation behind an endpoint, and answers the request. */
    void operate(AdmittedRequest request, Map<String, String> names, OperationEndpoint endpoint) {
        Caller caller = request.sender().requireCaller(); // Before reading the body, which may be long.
        bodies.read(request.context())
                .onSuccess(body -> operate(request, caller, names, endpoint, body))
                .onFailure(cause -> request.exchange().fail(RequestCharge.refused(request, endpoint.op(), cause)));
    }

    private void operate(
            AdmittedRequest admitted,
            Caller caller,
            Map<String, String> names,
            OperationEndpoint endpoint,
            Buffer body) {
        Exchange exchange = admitted.exchange();
        String op = endpoint.op().label();
        if (closing) {
            exchange.fail(leaving());
            return;
        }
        if (exchange.request().response().closed()) {
            return; // The client disconnected before the operation began.
        }
        Optional<VersionedRead> read;
        Session session;
        JsonObject args;
        try {
            open.requireRoom();
            if (body.length() > 0 && endpoint.body() == OperationEndpoint.Body.ARGUMENTS) {
                HeaderCheck.requirePlainBody(exchange.request());
            }
            args = endpoint.arguments(names, exchange.query(), body);
            read = reads.of(endpoint.op(), args);
            // Only versioned reads use events; other requests ignore them.
            session = read.isPresent()
                    ? operations.openQuietly(
                            caller, (event, content) -> read.get().note())
                    : operations.open(caller, (event, content) -> {});
        } catch (RuntimeException refused) {
            operations.refused(endpoint.op(), refused);
            exchange.fail(RequestCharge.refused(admitted, endpoint.op(), refused));
            return;
        }
        PendingRequest request = new PendingRequest(session, read);
        requests.add(request);
        open.opened();
        admitted.whenGone(() -> end(request, Close.BY_CLIENT));
        inFlight++;
        Future<JsonObject> outcome =
                RequestCharge.call(admitted, endpoint.op(), args, () -> carryOut(exchange, request, op, args));
        UnaryOperator<Throwable> explain = endpoint.explainer(names, exchange.query(), body);
        outcome.onComplete(done -> {
            // BY_SERVER, because the client is still connected: a lease that it was just granted
            // must live on.
            end(request, Close.BY_SERVER);
            if (done.failed()) {
                exchange.fail(explain.apply(done.cause()));
            } else if (read.isPresent()) {
                exchange.respondRevalidated(done.result());
            } else {
                exchange.respond(done.result());
            }
            inFlight--;
            noteIdle();
        });
    }

    private Future<JsonObject> carryOut(Exchange exchange, PendingRequest request, String op, JsonObject args) {
        return request.read
                .map(read ->
                        operations.observe(exchange.id(), op, () -> reads.run(read, request.session, exchange.id())))
                .orElseGet(() -> Failures.callCatching(request.session, exchange.id(), op, args));
    }

    private static OperationFailure leaving() {
        return new OperationFailure(ErrorCode.UNAVAILABLE, "this member is leaving; try another one");
    }

    private void noteIdle() {
        if (closing && inFlight == 0) {
            idle.tryComplete();
        }
    }

    private void end(PendingRequest request, Close cause) {
        if (requests.remove(request)) {
            open.closed();
            request.session.close(cause);
            request.read.ifPresent(read -> read.end(leaving()));
        }
    }

    /**
     * Stops taking requests. Requests in progress are answered, waits with {@code unavailable}.
     * Completes when all have been answered, or after 10 s.
     */
    public Future<Void> close() {
        closing = true;
        for (PendingRequest request : List.copyOf(requests)) {
            request.session.retire().onComplete(retired -> end(request, Close.BY_SERVER));
        }
        noteIdle();
        return idle.future()
                .timeout(AwaitedReplies.DRAIN_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .otherwiseEmpty();
    }
}
