package dev.carabiner.sim.service;

import dev.carabiner.Leadership;
import dev.carabiner.SingletonDeployment;
import dev.carabiner.SingletonOptions;
import dev.carabiner.internal.holder.recipes.Deployer;
import dev.carabiner.sim.locks.Demand;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** A singleton of an application. Each instance counts as work from its start until it is undeployed. */
final class SimulationSingleton implements Deployer {
    static final String ELECTION = "chief";

    private final SimulationApplication application;
    private final Demand demand;
    private final SingletonDeployment deployment;

    // Owned by the simulation, which has one thread.
    private final Map<String, SimulationVerticle> instances = new HashMap<>();

    /** Deploys the singleton. Runs on the context of the caller. */
    SimulationSingleton(SimulationApplication application, SimulationCaller caller) {
        this.application = application;
        this.demand = caller.demand(Demand.Kind.SINGLETON);
        Duration ttl = application.anyTtl();
        SingletonOptions options = SingletonOptions.defaults().within(ttl, ttl.dividedBy(3));
        this.deployment = application.locks().deploySingleton(ELECTION, options, this);
    }

    Demand demand() {
        return demand;
    }

    /** Notes that the singleton is to end, because its locks close. */
    void ending() {
        demand.cancelledNanos = Math.min(demand.cancelledNanos, application.now());
    }

    void close() {
        ending();
        var _ = deployment.close();
    }

    @Override
    public Future<String> deploy(Leadership leadership) {
        SimulationVerticle instance = application.verticle();
        instances.put(instance.id(), instance);
        if (application.oneIn(5)) {
            instance.slowToStop();
        }
        if (application.oneIn(2)) {
            instance.whileDeployed(Duration.ofSeconds(8), () -> {
                application.reached("a singleton that undeploys itself");
                instance.undeploy();
            });
        }
        return instance.deploy(() -> {
                    var work = application.work(
                            demand, leadership.lease().lock(), leadership.term(), instance.undeployed());
                    instance.started().onComplete(started -> work.startedNanos = application.now());
                    var _ = instance.caller().listen(work, leadership.lease());
                })
                .map(instance.id());
    }

    @Override
    public Future<Void> undeploy(String id) {
        instance(id).undeploy();
        return undeployed(id);
    }

    @Override
    public Future<Void> undeployed(String id) {
        return instance(id).undeployed();
    }

    private SimulationVerticle instance(String id) {
        return Optional.ofNullable(instances.get(id)).orElseThrow();
    }
}
