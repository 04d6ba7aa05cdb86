package dev.carabiner.internal.operations;

import dev.carabiner.internal.access.Caller;
import dev.carabiner.internal.base.trace.RequestId;
import dev.carabiner.internal.lock.coordinator.LockCoordinator;
import dev.carabiner.internal.lock.documents.LockDocuments;
import dev.carabiner.internal.lock.rules.Push;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.protocol.AcquireArgs;
import dev.carabiner.internal.protocol.LockEvents;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.values.Grant;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;

/**
 * One caller's session. Its waits end with it. A lease ends with it only if the lease was acquired
 * with {@code onClose: release}, and the client itself closed the session.
 */
final class MemberSession implements Session {
    private final MemberOperations operations;
    private final BiConsumer<String, JsonObject> events;
    private final SessionWatch watch;
    private final SessionLeases leases;

    // Owned by the coordination context.
    private final Map<Future<Grant>, LeaseKey> waits = new LinkedHashMap<>();
    /**
     * The waits whose lease id this member generated. Their caller does not know the id, and so
     * cannot resume them at another member.
     */
    private final Set<Future<Grant>> waitsWithGeneratedId = new HashSet<>();

    /** Read on the coordination context, and written where a new credential arrives. */
    private volatile Caller caller;

    private final Promise<Void> idle = Promise.promise();
    private int inFlight;
    private boolean retired;
    private boolean closed;

    MemberSession(MemberOperations operations, Caller caller, BiConsumer<String, JsonObject> events) {
        this.operations = operations;
        this.caller = caller;
        this.events = events;
        this.watch = operations.newWatch(() -> this.caller.principal(), events);
        this.leases = new SessionLeases(operations.locks(), operations.lockOperations(), this::onLost);
    }

    @Override
    public Future<JsonObject> call(String op, JsonObject args) {
        return call(operations.nextRequestId(), op, args);
    }

    @Override
    public Future<JsonObject> call(RequestId request, String op, JsonObject args) {
        return operations.call(this, request, op, args);
    }

    @Override
    public Future<JsonObject> welcome() {
        return operations.welcome();
    }

    @Override
    public void actAs(Caller next) {
        caller = next;
    }

    /** Returns the caller, with its latest credential. */
    Caller caller() {
        return caller;
    }

    /** Counts a request as in flight. Used on the coordination context. */
    void beginRequest() {
        inFlight++;
    }

    /**
     * Counts a request as finished. Call this after the response, because a gateway that waits for
     * the session to retire may close its connection at once.
     */
    void endRequest() {
        inFlight--;
        completeIfIdle();
    }

    /** Refuses a request if the session has been retired. */
    void requireServing() {
        if (retired) {
            throw LockFailures.unavailable("this member is leaving; try another one");
        }
    }

    @Override
    public Future<Void> retire() {
        return operations.runRetirement(() -> {
            retired = true;
            LockCoordinator coordinator = operations.locks().coordinator();
            new ArrayList<>(waits.entrySet()).forEach(waiting -> {
                if (waitsWithGeneratedId.contains(waiting.getKey())) {
                    coordinator.callerGone(waiting.getValue(), waiting.getKey());
                } else {
                    coordinator.redirect(waiting.getValue(), waiting.getKey());
                }
            });
            completeIfIdle();
            return idle.future();
        });
    }

    private void completeIfIdle() {
        if (retired && inFlight == 0) {
            idle.tryComplete();
        }
    }

    @Override
    public void close(Close cause) {
        operations.runAfterQueued(() -> closeNow(cause));
    }

    private void closeNow(Close cause) {
        if (closed) {
            return;
        }
        closed = true;
        LockMember locks = operations.locks();
        new ArrayList<>(waits.entrySet())
                .forEach(waiting -> locks.coordinator().callerGone(waiting.getValue(), waiting.getKey()));
        waits.clear();
        if (cause == Close.BY_CLIENT) {
            leases.closedByClient();
        }
        leases.close();
        watch.end();
    }

    /** Acquires a lease for this session. Used on the coordination context. */
    Future<Grant> acquire(AcquireArgs args) {
        if (closed) {
            return Future.failedFuture(LockFailures.unavailable("the session is closed"));
        }
        LeaseId leaseId =
                args.leaseId().orElseGet(() -> new LeaseId(UUID.randomUUID().toString()));
        LeaseRequest request = args.toRequest(leaseId, caller.subject());
        Future<Grant> grant = leases.acquire(request, args.maxWait().toMillis(), args.releaseOnClose(), args.holding());
        waits.put(grant, request.key());
        if (args.leaseId().isEmpty()) {
            waitsWithGeneratedId.add(grant);
        }
        return grant.onComplete(outcome -> {
            waits.remove(grant);
            waitsWithGeneratedId.remove(grant);
        });
    }

    /** Returns the leases of this session. Used on the coordination context. */
    SessionLeases leases() {
        return leases;
    }

    private void onLost(Push.LeaseLost loss) {
        // Bypasses the watch, which may buffer or drop events. A loss must be sent at once.
        events.accept(LockEvents.LOST, LockDocuments.lostEvent(loss));
    }

    /** Returns the topics that this session watches. Used on the coordination context. */
    SessionWatch watch() {
        return watch;
    }
}
