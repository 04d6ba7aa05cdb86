package dev.carabiner.internal.member;

import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.vertx.Contexts;
import dev.carabiner.internal.vertx.HiddenVerticle;
import dev.carabiner.internal.vertx.Verticles;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Decides when a member leaves. Its verticles are {@link DeferredStopVerticle}s: the first
 * attempt to stop one of them, as Vert.x makes when it closes, starts the whole leave, once, and
 * waits for it. The application cannot make that attempt, for they are {@link HiddenVerticle}s.
 *
 * <p>If Vert.x closes while the member is still joining, the join is broken off, and what it has
 * started is removed.
 */
final class ShutdownSequence {
    /** How long a join that was broken off may take to end. */
    private static final Duration ABORT_TIMEOUT = Duration.ofSeconds(3);

    private static final long POLL_INTERVAL_MILLIS = 10;

    private final Vertx vertx;
    private final Supplier<Future<Void>> leave;
    private final List<Deployed> verticles = new CopyOnWriteArrayList<>();
    /**
     * Deployment ids of all verticles that this member has ever deployed. Vert.x still lists a
     * verticle while it is being stopped.
     */
    private final Set<String> own = new CopyOnWriteArraySet<>();

    private final AtomicBoolean begun = new AtomicBoolean();
    private volatile boolean joining;
    private volatile boolean clearing;
    private final Promise<Void> brokenOff = Promise.promise();
    private final Promise<Void> joinOver = Promise.promise();
    private final Promise<Void> over = Promise.promise();

    private record Deployed(DeferredStopVerticle verticle, HiddenVerticle deployment) {
        Future<Void> remove() {
            return verticle.end().transform(over -> deployment.undeploy()).otherwiseEmpty();
        }
    }

    /**
     * @param leave carries out the steps of leaving for a member that has joined; does nothing for
     *     one that has not
     */
    ShutdownSequence(Vertx vertx, Supplier<Future<Void>> leave) {
        this.vertx = vertx;
        this.leave = leave;
    }

    /** Notes that a join begins. Call {@link #joinEnded} afterwards. */
    void joinBegins() {
        joining = true;
    }

    /** Waits for a step of the join. Fails if the member is to leave first. */
    <T> Future<T> unlessLeaving(Future<T> step) {
        Promise<T> outcome = Promise.promise();
        step.onComplete(done -> {
            if (done.succeeded()) {
                outcome.tryComplete(done.result());
            } else {
                outcome.tryFail(done.cause());
            }
        });
        brokenOff.future().onSuccess(going -> outcome.tryFail(LockFailures.unavailable("this member is leaving")));
        return outcome.future();
    }

    /**
     * Starts a verticle that is to outlast those of the application. Fails if the member is to
     * leave first. The caller must not wait for Vert.x alone: if Vert.x closes after the start of a
     * verticle, but before it has entered the verticle as deployed, it never completes the
     * deployment (an assertion of Vert.x fails there, where assertions are on).
     */
    Future<DeferredStopVerticle> deploy(VerticleBase verticle) {
        DeferredStopVerticle deferredStop = new DeferredStopVerticle(verticle, own::add, this::depart);
        return unlessLeaving(HiddenVerticle.deploy(vertx, deferredStop).map(deployment -> {
            Deployed deployed = new Deployed(deferredStop, deployment);
            verticles.add(deployed);
            if (clearing) {
                var _ = clear(deployed); // It came after the others had been removed.
            }
            return deferredStop;
        }));
    }

    private Future<Void> clear(Deployed deployed) {
        return verticles.remove(deployed) ? deployed.remove() : Future.succeededFuture();
    }

    /** Notes that the join has ended. If it has failed, all that it started is removed again. */
    Future<Void> joinEnded(boolean succeeded) {
        Future<Void> cleared = Future.succeededFuture();
        if (!succeeded) {
            clearing = true;
            for (Deployed deployed : verticles) {
                cleared = cleared.transform(before -> clear(deployed));
            }
        }
        return cleared.onComplete(done -> joinOver.tryComplete());
    }

    /**
     * Makes the member leave. Only the first call starts that; later calls join it.
     *
     * @return done when all of it is over; never fails
     */
    Future<Void> depart() {
        if (begun.compareAndSet(false, true)) {
            brokenOff.complete();
            Future<Void> join = joining
                    ? joinOver.future().timeout(ABORT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    : Future.succeededFuture();
            join.transform(joinedOrNot -> applicationStopped())
                    .transform(stopped -> leave.get())
                    .onComplete(left -> over.complete());
        }
        return over.future();
    }

    /**
     * Waits until the application's verticles have stopped, if Vert.x is closing. They may work
     * under locks until the last of them has stopped, and give the locks back as they stop. The
     * wait has no bound, because Vert.x waits for them anyway.
     */
    private Future<Void> applicationStopped() {
        Promise<Void> stopped = Promise.promise();
        pollApplication(stopped);
        if (!stopped.future().isComplete()) {
            // Vert.x never stops a verticle whose child has failed to stop. By then it has asked all.
            vertx.timer(1, TimeUnit.SECONDS)
                    .compose(later -> Verticles.undeployAll(vertx))
                    .onComplete(asked -> {});
        }
        return stopped.future();
    }

    private void pollApplication(Promise<Void> stopped) {
        if (!Contexts.isClosing(vertx) || own.containsAll(vertx.deploymentIDs())) {
            stopped.complete();
        } else {
            vertx.setTimer(POLL_INTERVAL_MILLIS, again -> pollApplication(stopped));
        }
    }
}
