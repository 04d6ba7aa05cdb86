package dev.carabiner.internal.operations;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.access.Access;
import dev.carabiner.internal.access.Caller;
import dev.carabiner.internal.base.timing.Deadlines;
import dev.carabiner.internal.base.trace.RequestId;
import dev.carabiner.internal.base.trace.RequestIds;
import dev.carabiner.internal.entities.messaging.EntityRequests;
import dev.carabiner.internal.hotkeys.HotDocuments;
import dev.carabiner.internal.hotkeys.HotKeys;
import dev.carabiner.internal.hotkeys.RecentKeys;
import dev.carabiner.internal.keyed.HotMessageKeys;
import dev.carabiner.internal.lock.diagnosis.BreakNote;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.ports.CounterTable;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.ports.SharedRing;
import dev.carabiner.internal.protocol.AcquireArgs;
import dev.carabiner.internal.protocol.BeginAnewArgs;
import dev.carabiner.internal.protocol.BreakArgs;
import dev.carabiner.internal.protocol.Broken;
import dev.carabiner.internal.protocol.Cancelled;
import dev.carabiner.internal.protocol.CheckArgs;
import dev.carabiner.internal.protocol.Checked;
import dev.carabiner.internal.protocol.ClusterDocument;
import dev.carabiner.internal.protocol.CounterArgs;
import dev.carabiner.internal.protocol.DiffArgs;
import dev.carabiner.internal.protocol.Downgraded;
import dev.carabiner.internal.protocol.DrainArgs;
import dev.carabiner.internal.protocol.EntityArgs;
import dev.carabiner.internal.protocol.Granted;
import dev.carabiner.internal.protocol.HistoryArgs;
import dev.carabiner.internal.protocol.JsonBudget;
import dev.carabiner.internal.protocol.LeaseArgs;
import dev.carabiner.internal.protocol.ListArgs;
import dev.carabiner.internal.protocol.LockArgs;
import dev.carabiner.internal.protocol.LockBounds;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.protocol.MemberDocuments;
import dev.carabiner.internal.protocol.NoArgs;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.protocol.OwnerArgs;
import dev.carabiner.internal.protocol.Reach;
import dev.carabiner.internal.protocol.ReleaseArgs;
import dev.carabiner.internal.protocol.Released;
import dev.carabiner.internal.protocol.RenewAllArgs;
import dev.carabiner.internal.protocol.RenewArgs;
import dev.carabiner.internal.protocol.Renewed;
import dev.carabiner.internal.protocol.RingDocuments;
import dev.carabiner.internal.protocol.WatchArgs;
import dev.carabiner.internal.protocol.WelcomeDocument;
import dev.carabiner.internal.vertx.CallerPromise;
import dev.carabiner.internal.vertx.Contexts;
import dev.carabiner.ring.HashRing;
import dev.carabiner.ring.MovedRange;
import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Authorizes each request of a gateway, and dispatches it to the code of its operation. Requests
 * arrive on any context and run on the coordination context. Each response returns on the context
 * of its request. An unexpected error is logged here once, and the caller gets {@code internal}.
 */
public final class MemberOperations implements Operations {
    private static final Logger LOG = System.getLogger(MemberOperations.class.getName());
    /** How long a retiring session waits for its requests in flight. Owners need milliseconds. */
    private static final Duration RETIRE_TIMEOUT = Duration.ofSeconds(1);

    private final Vertx vertx;
    private final Context coordination;
    private final LockMember locks;
    private final LockOperations lockOperations;
    private final LockReads reads;
    private final SharedRing ring;
    private final LockBounds bounds;
    private final ClusterOperations cluster;
    private final MemberDrain drain;
    private final RequestIds requestIds = new RequestIds();
    private final HotMessageKeys hotKeys;
    private final EntityRequests entities;
    private final CounterOperations counters;
    private final RequestPacer pacer;
    private final JsonBudget queued = JsonBudget.ofHeap(16);

