package dev.carabiner.internal.operations;

import dev.carabiner.internal.access.Caller;
import dev.carabiner.internal.base.trace.RequestId;
import dev.carabiner.internal.lock.coordinator.LockCoordinator;
import dev.carabiner.internal.lock.documents.EventDocuments;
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
 * One caller's session. Its waits end with it. Its leases end with it only if the caller asked for
 * that, and closed the session itself.
 */
final class MemberSession implements Session {
    private final MemberOperations operations;
    private final BiConsumer<String, JsonObject> events;
    private final SessionWatch watch;
    private final SessionLeases leases;

    // Owned by the coordination context.
    private final Map<Future<Grant>, LeaseKey> waits = new LinkedHashMap<>();
    /**
     * Waits that their caller cannot find again, because it left the choice of the lease id to
     * this member.
     */
    private final Set<Future<Grant>> nameless = new HashSet<>();

    /** Read by the calls, written on the context on which a new credential arrives. */
    private volatile Caller caller;

    private final Promise<Void> idle = Promise.promise();
    private int underWay;
    private boolean retired;
    private boolean closed;

    MemberSession(MemberOperations operations, Caller caller, BiConsumer<String, JsonObject> events) {
        this.operations = operations;
        this.caller = caller;
        this.events = events;
        this.watch = operations.watch(() -> this.caller.principal(), events);
        this.leases = new SessionLeases(operations.locks(), operations.lockOperations(), this::lost);
    }

    @Override
    public Future<JsonObject> call(String op, JsonObject args) {
        return call(operations.nextRequest(), op, args);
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

    /** Notes that a call begins. Used on the coordination context. */
    void begin() {
        underWay++;
    }

    /**
     * Notes that a call has been answered. To be called after the answer, because a gateway that
     * waits for the last answer may then hang up.
     */
    void end() {
        underWay--;
        noteIdle();
    }

    /** Refuses a call if the session has been retired. */
    void requireServing() {
        if (retired) {
            throw LockFailures.unavailable("this member is leaving; try another one");
        }
    }

    @Override
    public Future<Void> retire() {
        return operations.retiring(() -> {
            retired = true;
            LockCoordinator coordinator = operations.locks().coordinator();
            new ArrayList<>(waits.entrySet()).forEach(waiting -> {
                if (nameless.contains(waiting.getKey())) {
                    coordinator.callerGone(waiting.getValue(), waiting.getKey());
                } else {
                    coordinator.letGo(waiting.getValue(), waiting.getKey());
                }
            });
            noteIdle();
            return idle.future();
        });
    }

    private void noteIdle() {
        if (retired && underWay == 0) {
            idle.tryComplete();
        }
    }

    @Override
    public void close(Close cause) {
        operations.coordinate(() -> closeNow(cause));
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
            nameless.add(grant);
        }
        return grant.onComplete(outcome -> {
            waits.remove(grant);
            nameless.remove(grant);
        });
    }

    /** Returns the leases of this session. Used on the coordination context. */
    SessionLeases leases() {
        return leases;
    }

    private void lost(Push.LeaseLost loss) {
        // Bypasses the watches: this event must never be kept back, nor dropped with
        // those that are.
        events.accept(LockEvents.LOST, EventDocuments.lost(loss));
    }

    /** Returns the topics that this session watches. Used on the coordination context. */
    SessionWatch watch() {
        return watch;
    }
}
