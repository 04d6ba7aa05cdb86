package dev.carabiner.internal.holder.recipes;

import dev.carabiner.Lease;
import dev.carabiner.PartitionHandler;
import dev.carabiner.internal.base.timing.Backoff;
import dev.carabiner.internal.base.timing.UserCode;
import dev.carabiner.internal.base.trouble.HandlerCalls;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts and stops one work shard or partition under one lease. It takes one step at a time, and
 * checks after each step whether the work is still wanted. Only the loss of the lease stops the
 * work at once.
 */
final class LeasedRun {

    private static final Duration FIRST_DELAY = Duration.ofMillis(100);

    /** A start that fails slowly is not tried again after this time, if its attempts are limited. */
    private static final Duration START_TIMEOUT = Duration.ofSeconds(20);

    private final Ports ports;
    private final int number;
    private final Lease lease;
    private final BooleanSupplier wanted;
    private final Promise<Outcome> ended = Promise.promise();

    // Owned by the context of the ports, except that any thread may read the phase.
    private volatile Phase phase = Phase.STARTING;
    private boolean lost;
    private boolean starting;
    private boolean startIsLate;
    private Timers.Timer startTimer = () -> {};
    private Runnable afterStart = () -> {};
    private final Backoff backoff = backoff();

    /**
     * @param kind {@code shard} or {@code partition}, for the log
     * @param attempts how often in a row a method of the handler may fail; empty for no limit
     * @param context runs tasks on the context of the timers, from any thread
     */
    record Ports(
            String kind,
            PartitionHandler handler,
            OptionalInt attempts,
            HandlerCalls calls,
            Consumer<Runnable> context,
            Timers timers) {}

    enum Outcome {
        /** No part of the work is running. */
        STOPPED,
        /** All attempts to start have failed. */
        NOT_STARTED,
        /** All attempts to stop have failed, so the work may still run. */
        NOT_STOPPED
    }

    private enum Phase {
        STARTING,
        RUNNING,
        STOPPING,
        ENDED
    }

    LeasedRun(Ports ports, int number, Lease lease, BooleanSupplier wanted) {
        this.ports = ports;
        this.number = number;
        this.lease = lease;
        this.wanted = wanted;
    }

    static Backoff backoff() {
        return new Backoff(FIRST_DELAY, Duration.ofSeconds(10));
    }

    /** Starts the work. The caller releases the lease when the returned future has completed. */
    Future<Outcome> begin(Future<?> loss) {
        loss.onComplete(now -> ports.context().accept(this::leaseLost));
        if (ports.attempts().isPresent()) {
            startTimer = ports.timers().after(START_TIMEOUT, () -> startIsLate = true);
        }
        start();
        return ended.future();
    }

    boolean isRunning() {
        return phase == Phase.RUNNING;
    }

    boolean isLost() {
        return lost;
    }

    void stopIfUnwanted() {
        if (phase == Phase.RUNNING && !wanted.getAsBoolean()) {
            stop();
        }
    }

    private void start() {
        if (phase != Phase.STARTING) {
            return;
        }
        if (!wanted.getAsBoolean()) {
            end(Outcome.STOPPED);
            return;
        }
        if (startIsLate) {
            end(Outcome.NOT_STARTED);
            return;
        }
        starting = true;
        attempt("start", () -> ports.handler().start(number, lease), outcome -> {
            starting = false;
            if (phase != Phase.STARTING) {
                afterStart.run(); // The lease was lost.
                return;
            }
            if (outcome.succeeded()) {
                backoff.reset();
                startTimer.cancel();
                phase = Phase.RUNNING;
                stopIfUnwanted();
            } else {
                warn("{} did not start", outcome.cause());
                retry(this::start, Outcome.NOT_STARTED);
            }
        });
    }

    private void leaseLost() {
        lost = true;
        if (phase == Phase.RUNNING || (phase == Phase.STARTING && starting)) {
            warn("{}: the lease is lost; stopping at once", null);
            backoff.reset();
            stop();
        } else if (phase == Phase.STARTING) {
            end(Outcome.STOPPED);
        } else if (phase == Phase.STOPPING && lease.lost().isComplete()) {
            warn("{}: the lease is lost, and its stop has not finished", null);
        }
    }

    private void stop() {
        phase = Phase.STOPPING;
        boolean overtaking = starting;
        attempt("stop", () -> ports.handler().stop(number), outcome -> {
            if (outcome.failed()) {
                warn("{} did not stop", outcome.cause());
            }
            if (overtaking && (outcome.succeeded() || isLastAttempt())) {
                stopOnceStarted();
            } else if (outcome.failed()) {
                // Hold on to the lease: the work may still run here, so nobody else may start it.
                retry(this::stop, Outcome.NOT_STOPPED);
            } else {
                end(Outcome.STOPPED);
            }
        });
    }

    /**
     * Stops the work a second time, once the start that overlapped with the first stop has
     * completed. That start may have begun the work again.
     */
    private void stopOnceStarted() {
        if (starting) {
            afterStart = this::stop;
        } else {
            stop();
        }
    }

    private void attempt(String method, Supplier<Future<Void>> call, Consumer<AsyncResult<Void>> next) {
        HandlerCalls.Call begun = ports.calls().begin(toString(), method);
        begun.run(() -> UserCode.<Void>call("the handler", call))
                .onComplete(outcome -> ports.context().accept(() -> {
                    begun.end();
                    next.accept(outcome);
                }));
    }

    private void warn(String text, @Nullable Throwable cause) {
        ports.calls().log().warn(text, toString(), cause);
    }

    private boolean isLastAttempt() {
        return (phase == Phase.STARTING && startIsLate)
                || backoff.failures() + 1 >= ports.attempts().orElse(Integer.MAX_VALUE);
    }

    private void retry(Runnable step, Outcome otherwise) {
        if (isLastAttempt()) {
            end(otherwise);
        } else {
            ports.timers().after(backoff.next(), step);
        }
    }

    private void end(Outcome outcome) {
        phase = Phase.ENDED;
        startTimer.cancel();
        ended.complete(outcome);
    }

    @Override
    public String toString() {
        return ports.kind() + " " + lease.lock();
    }
}
