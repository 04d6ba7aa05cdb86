package dev.carabiner.internal.holder;

import dev.carabiner.BlockingLocks;
import dev.carabiner.Election;
import dev.carabiner.Lease;
import dev.carabiner.LeaseSet;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.LockRequest;
import dev.carabiner.Locks;
import dev.carabiner.PartitionHandler;
import dev.carabiner.Partitions;
import dev.carabiner.SingletonDeployment;
import dev.carabiner.SingletonOptions;
import dev.carabiner.internal.base.trouble.HandlerCalls;
import dev.carabiner.internal.holder.async.HolderAsyncLocks;
import dev.carabiner.internal.holder.async.StageDelivery;
import dev.carabiner.internal.holder.blocking.HolderBlockingLocks;
import dev.carabiner.internal.holder.lease.AcquireSpan;
import dev.carabiner.internal.holder.lease.Acquisition;
import dev.carabiner.internal.holder.lease.HolderContext;
import dev.carabiner.internal.holder.lease.HolderContext.CallingVerticle;
import dev.carabiner.internal.holder.lease.HolderFlow;
import dev.carabiner.internal.holder.lease.HolderLease;
import dev.carabiner.internal.holder.lease.LockLink;
import dev.carabiner.internal.holder.lease.OverdueAcquires;
import dev.carabiner.internal.holder.lease.ServiceErrors;
import dev.carabiner.internal.holder.recipes.Deployer;
import dev.carabiner.internal.holder.recipes.HolderElection;
import dev.carabiner.internal.holder.recipes.LeaderWatches;
import dev.carabiner.internal.holder.recipes.PartitionGroups;
import dev.carabiner.internal.holder.recipes.SingletonVerticle;
import dev.carabiner.internal.holder.scope.CallerScope;
import dev.carabiner.internal.holder.scope.CallerScope.Use;
import dev.carabiner.internal.holder.scope.CallerScopes;
import dev.carabiner.internal.holder.scope.HolderLeaseSet;
import dev.carabiner.internal.holder.scope.LeasedWork;
import dev.carabiner.internal.holder.scope.ScopedLocks;
import dev.carabiner.internal.holder.scope.SetAcquisition;
import dev.carabiner.internal.protocol.AcquireArgs;
import dev.carabiner.internal.protocol.PartitionLocks;
import dev.carabiner.internal.values.LeaseKey;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The locks of one holder, over any {@link LockLink}. May be used from any context. */
public final class HolderLocks implements Locks, ScopedLocks {
    /** How long {@link #beginToClose} waits for singletons and partitions to stop. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    /** How long the last step of {@link #close} waits for participants to leave their groups. */
    private static final Duration LEAVE_TIMEOUT = Duration.ofMillis(200);

    private final HolderContext context;
    private final LockLink link;
    private final String holder;
    private final HolderFlow flow;
    private final LeasedWork work;
    private final HolderBlockingLocks blocking;
    private final LeaderWatches watches;
    private final PartitionGroups groups;

    // Owned by the holder's context.
    private final CallerScopes scopes;
    private final Map<String, Acquisition> pendingAcquires = new HashMap<>();
    private final Map<String, HolderLease> held = new LinkedHashMap<>();
    private final Set<SingletonVerticle> singletons = new LinkedHashSet<>();
    private final List<Consumer<Future<List<HolderLease>>>> observers = new ArrayList<>();
    private Optional<Future<Void>> closed = Optional.empty();

    /** Written by any caller. */
    private volatile boolean renewsAll = true;

    /**
     * @param context the context that serves the link, so that a request wakes only one thread
     * @param link used for these locks only
     * @param holder describes the holder to people, unless {@link LockOptions#holder} is set; at
     *     most 256 characters
     */
    public HolderLocks(HolderContext context, LockLink link, String holder) {
        this.context = context;
        this.link = link;
        this.holder = holder;
        this.flow = new HolderFlow(context, link);
        this.scopes = new CallerScopes(context);
        this.work = new LeasedWork(context, scopes);
        this.blocking = new HolderBlockingLocks(context, this, work, holder);
        this.watches = new LeaderWatches(context, link, scopes);
        this.groups = new PartitionGroups(context, link, this, watches, scopes);
        link.listen(new LinkListener());
    }

