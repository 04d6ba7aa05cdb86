package dev.carabiner.internal.vertx;

import io.netty.util.concurrent.SingleThreadEventExecutor;
import io.vertx.core.Closeable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.spi.cluster.ClusterManager;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What this project needs of contexts beyond the public interface of Vert.x. Only this package
 * knows the internal one, so that a new version of Vert.x concerns few classes.
 */
public final class Contexts {
    private Contexts() {}

    private static ContextInternal of(Context context) {
        return (ContextInternal) context;
    }

    /** Returns a new event-loop context that belongs to no verticle. */
    public static Context create(Vertx vertx) {
        return ((VertxInternal) vertx).createEventLoopContext();
    }

    /**
     * Returns a new event-loop context that closes with nothing else. Timers and sockets of other
     * contexts end as soon as Vert.x begins to close.
     */
    public static Context createLasting(Vertx vertx) {
        return ((VertxInternal) vertx)
                .contextBuilder()
                .withThreadingModel(ThreadingModel.EVENT_LOOP)
                .withCloseFuture(new CloseFuture())
                .build();
    }

    /** The same, on the event loop that reads the clustered event bus. Vert.x keeps that private. */
    public static Context createBesideEventBus(Vertx vertx) {
        try {
            Field reader = vertx.eventBus().getClass().getDeclaredField("context");
            reader.setAccessible(true);
            return ((VertxInternal) vertx)
                    .contextBuilder()
                    .withThreadingModel(ThreadingModel.EVENT_LOOP)
                    .withEventLoop(((ContextInternal) reader.get(vertx.eventBus())).nettyEventLoop())
                    .withCloseFuture(new CloseFuture())
                    .build();
        } catch (ReflectiveOperationException | InaccessibleObjectException notClusteredOrHidden) {
            return createLasting(vertx);
        }
    }

    /**
     * The same, on a thread that no verticle shares, so that a busy application delays nothing here.
     * That is the loop on which Vert.x accepts connections: it is nearly idle, is watched for blocking,
     * and lives as long as the others. Blocking tasks use the internal pool of Vert.x, because all
     * workers of the application may be waiting for locks.
     */
    public static Context createApart(Vertx vertx) {
        VertxInternal internal = (VertxInternal) vertx;
        return internal.contextBuilder()
                .withThreadingModel(ThreadingModel.EVENT_LOOP)
                .withEventLoop(internal.acceptorEventLoopGroup().next())
                .withWorkerPool(internal.internalWorkerPool())
                .withCloseFuture(new CloseFuture())
                .build();
    }

    /** Returns the context of the caller; null if it has none of this Vert.x. */
    public static @Nullable Context current(Vertx vertx) {
        return ((VertxInternal) vertx).getContext();
    }

    /**
     * Returns the context that a verticle or a thread has. Vert.x wraps it in another one for
     * each request.
     */
    public static Context root(Context context) {
        return of(context).unwrap();
    }

    /** Returns a context for one request: the same threads, and data of its own. */
    public static Context duplicate(Context context) {
        return of(context).duplicate();
    }

    /** Returns a promise that completes on this context; on any thread if that {@linkplain #hasEnded has ended}. */
    public static <T> Promise<T> promise(Context context) {
        return hasEnded(context) ? Promise.promise() : of(context).promise();
    }

    /** Whether Vert.x has closed the event loop of this context. Its futures then throw at each listener. */
    public static boolean hasEnded(Context context) {
        return of(context).nettyEventLoop().isShuttingDown();
    }

    /** Runs a task on the context, or else {@code ended} at once, if the context takes no more tasks. */
    public static void run(Context context, Runnable task, Runnable ended) {
        try {
            context.runOnContext(now -> task.run());
        } catch (RejectedExecutionException closed) {
            ended.run();
        }
    }

    /** Returns a promise that completes on the context of the caller. */
    public static <T> Promise<T> promise(Vertx vertx) {
        return ((VertxInternal) vertx).promise();
    }

    /** Returns a failure for the context of the caller. */
    public static <T> Future<T> failure(Vertx vertx, Throwable cause) {
        return ((VertxInternal) vertx).failedFuture(cause);
    }

    /**
     * Whether the caller runs on this context, or on a duplicate of it. Vert.x makes those for
     * periodic timers too, and a socket keeps the one on which it was opened.
     */
    @SuppressWarnings("ReferenceEquality")
    public static boolean isCurrent(Context context) {
        Context current = Vertx.currentContext();
        return current != null && root(current) == context;
    }