    public MemberOperations(
            Vertx vertx,
            Context coordination,
            LockMember locks,
            SharedRing ring,
            LockBounds bounds,
            ClusterOperations cluster,
            MemberDrain drain,
            HotMessageKeys hotKeys,
            EntityRequests entities,
            CounterTable counters) {
        this.vertx = vertx;
        this.coordination = coordination;
        this.locks = locks;
        this.lockOperations = new LockOperations(locks, ring);
        this.reads = new LockReads(locks, lockOperations);
        this.ring = ring;
        this.bounds = bounds;
        this.cluster = cluster;
        this.drain = drain;
        this.hotKeys = hotKeys;
        this.entities = entities;
        this.counters = new CounterOperations(counters);
        this.pacer = new RequestPacer(
                locks.timers(), locks::awaitsOwner, locks.coordinator().capacity()::refuse);
    }

    @Override
    public Session open(Caller caller, BiConsumer<String, JsonObject> events) {
        return new MemberSession(this, caller, events);
    }

    /** Returns an id for a request that came without one. */
    RequestId nextRequestId() {
        return requestIds.next();
    }

    LockMember locks() {
        return locks;
    }

    LockOperations lockOperations() {
        return lockOperations;
    }

    SessionWatch newWatch(Supplier<Principal> reader, BiConsumer<String, JsonObject> events) {
        return new SessionWatch(locks.watches(), reads, locks.timers(), reader, events);
    }

    /** Runs a task on the coordination context, after the requests that have arrived so far. */
    void runAfterQueued(Runnable task) {
        coordination.runOnContext(now -> pacer.afterQueued(task));
    }

    Future<JsonObject> call(MemberSession session, RequestId request, String op, JsonObject args) {
        CallerPromise<JsonObject> response = CallerPromise.here(vertx);
        Runnable dequeued;
        try {
            dequeued = queued.take(op, args);
        } catch (OperationFailure full) {
            return Future.failedFuture(full);
        }
        Supplier<Future<JsonObject>> work = () -> authorizeAndDispatch(session, Op.parse(op), args, response.context());
        return response.completedBy(coordination, () -> {
            try {
                pacer.submit(op, args, () -> {
                    dequeued.run();
                    serve(session, request, op, work, response);
                });
            } catch (OperationFailure full) {
                dequeued.run();
                throw full;
            }
        });
    }

    private Future<JsonObject> buildOn(Context caller, Supplier<JsonObject> json) {
        CallerPromise<JsonObject> built = new CallerPromise<>(coordination);
        // A future also catches an Error, so the read ends even if its document exhausts the heap.
        return built.completedBy(
                caller, () -> Future.succeededFuture(json).map(Supplier::get).onComplete(built));
    }

    private <T> void serve(
            MemberSession session, RequestId request, String op, Supplier<Future<T>> work, Completable<T> response) {
        // An at-most-once request outlasts the retirement of its session. The gateway waits for the reply.
        boolean retires = !Op.isAtMostOnce(op);
        Future<T> outcome;
        try {
            if (retires) {
                session.beginRequest();
                session.requireServing();
            }
            outcome = locks.request().during(request, work);
        } catch (RuntimeException refused) {
            outcome = Future.failedFuture(refused);
        }
        outcome.onComplete((result, failure) -> {
            response.complete(result, failure == null ? null : cluster.explain(asFailure(request, op, failure)));
            if (retires) {
                session.endRequest();
            }
        });
    }

    private static OperationFailure asFailure(RequestId request, String op, Throwable cause) {
        if (cause instanceof OperationFailure failure) {
            boolean isUnmarked = failure.code() == ErrorCode.UNAVAILABLE
                    && op.equals(Op.ENTITY_REQUEST.label())
                    && !failure.details().containsKey(EntityArgs.DELIVERED);
            return isUnmarked ? EntityArgs.notDelivered(String.valueOf(failure.getMessage())) : failure;
        }
        LOG.log(Level.ERROR, "request " + request + ": " + op + " failed", cause);
        return new OperationFailure(ErrorCode.INTERNAL, "an internal error in the member; see its log");
    }

    /**
     * Runs the retirement of a session on the coordination context. Completes on the caller's
     * context, within {@link #RETIRE_TIMEOUT}.
     */
    Future<Void> runRetirement(Supplier<Future<Void>> step) {
        return CallerPromise.call(
                vertx,
                coordination,
                () -> new Deadlines(locks.timers())
                        .within(RETIRE_TIMEOUT, "retirement of a session", step.get())
                        .otherwiseEmpty());
    }