    @Override
    public Future<Lease> acquire(String name, LockOptions options) {
        return request(name, options).granted();
    }

    @Override
    public LockRequest request(String name, LockOptions options) {
        return request(name, options, useOf(options), context.verticle());
    }

    private static Use useOf(LockOptions options) {
        return options.endsWithVerticle() ? Use.VERTICLE : Use.UNKNOWN;
    }

    /**
     * Acquires a lease for work that the library runs and stops itself, and that does not end with
     * the calling verticle. The work counts as running until the lease is released.
     */
    public Future<Lease> acquireForWork(String name, LockOptions options) {
        return request(name, options, Use.WORK, Optional.empty()).granted();
    }

    /**
     * Acquires several locks for a caller that may turn out to be unable to do its work.
     *
     * @param unwanted when it completes, the holder cancels the wait, and releases any granted
     *     leases without their minimum hold
     */
    public Future<LeaseSet> acquireAllUnless(List<String> names, LockOptions options, Future<Void> unwanted) {
        Promise<LeaseSet> promise = Promise.promise();
        context.run(
                () -> {
                    SetAcquisition acquisition = beginAll(names, options, Use.UNKNOWN, Optional.empty());
                    acquisition.outcome().map(LeaseSet.class::cast).onComplete(promise);
                    unwanted.onComplete(now -> context.run(() -> {
                        var _ = acquisition.cancel();
                    }));
                },
                () -> promise.fail(ServiceErrors.closed()));
        return promise.future();
    }

    @Override
    public Acquisition request(String name, LockOptions options, Use use, Optional<CallingVerticle> caller) {
        Promise<Lease> promise = context.batchedPromise();
        Acquisition acquisition = acquisition(name, options, promise);
        AcquireSpan.begin(context, Collections.singletonList(name)).endWith(acquisition.outcome(), List::of);
        context.run(
                () -> {
                    if (!observers.isEmpty() && !PartitionLocks.isInternal(name)) {
                        observers.forEach(observer ->
                                observer.accept(acquisition.outcome().map(List::of)));
                    }
                    checkHold(name, options, acquisition::giveUp);
                    begin(acquisition, scopes.of(caller), use, isStopping(caller));
                },
                () -> promise.fail(ServiceErrors.closed()));
        return acquisition;
    }

    /** False once a caller has requested a lease without automatic renewal. */
    public boolean renewsAll() {
        return renewsAll;
    }

    private Acquisition acquisition(String name, LockOptions options, Promise<Lease> caller) {
        if (!options.renewing()) {
            renewsAll = false;
        }
        LockOptions named = options.holder().isEmpty() ? options.heldBy(holder) : options;
        return new Acquisition(context, link, name, named, flow, caller);
    }

    /**
     * A member refuses an excessive minimum hold only at the release, when the work is done. So the
     * holder has it checked in parallel with the acquire. A refusal needs no commit, and therefore
     * arrives before the grant.
     */
    private void checkHold(String name, LockOptions options, Consumer<LockException> giveUp) {
        if (options.atLeast().compareTo(options.ttl()) > 0) {
            Future.<Void>succeededFuture()
                    .compose(now -> link.checkHold(
                            new LeaseKey(AcquireArgs.lock(name), context.newLeaseId()),
                            TimeUnit.MILLISECONDS.convert(options.atLeast())))
                    .onFailure(refused -> context.run(() -> giveUp.accept(ServiceErrors.forCaller(refused))));
        }
    }

    private boolean isStopping(Optional<CallingVerticle> caller) {
        return isEnding() && caller.filter(CallingVerticle::isStopping).isPresent();
    }

    private void begin(Acquisition acquisition, CallerScope scope, Use use, boolean whileStopping) {

        scope.add(acquisition, whileStopping);
        scope.refusal()
                .ifPresentOrElse(
                        acquisition::fail,
                        () -> acquisition.begin(pendingAcquires, lease -> {
                            scope.add(lease, use);
                            held.put(lease.leaseId(), lease);
                            lease.ended().onComplete(ended -> held.remove(lease.leaseId()));
                        }));
    }

