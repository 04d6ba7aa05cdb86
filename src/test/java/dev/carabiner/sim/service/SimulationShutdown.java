package dev.carabiner.sim.service;

import dev.carabiner.MemberState;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.member.GracefulShutdown;
import dev.carabiner.sim.SimMembers;
import dev.carabiner.sim.SimMembers.SimMember;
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

    private final SimMembers members;
    private final SimMember member;
    private final LockMember locks;
    private final Surroundings surroundings;

    /**
     * What ends with a member.
     *
     * @param closeGateways sends its clients elsewhere; completes on the member's context
     * @param onGone runs when it has left the register
     */
    record Surroundings(
            Optional<SimulationApplication> application, Supplier<Future<Void>> closeGateways, Runnable onGone) {}

    SimulationShutdown(SimMembers members, SimMember member, LockMember locks, Surroundings surroundings) {
        this.members = members;
        this.member = member;
        this.locks = locks;
        this.surroundings = surroundings;
    }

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
            members.prepareToLeave(member);
            member.membership().leave().onComplete(left -> whenIdle(HANDOVER_TIMEOUT, done::complete));
            return done.future();
        });
    }

    @Override
    public Future<Void> closeGateways() {
        return checked(() -> {
            Promise<Void> done = Promise.promise();
            surroundings.closeGateways().get().onSuccess(closed -> whenEmpty(WITHDRAWAL_TIMEOUT, done::complete));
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
                .onSuccess(closed -> member.context().run(() -> {
                    locks.coordinator().giveUpAll();
                    locks.checkpoint();
                    whenEmpty(WITHDRAWAL_TIMEOUT, () -> leaveRegister().onComplete(left));
                }));
        return left.future();
    }

    private Future<Void> leaveRegister() {
        locks.close();
        return member.membership().remove().transform(out -> {
            member.membership().close();
            surroundings.onGone().run();
            return members.release(member);
        });
    }

    private Future<Void> inApplication(Function<SimulationApplication, Future<Void>> step) {
        return checked(() -> surroundings.application().map(step).orElseGet(Future::succeededFuture));
    }

    /** A shutdown goes on after a step that fails or throws. Here that is a bug, so it fails the run. */
    private Future<Void> checked(Supplier<Future<Void>> step) {
        return Future.<Void>succeededFuture()
                .compose(now -> step.get())
                .onFailure(cause -> member.context().run(() -> {
                    throw new AssertionError("the shutdown of " + member.id() + " failed", cause);
                }));
    }

    /** Waits until other members have taken over its shards, if any is active, as a leaving member does. */
    private void whenIdle(Duration limit, Runnable next) {
        boolean isLast = member.view().members().stream()
                .noneMatch(other ->
                        other.state() == MemberState.ACTIVE && !other.id().equals(member.id()));
        if (limit.isNegative() || isLast || locks.isIdle()) {
            next.run();
        } else {
            Duration pause = Duration.ofMillis(20);
            if (limit.toMillis() % 200 == 0) {
                locks.broadcastRingVersion();
            }
            var _ = member.context().after(pause, () -> whenIdle(limit.minus(pause), next));
        }
    }

    /** Waits until its coordinator has undone what it gave up, as a leaving member does next. */
    private void whenEmpty(Duration limit, Runnable next) {
        if (limit.isNegative() || (locks.coordinator().waiting() == 0 && locks.isAtRest())) {
            next.run();
        } else {
            Duration pause = Duration.ofMillis(10);
            var _ = member.context().after(pause, () -> whenEmpty(limit.minus(pause), next));
        }
    }
}