    /** Builds the data of the event {@code welcome}. Completes on the caller's context. */
    Future<JsonObject> welcome() {
        return CallerPromise.call(
                vertx,
                coordination,
                () -> cluster.get().map(document -> {
                    List<String> others = ring.view().members().stream()
                            .filter(member -> !member.name().equals(document.member()))
                            .flatMap(member -> member.http().stream())
                            .toList();
                    JsonObject welcome = new WelcomeDocument(
                                    document.cluster(),
                                    document.member(),
                                    document.raft().voters(),
                                    bounds,
                                    others)
                            .toJson()
                            .put("features", new JsonArray(WelcomeDocument.FEATURES));
                    ring.view()
                            .lockOwner()
                            .filter(owner -> ring.view().spreadParts() == 0)
                            .ifPresent(owner -> welcome.put(WelcomeDocument.OWNER, owner.name()));
                    return welcome;
                }));
    }

    private Future<JsonObject> authorizeAndDispatch(MemberSession session, Op op, JsonObject args, Context caller) {
        return AuditLog.audit(session.caller(), op, args, () -> {
            Access.check(session.caller(), op, args);
            return dispatch(session, op, args, caller);
        });
    }

    private Future<JsonObject> dispatch(MemberSession session, Op op, JsonObject args, Context caller) {
        Principal principal = session.caller().principal();
        LockReads.Reader reader =
                new LockReads.Reader(session, Contexts.root(caller), principal, json -> buildOn(caller, json));
        return switch (op) {
            case LOCK_ACQUIRE ->
                session.acquire(AcquireArgs.parse(args, bounds)).map(Granted::toJson);
            case LOCK_RENEW ->
                session.leases().renew(RenewArgs.parse(args, bounds), principal).map(Renewed::toJson);
            case LOCK_RENEW_ALL -> renewAll(session, RenewAllArgs.parse(args));
            case LOCK_RELEASE ->
                session.leases()
                        .release(ReleaseArgs.parse(args, bounds), principal)
                        .map(Released::toJson);
            case LOCK_DOWNGRADE ->
                lockOperations.downgrade(LeaseArgs.parse(args), principal).map(Downgraded::toJson);
            case LOCK_CANCEL ->
                session.leases().cancel(LeaseArgs.parse(args), principal).map(Cancelled::toJson);
            case LOCK_LIST -> reads.list(ListArgs.parse(args), reader);
            case LOCK_NAMES -> reads.names(ListArgs.parse(args), reader);
            case LOCK_HISTORY -> locks.diagnosis().history().of(HistoryArgs.parse(args), principal);
            case LOCK_DEADLOCKS -> withoutArgs(args, locks.diagnosis().deadlocks()::all);
            case LOCK_GET -> session.watch().get(LockArgs.parse(args).lock(), reader);
            case LOCK_CHECK -> lockOperations.check(CheckArgs.parse(args)).map(Checked::toJson);
            case LOCK_BREAK -> breakLeases(session.caller(), BreakArgs.parse(args));
            case ENTITY_REQUEST ->
                entities.request(EntityArgs.parse(args), session.caller().subject());
            case ENTITY_HOSTS -> entities.hosts(EntityArgs.parseName(args));
            case COUNTER_GET -> counters.get(CounterArgs.parseGet(args));
            case COUNTER_ADD -> counters.add(CounterArgs.parseAdd(args));
            case COUNTER_COMPARE_AND_SET -> counters.compareAndSet(CounterArgs.parseCompareAndSet(args));
            case RING_GET -> withoutArgs(args, () -> ringGet(session));
            case RING_OWNER -> ringOwner(OwnerArgs.parse(args));
            case RING_DIFF -> ringDiff(DiffArgs.parse(args));
            case MEMBERS_LIST -> withoutArgs(args, this::membersList);
            case CLUSTER_GET -> withoutArgs(args, this::clusterGet);
            case CLUSTER_HEALTH ->
                withoutArgs(
                        args,
                        () -> Future.succeededFuture(JsonObject.of(
                                "contact", cluster.requireQuorumContact().toMillis())));
            case CLUSTER_BEGIN_ANEW ->
                cluster.beginAnew(BeginAnewArgs.parse(args)).map(group -> JsonObject.of("group", group));
            case WATCH_START -> session.watch().start(WatchArgs.parse(args), reader);
            case WATCH_STOP -> Future.succeededFuture(session.watch().stop(WatchArgs.parse(args)));
            case MEMBERS_DRAIN -> drain.drain(DrainArgs.parse(args));
        };
    }

