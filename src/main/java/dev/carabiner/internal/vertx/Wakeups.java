package dev.carabiner.internal.vertx;

import io.netty.util.concurrent.SingleThreadEventExecutor;
import io.vertx.core.Context;
import io.vertx.core.internal.ContextInternal;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;

/**
 * Wakes other event loops once for all the responses that this one has for them. A loop that is woken
 * for each response handles that one and sleeps again, and waking it costs more than the response.
 */
final class Wakeups {
    // Owned by the context whose data holds this object.
    private final Set<SingleThreadEventExecutor> loops = new LinkedHashSet<>();

    private Wakeups() {}

    /**
     * As {@link Context#runOnContext}, and in the same order with other tasks. But if one event loop
     * calls this for another, that one may sleep until the tasks that wait here have run.
     *
     * @throws RejectedExecutionException if the context has ended
     */
    static void runOn(Context context, Runnable task) {
        ContextInternal there = (ContextInternal) context;
        ContextInternal here = ContextInternal.current();
        if (here != null
                && here.isEventLoopContext()
                && here.nettyEventLoop().inEventLoop()
                && !here.nettyEventLoop().isShuttingDown()
                && there.isEventLoopContext()
                && there.nettyEventLoop() instanceof SingleThreadEventExecutor loop
                && !loop.inEventLoop()) {
            loop.lazyExecute(() -> there.dispatch(task));
            ((Wakeups) here.contextData().computeIfAbsent(Wakeups.class, key -> new Wakeups())).add(here, loop);
        } else {
            context.runOnContext(now -> task.run());
        }
    }

    private void add(Context here, SingleThreadEventExecutor loop) {
        if (loops.isEmpty()) {
            here.runOnContext(later -> wake());
        }
        loops.add(loop);
    }

    private void wake() {
        for (SingleThreadEventExecutor loop : loops) {
            try {
                loop.execute(() -> {});
            } catch (RejectedExecutionException ended) {
                // A loop runs all its tasks before it ends.
            }
        }
        loops.clear();
    }
}
