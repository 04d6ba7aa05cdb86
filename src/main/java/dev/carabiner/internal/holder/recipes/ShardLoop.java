package dev.carabiner.internal.holder.recipes;

import dev.carabiner.Lease;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.PartitionHandler;
import dev.carabiner.ShardHandler;
import dev.carabiner.internal.base.timing.Backoff;
import dev.carabiner.internal.base.trouble.HandlerCalls;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;

/**
 * Runs one work shard on one member. While the ring assigns the shard to this member, the loop
 * acquires the lease and runs the work.
 */
public final class ShardLoop {
    private static final System.Logger LOG = System.getLogger(ShardLoop.class.getName());

    private final String name;
    private final int shard;
    private final LockOptions options;
    private final ShardHandler handler;
    private final Ports ports;
    private final Promise<Void> ended = Promise.promise();

    // Owned by the context of the handler, except that any thread may read the run.
    private volatile Optional<LeasedRun> run = Optional.empty();
    /** True from the request for the lease until its release has completed. */
    private boolean busy;

    private boolean pausing;
    private boolean ending;
    private final Backoff backoff = LeasedRun.backoff();

    /**
     * The dependencies of a shard's loop.
     *
     * @param owned whether the ring assigns the shard to this member
     * @param calls shared by all shards of the name
     * @param timers run tasks on the context of the shard, from whichever thread they are set
     */
    public record Ports(
            BiFunction<String, LockOptions, Future<Lease>> acquire,
            BooleanSupplier owned,
            HandlerCalls calls,
            Timers timers) {}

    /** @param name the name of the shard's lock */
    public ShardLoop(String name, int shard, LockOptions options, ShardHandler handler, Ports ports) {
        this.name = name;
        this.shard = shard;
        this.options = options;
        this.handler = handler;
        this.ports = ports;
    }

    boolean isRunning() {
        return run.filter(LeasedRun::isRunning).isPresent();
    }

    /** Checks whether the shard should run here, and takes the next step. */
    void reconcile() {
        if (busy) {
            run.ifPresent(LeasedRun::stopIfUnwanted);
        } else if (ending) {
            ended.tryComplete();
        } else if (!pausing && isWanted()) {
            acquire();
        }
    }

    /** Ends the loop. Completes when nothing runs here and no lease is held. */
    Future<Void> end() {
        ending = true;
        reconcile();
        return ended.future();
    }

    private boolean isWanted() {
        return !ending && ports.owned().getAsBoolean();
    }

    private void acquire() {
        busy = true;
        ports.acquire()
                .apply(name, options)
                .onSuccess(granted -> runOnContext(() -> onGranted(granted)))
                .onFailure(refused -> runOnContext(() -> onRefused(refused)));
    }

    private void onRefused(Throwable reason) {
        busy = false;
        if (reason instanceof LockException failure && failure.code().equals("timeout")) {
            reconcile(); // The previous owner is still stopping the shard.
            return;
        }
        LOG.log(System.Logger.Level.INFO, "shard {0}: no lease yet: {1}", name, reason.getMessage());
        pausing = true;
        runAfter(backoff.next(), () -> {
            pausing = false;
            reconcile();
        });
        reconcile();
    }

    private void onGranted(Lease granted) {
        backoff.reset();
        LeasedRun.Ports work = new LeasedRun.Ports(
                "shard", new Work(), OptionalInt.empty(), ports.calls(), this::runOnContext, ports.timers());
        LeasedRun begun = new LeasedRun(work, shard, granted, this::isWanted);
        run = Optional.of(begun);
        begun.begin(granted.lost()).onComplete(ended -> {
            if (begun.isLost()) {
                becomeIdle();
            } else {
                release(granted);
            }
        });
    }

    private void release(Lease held) {
        held.release()
                .onComplete(outcome -> runOnContext(() -> {
                    if (outcome.failed()) {
                        LOG.log(System.Logger.Level.DEBUG, "shard {0}: {1}; it ends by itself", name, outcome.cause());
                    }
                    becomeIdle();
                }));
    }

    private void becomeIdle() {
        busy = false;
        reconcile();
    }

    /** Runs a task on the shard's context. Thread-safe, because responses arrive on any thread. */
    private void runOnContext(Runnable task) {
        runAfter(Duration.ZERO, task);
    }

    private void runAfter(Duration delay, Runnable task) {
        ports.timers().after(delay, task);
    }

    private final class Work implements PartitionHandler {
        @Override
        public Future<Void> start(int number, Lease lease) {
            return handler.started(number, lease.token());
        }

        @Override
        public Future<Void> stop(int number) {
            return handler.stopped(number);
        }
    }
}
