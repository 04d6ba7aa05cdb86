package dev.carabiner.sim.service;

import dev.carabiner.internal.holder.HolderLocks;
import dev.carabiner.internal.lock.shareddata.MemberLocks;
import dev.carabiner.internal.lock.shareddata.SharedDataLocks;
import dev.carabiner.internal.protocol.LockBounds;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockName;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.locks.Demand;
import dev.carabiner.sim.locks.HolderLife;
import dev.carabiner.sim.locks.Work;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/**
 * One life of an application on the production holders, in a member or in a client. It deploys and
 * undeploys one verticle after the other, and may run a singleton.
 */
final class SimulationApplication {
    /** No lease may outlast the cold-start grace after a loss of registers. */
    static final LockBounds BOUNDS =
            new LockBounds(Duration.ofSeconds(10), Duration.ofSeconds(2), Duration.ofSeconds(10), Duration.ofHours(1));

    private final SimulationCluster cluster;
    private final SimContext context;
    private final SimulationHolder holder;
    private final HolderLife life;
    private final HolderLocks locks;
    private final Promise<Void> calm = Promise.promise();
    private final Promise<Void> vertxClosed = Promise.promise();
    private final Promise<Void> timeToClose = Promise.promise();

    // Owned by the simulation, which has one thread.
    private final Map<String, Demand> demands = new HashMap<>();
    /** Calls of {@code getLock} name no holder. So each has its own instance of its lock's name. */
    private final IdentityHashMap<String, Demand> getLocks = new IdentityHashMap<>();

    private final List<SimulationVerticle> verticles = new ArrayList<>();
    private Optional<SharedDataLocks> sharedData = Optional.empty();
    private Optional<SimulationSingleton> singleton = Optional.empty();
    private boolean ending;

    static SimulationApplication inMember(SimulationCluster cluster, SimulationNode node) {
        SimulationApplication application =
                new SimulationApplication(cluster, node.context(), new SimulationLink.Inside(node, node.link(BOUNDS)));
        SimulationLink link = new SimulationLink(
                cluster,
                new SimulationLink.Inside(node, node.link(SharedDataLocks.BOUNDS)),
                node.context()::nanoTime,
                request -> application.getLocks.get(request.key().lock().value()));
        application.sharedData = Optional.of(new SharedDataLocks(application.holder, link, node.id()));
        return application;
    }

    SimulationApplication(SimulationCluster cluster, SimContext context, SimulationLink.Route route) {
        this.cluster = cluster;
        this.context = context;
        this.holder = new SimulationHolder(cluster.scheduler(), context);
        this.life = new HolderLife(context, route instanceof SimulationLink.Inside);
        this.locks = new HolderLocks(
                holder, new SimulationLink(cluster, route, context::nanoTime, this::demandOf), context.name());
    }

    /** A singleton cannot name its holder, and no other request leaves the name out. */
    private Demand demandOf(LeaseRequest request) {
        return Optional.ofNullable(demands.get(request.holder()))
                .orElseGet(() -> singleton.orElseThrow().demand());
    }

    void start() {
        SimulationCaller outside = new SimulationCaller(this, context.name(), holder.loopOutsideVerticles());
        outside.loop().run(() -> {
            if (oneIn(4)) {
                outside.begin();
            }
            deploySingletonPerhaps(outside);
            deployNext();
        });
    }

    /** Starts callers outside verticles that ask for sets and nothing else. Completes when each has had its last. */
    Future<Void> startRivals(int rivals) {
        List<Future<Void>> served = new ArrayList<>();
        for (int i = 0; i < rivals; i++) {
            served.add(
                    new SimulationSets(this, new SimulationCaller(this, context.name(), holder.loopOutsideVerticles()))
                            .compete());
        }
        return Future.all(served).mapEmpty();
    }

    private void deployNext() {
        if (!ending) {
            SimulationVerticle verticle = verticle();
            Future<Void> _ = verticle.deploy(() -> deploySingletonPerhaps(verticle.caller()));
            verticle.whileDeployed(Duration.ofSeconds(12), verticle::undeploy);
            verticle.stopping().onSuccess(now -> context.runAfter(Duration.ofSeconds(1), this::deployNext));
        }
    }

    private void deploySingletonPerhaps(SimulationCaller caller) {
        if (singleton.isEmpty() && !ending && oneIn(3)) {
            singleton = Optional.of(new SimulationSingleton(this, caller));
        }
    }

