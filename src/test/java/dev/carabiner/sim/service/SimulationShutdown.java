package dev.carabiner.sim.service;

import dev.carabiner.MemberState;
import dev.carabiner.internal.member.GracefulShutdown;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** What the steps of a {@link GracefulShutdown} do to a simulated member. */
final class SimulationShutdown implements GracefulShutdown.Steps {
    private static final Duration HANDOVER_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration WITHDRAWAL_TIMEOUT = Duration.ofMillis(500);

    private final SimulationCluster cluster;
    private final SimulationNode node;
    private final Optional<SimulationApplication> application;

    SimulationShutdown(SimulationCluster cluster, SimulationNode node) {
        this.cluster = cluster;
        this.node = node;
        this.application = cluster.applications().in(node);
    }

    /** The simulated mesh carries no notices. */
    @Override
    public void announce() {}

    /** Simulated applications run no keyed work. */
    @Override
    public Future<Void> stopKeyedWork() {
        return Future.succeededFuture();
    }

    @Override
    public Future<Void> stopSingletons() {
        return inApplication(SimulationApplication::beginToClose);
    }

    @Override
    public Future<Void> handOver() {
        return checked(() -> {
            Promise<Void> done = Promise.promise();
            cluster.members().prepareToLeave(node.member());
            node.member().membership().leave().onComplete(left -> whenIdle(HANDOVER_TIMEOUT, done::complete));
            return done.future();
        });
    }

    @Override
    public Future<Void> closeGateways() {
        return checked(() -> {
            Promise<Void> done = Promise.promise();
            node.retire();
            whenEmpty(WITHDRAWAL_TIMEOUT, done::complete);
            return done.future();
        });
    }

    @Override
    public Future<Void> undeployVerticles() {
        return inApplication(SimulationApplication::undeployAll);
    }

    @Override
    public Future<Void> closeLocks() {
        return inApplication(SimulationApplication::close);
    }

    @Override
    public Future<Void> closeVertx() {
        Promise<Void> left = Promise.promise();
        inApplication(SimulationApplication::closeVertx)
                .onSuccess(closed -> node.context().run(() -> {
                    node.locks().coordinator().giveUpAll();
                    node.locks().checkpoint();
                    whenEmpty(WITHDRAWAL_TIMEOUT, () -> leaveRegister().onComplete(left));
                }));
        return left.future();
    }

    private Future<Void> leaveRegister() {
        node.locks().close();
        return node.member().membership().remove().transform(out -> {
            node.member().membership().close();
            cluster.history().gone(node.id());
            return cluster.members().release(node.member());
        });
    }

    private Future<Void> inApplication(Function<SimulationApplication, Future<Void>> step) {
        return checked(() -> application.map(step).orElseGet(Future::succeededFuture));
    }

    /** A shutdown goes on after a step that fails or throws. Here that is a bug, so it fails the run. */
    private Future<Void> checked(Supplier<Future<Void>> step) {
        return Future.<Void>succeededFuture().compose(now -> step.get()).onFailure(cause -> node.context()
                .run(() -> {
                    throw new AssertionError("the shutdown of " + node + " failed", cause);
                }));
    }

    /** Waits until other members have taken over its shards, if any is active, as a leaving member does. */
    private void whenIdle(Duration limit, Runnable next) {
        boolean isLast = node.member().view().members().stream()
                .noneMatch(other ->
                        other.state() == MemberState.ACTIVE && !other.id().equals(node.id()));
        if (limit.isNegative() || isLast || node.locks().isIdle()) {
            next.run();
        } else {
            Duration pause = Duration.ofMillis(20);
            if (limit.toMillis() % 200 == 0) {
                node.locks().broadcastRingVersion();
            }
            var unused = node.context().after(pause, () -> whenIdle(limit.minus(pause), next));
        }
    }

    /** Waits until its coordinator has undone what it gave up, as a leaving member does next. */
    private void whenEmpty(Duration limit, Runnable next) {
        if (limit.isNegative()
                || (node.locks().coordinator().waiting() == 0 && node.locks().isAtRest())) {
            next.run();
        } else {
            Duration pause = Duration.ofMillis(10);
            var unused = node.context().after(pause, () -> whenEmpty(limit.minus(pause), next));
        }
    }
}
