package dev.carabiner.internal.lock.holder.recipes;

import dev.carabiner.Lease;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.ShardHandler;
import dev.carabiner.internal.base.timing.Backoff;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs one shard on one member: while the ring assigns the shard to this member, it acquires the
 * lease and runs the work. It takes one step at a time, and looks at changes when the step has
 * ended. Only the loss of the lease stops the work at once.
 */
public final class ShardLoop {
    private static final System.Logger LOG = System.getLogger(ShardLoop.class.getName());
    private static final Duration FIRST_DELAY = Duration.ofMillis(100);

    private final String name;
    private final int shard;
    private final LockOptions options;
    private final ShardHandler handler;
    private final Ports ports;
    private final Promise<Void> ended = Promise.promise();

    // Owned by the context of the handler, except that any thread may read the phase.
    private volatile Phase phase = Phase.RESTING;
    private @Nullable Lease lease;
    private boolean lost;
    private boolean starting;
    private boolean pausing;
    private boolean ending;
    private final Backoff backoff = new Backoff(FIRST_DELAY, Duration.ofSeconds(10));

    /**
     * What a shard depends on.
     *
     * @param owned whether the ring assigns the shard to this member
     * @param timers run tasks on the context of the shard, from whichever thread they are set
     */
    public record Ports(BiFunction<String, LockOptions, Future<Lease>> acquire, BooleanSupplier owned, Timers timers) {}

    private enum Phase {
        /** There is no lease, and nothing runs. */
        RESTING,
        ACQUIRING,
        /** The lease is held, and the handler is starting or about to try again. */
        STARTING,
        RUNNING,
        STOPPING,
        RELEASING
    }

    /** @param name the name of the shard's lock */
    public ShardLoop(String name, int shard, LockOptions options, ShardHandler handler, Ports ports) {
        this.name = name;
        this.shard = shard;
        this.options = options;
        this.handler = handler;
        this.ports = ports;
    }

    boolean isRunning() {
        return phase == Phase.RUNNING;
    }

    /** Checks whether the shard should run here, and takes the next step. */
    void look() {
        if (phase == Phase.RUNNING && !isWanted()) {
            stop();
        } else if (phase == Phase.RESTING && ending) {
            ended.tryComplete();
        } else if (phase == Phase.RESTING && !pausing && isWanted()) {
            acquire();
        }
    }

    /** Ends the loop. Completes when nothing runs here and no lease is held. */
    Future<Void> end() {
        ending = true;
        look();
        return ended.future();
    }

    private boolean isWanted() {
        return !ending && ports.owned().getAsBoolean();
    }

    private void acquire() {
        phase = Phase.ACQUIRING;
        ports.acquire()
                .apply(name, options)
                .onSuccess(granted -> soon(() -> granted(granted)))
                .onFailure(refused -> soon(() -> refused(refused)));
    }

    private void refused(Throwable reason) {
        phase = Phase.RESTING;
        if (reason instanceof LockException answer && answer.code().equals("timeout")) {
            look(); // The previous owner is still stopping the shard.
            return;
        }
        LOG.log(System.Logger.Level.INFO, "shard {0}: no lease yet: {1}", name, reason.getMessage());
        pausing = true;
        later(backoff.next(), () -> {
            pausing = false;
            look();
        });
        look();
    }

    private void granted(Lease granted) {
        lease = granted;
        lost = false;
        granted.lost().onComplete(loss -> soon(() -> leaseLost(granted)));
        phase = Phase.STARTING;
        startOrRelease();
    }

    private void startOrRelease() {
        if (lost || !isWanted()) {
            release();
            return;
        }
        Lease held = held();
        starting = true;
        attempt(() -> handler.started(shard, held.token()))
                .onComplete(outcome -> soon(() -> {
                    starting = false;
                    if (phase == Phase.STOPPING) {
                        return; // The lease was lost, and stopOnceStarted() waits for this.
                    }
                    if (outcome.succeeded()) {
                        backoff.reset();
                        phase = Phase.RUNNING;
                        look();
                        return;
                    }
                    LOG.log(System.Logger.Level.WARNING, "shard " + name + " did not start", outcome.cause());
                    later(backoff.next(), () -> {
                        if (lease == held && phase == Phase.STARTING) {
                            startOrRelease();
                        }
                    });
                }));
    }

    private void leaseLost(Lease which) {
        if (lease != which) {
            return;
        }
        lost = true;
        if (phase == Phase.RUNNING || (phase == Phase.STARTING && starting)) {
            LOG.log(System.Logger.Level.WARNING, "shard {0}: the lease is lost; stopping at once", name);
            stop();
        } else if (phase == Phase.STARTING) {
            release();
        }
    }

    private void stop() {
        phase = Phase.STOPPING;
        boolean overtaking = starting;
        attempt(() -> handler.stopped(shard))
                .onComplete(outcome -> soon(() -> {
                    if (outcome.failed()) {
                        // Keep the lease meanwhile: while the work may continue here, no other
                        // member may start it.
                        LOG.log(System.Logger.Level.WARNING, "shard " + name + " did not stop", outcome.cause());
                        later(backoff.next(), this::stop);
                    } else if (overtaking) {
                        stopOnceStarted();
                    } else {
                        backoff.reset();
                        release();
                    }
                }));
    }

    /**
     * Stops the work once more after a start that was still under way during the first stop: it may
     * have begun the work again.
     */
    private void stopOnceStarted() {
        if (starting) {
            later(FIRST_DELAY, this::stopOnceStarted);
        } else {
            stop();
        }
    }

    private void release() {
        Lease held = held();
        lease = null;
        if (lost) {
            rest();
            return;
        }
        phase = Phase.RELEASING;
        held.release()
                .onComplete(outcome -> soon(() -> {
                    if (outcome.failed()) {
                        LOG.log(System.Logger.Level.DEBUG, "shard {0}: {1}; it ends by itself", name, outcome.cause());
                    }
                    rest();
                }));
    }

    private void rest() {
        phase = Phase.RESTING;
        look();
    }

    /** Continues on the context of the shard. From any thread, for answers come on any. */
    private void soon(Runnable task) {
        later(Duration.ZERO, task);
    }

    private void later(Duration delay, Runnable task) {
        Timers.Timer unused = ports.timers().after(delay, task);
    }

    private Lease held() {
        Lease held = lease;
        if (held == null) {
            throw new IllegalStateException("shard " + name + " has no lease in phase " + phase);
        }
        return held;
    }

    private static Future<Void> attempt(Supplier<Future<Void>> call) {
        try {
            return call.get();
        } catch (RuntimeException thrown) {
            return Future.failedFuture(thrown);
        }
    }
}