    SimulationVerticle verticle() {
        SimulationVerticle verticle = new SimulationVerticle(this, context.name() + "/v" + verticles.size());
        verticles.add(verticle);
        return verticle;
    }

    /** Perhaps ends a caller that has just got a lease with a minimum hold, so that the holder must release it. */
    void endPerhaps(SimulationCaller caller) {
        if (oneIn(2)) {
            timeToClose.tryComplete();
        } else {
            verticles.stream().filter(verticle -> verticle.caller() == caller).forEach(SimulationVerticle::undeploy);
        }
    }

    /** Completes when a client should close: after that time, or at a moment that is rare otherwise. */
    Future<Void> timeToClose(Duration latest) {
        context.runAfter(latest, timeToClose::tryComplete);
        return timeToClose.future();
    }

    /** The first step of a member's shutdown, before it hands its shards over. */
    Future<Void> beginToClose() {
        beginToEnd();
        return locks.beginToClose();
    }

    private void beginToEnd() {
        life.endingNanos = Math.min(life.endingNanos, now());
        ending = true;
        singleton.ifPresent(SimulationSingleton::ending);
    }

    /** Stops the verticles of a member that shuts down. */
    Future<Void> undeployAll() {
        reached("a shutdown of a member with holders");
        // Vert.x does not know a verticle that is still starting.
        List<SimulationVerticle> known =
                verticles.stream().filter(SimulationVerticle::hasStarted).toList();
        known.forEach(SimulationVerticle::undeploy);
        List<Future<Void>> stopped =
                known.stream().map(SimulationVerticle::undeployed).toList();
        return Future.join(stopped).mapEmpty();
    }

    /** Ends all code of the application, and releases the locks of {@code getLock}. */
    Future<Void> closeVertx() {
        vertxClosed.complete();
        return sharedData.orElseThrow().close();
    }

    /** Closes the locks, whatever their callers are doing. */
    Future<Void> close() {
        note(context + " closes its locks");
        beginToEnd();
        life.closingNanos = now();
        return locks.close().onSuccess(closed -> {
            note(context + " has closed its locks");
            life.closedNanos = now();
        });
    }

    /**
     * Ends all work, verticles and singletons soon. The locks stay open, so that whatever they have
     * failed to end keeps the cluster from coming to rest.
     */
    void calmDown() {
        ending = true;
        context.run(() -> {
            calm.complete();
            singleton.ifPresent(SimulationSingleton::close);
            verticles.forEach(SimulationVerticle::undeploy);
        });
    }

    boolean isCalm() {
        return calm.future().isComplete();
    }

    void whenCalm(Runnable task) {
        calm.future().onSuccess(now -> task.run());
    }

    /** Completes when no code of a member's application runs any more. */
    Future<Void> vertxClosed() {
        return vertxClosed.future();
    }

    Demand demand(String caller, Demand.Kind kind, Demand.Origin origin) {
        Demand demand = cluster.history().demand(caller + "/" + demands.size(), kind, origin);
        demands.put(demand.name, demand);

        note(demand + " is asked for");
        return demand;
    }

    /** Records work under the grant of this lock with this token, from now until {@code ended}. */
    Work work(Demand demand, String lock, long token, Future<Void> ended) {
        Work work = demand.work(lock, token, now());
        reached("work under " + demand.kind);
        note(demand + " begins to work with token " + token);
        ended.onComplete(end -> {
            work.endedNanos = now();
            note(demand + " ends its work");
        });
        return work;
    }

    Duration anyTtl() {
        return Duration.ofSeconds(2 + random().nextInt(9));
    }

    HolderLocks locks() {
        return locks;
    }

    /** Returns the name by which the link recognizes the requests of this call of {@code getLock}. */
    LockName nameFor(Demand getLock, String lock) {
        String own = String.valueOf(lock.toCharArray());
        getLocks.put(own, getLock);
        return new LockName(own);
    }

    /** What serves {@code getLock}; empty in a client. */
    Optional<MemberLocks> sharedData() {
        return sharedData.map(MemberLocks.class::cast);
    }

    SimulationHolder holder() {
        return holder;
    }

    HolderLife life() {
        return life;
    }

    Random random() {
        return cluster.scheduler().random();
    }

    boolean oneIn(int cases) {
        return random().nextInt(cases) == 0;
    }

    long now() {
        return cluster.history().now();
    }

    void note(String what) {
        cluster.scheduler().note(what);
    }

    void reached(String what) {
        cluster.history().reached(what);
    }
}
