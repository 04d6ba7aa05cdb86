package dev.carabiner.internal.gateway;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.access.Caller;
import dev.carabiner.internal.base.trace.RequestId;
import dev.carabiner.internal.base.trace.RequestIds;
import dev.carabiner.internal.operations.Operations;
import dev.carabiner.internal.operations.Session;
import dev.carabiner.internal.protocol.Op;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The operations of a member as one gateway sees them: every call gets an id, and is timed, counted
 * and logged.
 */
public final class ObservedOperations implements Operations {
    private final Operations operations;
    private final Gateway gateway;
    private final GatewayObserver observer;
    private final RequestLog log;
    private final RequestIds ids;

    private ObservedOperations(
            Operations operations, Gateway gateway, GatewayObserver observer, RequestLog log, RequestIds ids) {
        this.operations = operations;
        this.gateway = gateway;
        this.observer = observer;
        this.log = log;
        this.ids = ids;
    }

    /** Wraps the operations for a gateway. */
    public static ObservedOperations behind(Gateway gateway, Operations operations, GatewayObserver observer) {
        return new ObservedOperations(operations, gateway, observer, new RequestLog(), new RequestIds());
    }

    /** Generates ids for requests that arrive without one. */
    public RequestIds ids() {
        return ids;
    }

    @Override
    public Session open(Caller caller, BiConsumer<String, JsonObject> events) {
        return new Observed(operations.open(caller, events));
    }

    /**
     * Opens a session whose calls are not observed. Observe the work that they serve with
     * {@link #observe}.
     */
    public Session openQuietly(Caller caller, BiConsumer<String, JsonObject> events) {
        return operations.open(caller, events);
    }

    /** Observes the work as one call of that operation, however many calls it makes. */
    public <T> Future<T> observe(RequestId request, String op, Supplier<Future<T>> work) {
        long began = System.nanoTime();
        return work.get().onComplete(outcome -> recordOutcome(request, op, System.nanoTime() - began, outcome));
    }

    /** Counts a request that was refused before it became a call. */
    public void refused(Throwable cause) {
        observer.refused(gateway, codeOf(cause));
    }

    /** Counts a call that was refused because of its arguments. */
    public void refused(Op op, Throwable cause) {
        observer.failed(gateway, op, codeOf(cause), 0);
    }

    private static ErrorCode codeOf(Throwable cause) {
        return cause instanceof OperationFailure failure ? failure.code() : ErrorCode.INTERNAL;
    }

    private void recordOutcome(RequestId request, String name, long nanos, AsyncResult<?> outcome) {
        Optional<Op> op = Op.find(name);
        if (outcome.succeeded()) {
            op.ifPresent(known -> observer.succeeded(gateway, known, nanos));
            log.succeeded(request, gateway, name, nanos);
            return;
        }
        ErrorCode code = codeOf(outcome.cause());
        if (op.isPresent()) {
            observer.failed(gateway, op.get(), code, nanos);
        } else {
            observer.refused(gateway, code);
        }
        log.failed(
                request,
                gateway,
                name,
                nanos,
                code,
                String.valueOf(outcome.cause().getMessage()));
    }

    /** A session whose calls are observed. */
    private final class Observed implements Session {
        private final Session session;

        private Observed(Session session) {
            this.session = session;
        }

        @Override
        public Future<JsonObject> call(String op, JsonObject args) {
            return call(ids.next(), op, args);
        }

        @Override
        public Future<JsonObject> call(RequestId request, String op, JsonObject args) {
            return observe(request, op, () -> Failures.callCatching(session, request, op, args));
        }

        @Override
        public Future<JsonObject> welcome() {
            return session.welcome();
        }

        @Override
        public boolean isOutdated() {
            return session.isOutdated();
        }

        @Override
        public void actAs(Caller caller) {
            session.actAs(caller);
        }

        @Override
        public Future<Void> retire() {
            return session.retire();
        }

        @Override
        public void close(Close cause) {
            session.close(cause);
        }
    }
}