    /** Whether the caller is on a thread of this context. */
    public static boolean isHere(Context context) {
        return of(context).inThread();
    }

    /** Calls the handler on the context: at once if the caller is on its thread, else later. */
    public static <T> void emit(Context context, T event, Handler<T> handler) {
        of(context).emit(event, handler);
    }

    /**
     * Runs a task on an event-loop context after the tasks that wait there, and after those that
     * they add. The caller must be on its thread.
     *
     * @param rounds how often the task lets others go first, so that a busy loop runs it too
     * @param isLate ends these rounds early
     */
    public static void afterPendingTasks(Context context, int rounds, BooleanSupplier isLate, Runnable task) {
        context.runOnContext(now -> {
            if (rounds > 0
                    && of(context).nettyEventLoop() instanceof SingleThreadEventExecutor loop
                    && loop.pendingTasks() > 0
                    && !isLate.getAsBoolean()) {
                afterPendingTasks(context, rounds - 1, isLate, task);
            } else {
                task.run();
            }
        });
    }

    /** Calls the handler at once, as the work of this context. The caller must be on its thread. */
    public static <T> void dispatch(Context context, T event, Handler<T> handler) {
        of(context).dispatch(event, handler);
    }

    /** The same, for work that has a result and does not throw. */
    public static <T> T call(Context context, Supplier<T> work) {
        ContextInternal before = of(context).beginDispatch();
        try {
            return work.get();
        } finally {
            of(context).endDispatch(before);
        }
    }

    /** Gives an exception to the handler that the application has set for those. */
    public static void report(Context context, Throwable failure) {
        of(context).reportException(failure);
    }

    /** Returns the data of this context, by keys of any kind. */
    public static ConcurrentMap<Object, Object> data(Context context) {
        return of(context).contextData();
    }

    /** Returns the event loop of this context, for use as a key. */
    public static Object eventLoop(Context context) {
        return of(context).nettyEventLoop();
    }

    /**
     * Sets a periodic timer, which runs on this context, and ends with it. Returns the id of
     * the timer.
     */
    public static long setPeriodic(Context context, long millis, Handler<Long> handler) {
        return of(context).setPeriodic(millis, handler);
    }

    /** Whether the context belongs to a verticle. */
    public static boolean isOfVerticle(Context context) {
        return of(context).isDeployment();
    }

    /**
     * Closes {@code hook} with the verticle of this context; does nothing if it belongs to none.
     */
    public static void onUndeploy(Context context, Closeable hook) {
        if (isOfVerticle(context)) {
            onClose(context, hook);
        }
    }

    /**
     * Closes {@code hook} with the verticle of this context, or with Vert.x if it belongs to none.
     */
    public static void onClose(Context context, Closeable hook) {
        var _ = tryOnClose(context, hook);
    }

    /** The same. Returns false if the context has closed already, and then closes nothing. */
    public static boolean tryOnClose(Context context, Closeable hook) {
        return of(context).closeFuture().add(hook);
    }

    /** Removes a hook that {@link #onClose}, {@link #tryOnClose} or {@link #onUndeploy} added. */
    public static void forget(Context context, Closeable hook) {
        var _ = of(context).closeFuture().remove(hook);
    }

    /** Closes {@code hook} with Vert.x. */
    public static void onClose(Vertx vertx, Closeable hook) {
        ((VertxInternal) vertx).addCloseHook(hook);
    }

    /** The same. Returns false if Vert.x is closing already, and then closes nothing. */
    public static boolean tryOnClose(Vertx vertx, Closeable hook) {
        return ((VertxInternal) vertx).closeFuture().add(hook);
    }

    /** Removes a hook that was added to close with Vert.x. */
    public static void forget(Vertx vertx, Closeable hook) {
        var _ = ((VertxInternal) vertx).closeFuture().remove(hook);
    }

    /** Whether the verticle of this context has stopped, or its Vert.x closes if it belongs to none. */
    public static boolean isClosed(Context context) {
        return of(context).closeFuture().isClosed();
    }

    /** Whether Vert.x closes, or has closed. */
    public static boolean isClosing(Vertx vertx) {
        return ((VertxInternal) vertx).closeFuture().isClosed();
    }

    /** Returns what clusters this Vert.x; null if it is not clustered. */
    public static @Nullable ClusterManager clusterManager(Vertx vertx) {
        return ((VertxInternal) vertx).clusterManager();
    }
}
