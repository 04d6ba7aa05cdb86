package dev.carabiner.sim.service;

import dev.carabiner.internal.holder.TestVerticle;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;

/**
 * A verticle that uses locks from its {@code start()} to the end of its {@code stop()}. Both take any
 * time, and its start may fail.
 */
final class SimulationVerticle {
    private final SimulationApplication application;
    private final TestVerticle state;
    private final SimulationCaller caller;
    private final Promise<Void> started = Promise.promise();
    private final Promise<Void> stopping = Promise.promise();
    private final Promise<Void> undeployed = Promise.promise();

    // Owned by the simulation, which has one thread.
    private boolean slowToStop;

    SimulationVerticle(SimulationApplication application, String id) {
        this.application = application;
        this.state = new TestVerticle(id);
        this.caller = new SimulationCaller(application, id, application.holder().loopOf(state));
    }

    String id() {
        return state.id();
    }

    SimulationCaller caller() {
        return caller;
    }

    /**
     * Starts the verticle.
     *
     * @param first runs at the beginning of {@code start()}
     * @return fails if the start does, once the verticle is gone
     */
    Future<Void> deploy(Runnable first) {
        caller.loop().run(() -> {
            application.note(id() + " starts");
            first.run();
            caller.begin();
            caller.busy(caller.anyLength()).onSuccess(over -> {
                if (application.oneIn(8)) {
                    application.reached("a failed start");
                    stopping.tryComplete();
                    end().onComplete(gone -> started.fail("failed to start"));
                } else {
                    started.complete();
                }
            });
        });
        return started.future();
    }

    /** Runs a task on the verticle within that time of its start, unless it is stopping by then. */
    void whileDeployed(Duration most, Runnable task) {
        started.future()
                .onSuccess(now -> caller.loop().within(most, () -> {
                    if (!stopping.future().isComplete()) {
                        task.run();
                    }
                }));
    }

    /** Lets {@code stop()} take up to 40 s, which is longer than all bounds of a shutdown together. */
    void slowToStop() {
        slowToStop = true;
    }

    Future<Void> started() {
        return started.future();
    }

    boolean hasStarted() {
        return started.future().succeeded();
    }

    /** Stops the verticle once it has started. Safe to repeat. */
    void undeploy() {
        started.future().onSuccess(now -> {
            if (stopping.tryComplete()) {
                state.beginToStop();
                caller.loop().run(this::stop);
            }
        });
    }

    private void stop() {
        application.note(id() + " stops");
        application.reached("an undeployment");
        Future<Void> stop = slowToStop
                ? caller.busy(Duration.ofSeconds(40))
                : application.oneIn(3) ? caller.awaitWork() : caller.busy(caller.anyLength());
        stop.onComplete(over -> {
            var _ = end();
        });
    }

    private Future<Void> end() {
        application.note(id() + " is gone");
        caller.gone();
        return state.stopped().onComplete(undeployed);
    }

    /** Completes when the verticle begins to stop, or has failed to start. */
    Future<Void> stopping() {
        return stopping.future();
    }

    Future<Void> undeployed() {
        return undeployed.future();
    }
}
