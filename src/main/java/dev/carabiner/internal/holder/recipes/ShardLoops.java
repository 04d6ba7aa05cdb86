package dev.carabiner.internal.holder.recipes;

import dev.carabiner.ShardWork;
import dev.carabiner.internal.base.trouble.HandlerCalls;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.vertx.ContextTimers;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Closeable;
import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs the loops of all work shards with one name on one member, on their handler's context. */
public final class ShardLoops implements ShardWork, Closeable {
    private final Context context;
    private final HandlerCalls calls;
    private final List<ShardLoop> loops;
    private final AtomicBoolean closing = new AtomicBoolean();
    private final Promise<Void> closed = Promise.promise();

    /** Creates the loop of a shard, with what all loops share. */
    public interface Factory {
        ShardLoop create(int shard, HandlerCalls calls, Timers timers);
    }

    public ShardLoops(Context context, PartitionGroups holder, int count, Factory loop) {
        this.context = context;
        Timers timers = new ContextTimers(context);
        this.calls = new HandlerCalls(timers, System::nanoTime, holder);
        this.loops = IntStream.range(0, count)
                .mapToObj(shard -> loop.create(shard, calls, timers))
                .toList();
        Contexts.onUndeploy(context, this);
    }

    public void onClosed(Runnable listener) {
        closed.future().onComplete(end -> listener.run());
    }

    /** Starts and stops shards as the ring now requires. May be called from any thread. */
    public void reconcile() {
        Contexts.run(context, () -> loops.forEach(ShardLoop::reconcile), () -> {});
    }

    @Override
    public Set<Integer> running() {
        return IntStream.range(0, loops.size())
                .filter(shard -> loops.get(shard).isRunning())
                .boxed()
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public Future<Void> close() {
        Promise<Void> response = Promise.promise();
        Contexts.run(context, calls.watchClose(response::tryComplete), () -> {});
        closeAll().onComplete(over -> response.tryComplete());
        return response.future();
    }

    private Future<Void> closeAll() {
        if (closing.compareAndSet(false, true)) {
            Contexts.forget(context, this);
            Contexts.run(
                    context,
                    () -> {
                        List<Future<Void>> ends = new ArrayList<>();
                        loops.forEach(loop -> ends.add(loop.end()));
                        Future.join(ends).<Void>mapEmpty().onComplete(closed);
                    },
                    closed::complete);
        }
        return closed.future();
    }

    @Override
    public void close(Completable<Void> completion) {
        closeAll().onComplete(completion);
    }
}
