package dev.carabiner.internal.holder.blocking;

import dev.carabiner.BlockingPartitionHandler;
import dev.carabiner.Lease;
import dev.carabiner.internal.base.trouble.HandlerCalls;
import dev.carabiner.internal.holder.lease.HolderLease;
import dev.carabiner.internal.holder.lease.ServiceErrors;
import dev.carabiner.internal.holder.scope.ThreadedHandler;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Objects;
import java.util.concurrent.Executor;

/**
 * Runs a partition handler that may block. Each partition is queued at most once. Starts and stops
 * have separate pools, so that a stop never waits behind a start.
 */
final class ThreadedPartitions implements ThreadedHandler {
    private final BlockingHolding.Shared shared;
    private final BlockingPartitionHandler handler;
    private final Executor starts = CallbackPools.named("carabiner-partition-start");
    private final Executor stops = CallbackPools.named("carabiner-partition-stop");

    private interface Call {
        void run() throws Exception;
    }

    ThreadedPartitions(BlockingHolding.Shared shared, BlockingPartitionHandler handler) {
        this.shared = shared;
        this.handler = Objects.requireNonNull(handler, "handler: null (expected: a BlockingPartitionHandler)");
    }

    @Override
    public Future<Void> start(int partition, Lease lease) {
        return runOn(starts, () -> {
            if (!lease.isHeld()) {
                throw ServiceErrors.lost(lease + " is not held any more");
            }
            handler.start(partition, new BlockingHolding.One(shared, (HolderLease) lease));
        });
    }

    @Override
    public Future<Void> stop(int partition) {
        return runOn(stops, () -> handler.stop(partition));
    }

    private static Future<Void> runOn(Executor threads, Call call) {
        Promise<Void> done = Promise.promise();
        threads.execute(HandlerCalls.continuing(() -> {
            try {
                call.run();
                done.complete();
            } catch (Throwable thrown) {
                done.tryFail(thrown);
            }
        }));
        return done.future();
    }
}