    @Override
    public Future<LeaseSet> acquireAll(Collection<String> names, LockOptions options) {
        return acquireAll(names, options, useOf(options), context.verticle()).map(LeaseSet.class::cast);
    }

    private Future<HolderLeaseSet> acquireAll(
            Collection<String> names, LockOptions options, Use use, Optional<CallingVerticle> caller) {
        Promise<HolderLeaseSet> promise = context.promise();
        List<String> copy = new ArrayList<>(names);
        AcquireSpan span = AcquireSpan.begin(context, copy);
        context.run(
                () -> {
                    SetAcquisition acquisition = beginAll(copy, options, use, caller);
                    span.endWith(acquisition.outcome(), HolderLeaseSet::holderLeases);
                    acquisition.outcome().onComplete(outcome -> {
                        try {
                            promise.handle(outcome);
                        } catch (RejectedExecutionException callerEnded) {
                            var _ = acquisition.cancel();
                        }
                    });
                },
                () -> promise.fail(ServiceErrors.closed()));
        return promise.future();
    }

    @Override
    public SetAcquisition beginAll(List<String> names, LockOptions options, Use use, Optional<CallingVerticle> caller) {
        CallerScope scope = scopes.of(caller);
        boolean whileStopping = isStopping(caller);
        SetAcquisition all = new SetAcquisition(context, options, (name, singleOptions) -> {
            Acquisition acquisition = acquisition(name, singleOptions, Promise.promise());
            // The caller has no lease yet, so it cannot work under one or pass one on.
            begin(acquisition, scope, Use.VERTICLE, whileStopping);
            return acquisition;
        });
        all.outcome().onSuccess(set -> set.holderLeases().forEach(lease -> scope.add(lease, use)));
        observers.forEach(observer -> observer.accept(all.outcome().map(HolderLeaseSet::holderLeases)));
        names.stream().limit(1).forEach(name -> checkHold(name, options, all::refuse));
        all.begin(names);
        return all;
    }

    @Override
    public <T> Future<T> withLock(String name, LockOptions options, Function<Lease, Future<T>> function) {
        Optional<CallingVerticle> caller = context.verticle();
        // The lease arrives on the context of the caller, so the work begins there.
        return request(name, options, Use.WORK, caller)
                .granted()
                .compose(lease -> work.run((HolderLease) lease, options, caller, () -> function.apply(lease)));
    }

    @Override
    public <T> Future<T> withLocks(
            Collection<String> names, LockOptions options, Function<LeaseSet, Future<T>> function) {
        Optional<CallingVerticle> caller = context.verticle();
        return acquireAll(names, options, Use.WORK, caller)
                .compose(set -> work.run(set, options, caller, () -> function.apply(set)));
    }

    @Override
    public BlockingLocks blocking() {
        return blocking;
    }

    public HolderAsyncLocks async(StageDelivery delivery) {
        return new HolderAsyncLocks(context, this, work, blocking.threads(), delivery);
    }

    @Override
    public Partitions partitions(String name, int count, LockOptions options, PartitionHandler handler) {
        return groups.join(PartitionLocks.ofWork(name, count), options, handler);
    }

    @Override
    public void observe(Consumer<Future<List<HolderLease>>> observer) {
        context.run(() -> observers.add(observer));
    }

    public PartitionGroups groups() {
        return groups;
    }

    /** The election with this name. Sends no request yet. */
    public Election election(String name) {
        return new HolderElection(context, link, this, watches, name);
    }

    /**
     * Deploys a verticle in one process at a time. The processes that call this method with the
     * same name form an election, and its leader runs the verticle.
     */
    public SingletonDeployment deploySingleton(String name, SingletonOptions options, Deployer deployer) {
        SingletonVerticle singleton = new SingletonVerticle(context, this, name, options, deployer);
        Optional<CallingVerticle> caller = context.verticle();
        context.run(() -> {
            singletons.add(singleton);
            Runnable forget = scopes.of(caller).onClose(singleton::closeHere);
            singleton.closed().onComplete(ended -> {
                forget.run();
                singletons.remove(singleton);
            });
            singleton.campaign();
        });
        return singleton;
    }

