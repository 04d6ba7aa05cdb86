package dev.carabiner.internal.holder.blocking;

import dev.carabiner.Participant;
import dev.carabiner.Partitions;
import dev.carabiner.Registration;
import dev.carabiner.internal.base.trouble.HandlerCalls;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Set;

/** Partitions for which any thread that may block can wait, that of a worker verticle too. */
record AwaitedPartitions(BlockedThreads threads, Partitions joined) implements Partitions {
    @Override
    public void awaitReady() throws InterruptedException {
        BlockedThreads.requireMayBlock("Partitions.ready");
        BlockedThreads.await(threads.begin(joined::ready));
    }

    @Override
    public void closeAndWait() throws InterruptedException {
        BlockedThreads.requireMayBlock("Partitions.close");
        Promise<Void> closed = Promise.promise();
        // The caller may be the handler, for which the close must not wait.
        Runnable close = HandlerCalls.continuing(() -> joined.close().onComplete(closed));
        // A failure means that the locks have closed, and the partitions with them.
        boolean _ = BlockedThreads.await(threads.begin(() -> {
                    close.run();
                    return closed.future().map(true);
                })
                .exceptionally(ended -> false));
    }

    @Override
    public Future<Void> ready() {
        return joined.ready();
    }

    @Override
    public Set<Integer> running() {
        return joined.running();
    }

    @Override
    public List<Participant> participants() {
        return joined.participants();
    }

    @Override
    public Registration onChange(Handler<List<Participant>> handler) {
        return joined.onChange(handler);
    }

    @Override
    public Future<Void> close() {
        return joined.close();
    }
}