    private static Future<JsonObject> renewAll(MemberSession session, RenewAllArgs args) {
        Caller caller = session.caller();
        return session.leases()
                .renewAll(args, caller.principal(), lock -> Access.refusalToRenew(caller, lock.value()))
                .map(renewed -> renewed.toJson(args));
    }

    private Future<JsonObject> breakLeases(Caller caller, BreakArgs args) {
        BreakNote note = new BreakNote(caller.subject(), caller.from(), args.reason());
        return lockOperations
                .breakLeases(args)
                .onSuccess(broken -> locks.diagnosis().notes().announce(broken, note))
                .map(Broken::toJson);
    }

    private static Future<JsonObject> withoutArgs(JsonObject args, Supplier<Future<JsonObject>> operation) {
        var _ = NoArgs.parse(args);
        return operation.get();
    }

    private Future<JsonObject> ringGet(MemberSession session) {
        RingView view = ring.view();
        JsonObject document = RingDocuments.ring(view.version(), view.ring(), reach().quorum());
        if (!session.caller().scopes().isAdmin()) {
            // The hot entries contain names of locks and keys, which a caller that may only see the
            // ring must not learn.
            return Future.succeededFuture(document);
        }
        List<HotKeys.Hot> hotLocks = locks.hotLocks().top(HotDocuments.MOST);
        // Keyed consumers are queried on their own contexts, within a fraction of a second.
        CallerPromise<List<HotMessageKeys.HotKey>> hot = new CallerPromise<>(coordination);
        hotKeys.top(HotDocuments.MOST).onComplete(hot);
        return hot.future().map(keys -> {
            List<JsonObject> documents = keys.stream()
                    .map(key -> HotDocuments.key(key.address(), key.hot()))
                    .toList();
            return document.put("hot", HotDocuments.hot(documents, hotLocks, RecentKeys.HALF_LIFE_SECONDS));
        });
    }

    private Future<JsonObject> ringOwner(OwnerArgs args) {
        return Future.succeededFuture(
                RingDocuments.owner(args, ring.view().version(), ring.view().ring()));
    }

    private Future<JsonObject> ringDiff(DiffArgs args) {
        long to = args.to().orElseGet(() -> ring.view().version());
        HashRing before = ringAt("from", args.from());
        HashRing after = ringAt("to", to);
        if (args.replicas() > 1) {
            return Future.succeededFuture(
                    RingDocuments.diff(args.from(), to, args.replicas(), before.diffReplicas(after, args.replicas())));
        }
        List<MovedRange> ranges = before.diff(after);
        return Future.succeededFuture(RingDocuments.diff(args.from(), to, ranges));
    }

    private HashRing ringAt(String field, long version) {
        return ring.at(version)
                .orElseThrow(() -> new OperationFailure(
                        ErrorCode.NOT_FOUND,
                        field + ": " + version + " (expected: one of the last versions of the ring, at most "
                                + ring.view().version() + ")"));
    }

    private Future<JsonObject> membersList() {
        RingView view = ring.view();
        return Future.succeededFuture(MemberDocuments.list(view.version(), view.members(), reach()));
    }

    private Reach reach() {
        return locks.watches().members().reach();
    }

    private Future<JsonObject> clusterGet() {
        boolean saturated = locks.coordinator().capacity().isSaturated();
        Optional<Duration> grace = locks.graceLeft();
        return cluster.get().map(ClusterDocument::toJson).map(json -> {
            grace.ifPresent(left -> json.put(LockFailures.GRACE, left.toMillis()));
            return json.put("saturated", saturated).mergeIn(cluster.files());
        });
    }
}