    @Override
    public boolean isEnding() {
        return scopes.isEnding();
    }

    /** Records that Vert.x has begun to close, and is about to stop all verticles. */
    public void onVertxClosing() {
        context.run(() -> {
            scopes.beginShutdown();
            var _ = groups.close(); // Vert.x now closes the clients and pools that partitions use.
        });
    }

    /**
     * Stops the singletons and partitions, because the member has begun to shut down. The locks
     * stay usable.
     *
     * @return completes when they have stopped, or after 5 s
     */
    public Future<Void> beginToClose() {
        return runOnHolderContext(() ->
                scopes.within(STOP_TIMEOUT, Future.join(groups.close(), stopSingletons(SingletonVerticle::closed))));
    }

    /**
     * Waits without a limit for the singletons to stop, and up to {@link CallerScopes#WORK_TIMEOUT}
     * for work under {@link #withLock}. Then reports the remaining leases as lost to their holders,
     * and releases those under which no work runs. Waits are cancelled, and later requests fail.
     *
     * @return completes when the service has confirmed the cancels and releases, or has not
     *     responded for 2 s; never fails
     */
    public Future<Void> close() {
        return runOnHolderContext(() -> {
            if (closed.isEmpty()) {
                Future<Void> left = groups.close(); // The scopes wait for partitions as for other work.
                closed = Optional.of(stopSingletons(SingletonVerticle::closedOrAbandoned)
                        .compose(stopped -> scopes.close())
                        .compose(over -> scopes.within(LEAVE_TIMEOUT, left))
                        .onComplete(over -> blocking.onClosed()));
            }
            return closed.get();
        });
    }

    private Future<Void> stopSingletons(Function<SingletonVerticle, Future<Void>> end) {
        scopes.beginShutdown();
        List<SingletonVerticle> all = List.copyOf(singletons);
        all.forEach(SingletonVerticle::closeHere);
        return Future.join(all.stream().map(end).toList()).mapEmpty();
    }

    /** The deadlines of this holder's acquires, for those that are sent past it. */
    public OverdueAcquires overdue() {
        return flow.overdue();
    }

    /** Whether this thread runs work under a lease, or a handler of partitions. {@link #close} waits for such work. */
    public boolean isCalledByWork() {
        return work.isRunningOnThisThread() || HandlerCalls.isInsideOneOf(groups);
    }

    /** Completes when the work that the caller's verticle runs under {@link #withLock} has ended. */
    public Future<Void> workEnded() {
        Optional<CallingVerticle> caller = context.verticle();
        return runOnHolderContext(() -> scopes.of(caller).workEnded());
    }

    /** The returned future has no context, because the caller's may end before the step does. */
    private Future<Void> runOnHolderContext(Supplier<Future<Void>> step) {
        Promise<Void> promise = Promise.promise();
        context.run(() -> step.get().onComplete(promise), promise::complete);
        return promise.future();
    }

    private final class LinkListener implements LockLink.Listener {
        @Override
        public void lost(String leaseId, long token, Lease.Loss how, String reason) {
            // Runs as a separate task, because an earlier grant may still be queued on the context.
            context.run(() -> {
                HolderLease lease = held.get(leaseId);
                Acquisition acquisition = pendingAcquires.get(leaseId);
                if (acquisition != null) {
                    acquisition.onLost();
                } else if (lease != null && lease.token() == token) { // Else an earlier grant was lost.
                    lease.lose(how);
                }
            });
        }

        @Override
        public void allLost() {
            context.run(() -> List.copyOf(held.values()).forEach(lease -> lease.lose(Lease.Loss.GONE)));
        }

        @Override
        public void changed(String lock) {
            watches.changed(lock);
        }

        @Override
        public void disconnected() {
            context.run(flow.overdue()::onDisconnected);
        }

        @Override
        public void reconnected() {
            context.run(() -> {
                int notified = 0;
                for (HolderLease lease : held.values()) {
                    lease.reconnected(notified++);
                }
            });
        }
    }
}
