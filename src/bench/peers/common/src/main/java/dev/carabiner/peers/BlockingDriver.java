package dev.carabiner.peers;

import dev.carabiner.bench.driver.Driver;
import dev.carabiner.bench.driver.LockCallers;
import dev.carabiner.bench.driver.Locker;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/** Drives locks that block, and that belong to a thread. Each caller has a thread of its own. */
final class BlockingDriver implements Driver {
    private final Context context = Vertx.vertx().getOrCreateContext();
    private final Map<Integer, Executor> threads = new HashMap<>();
    private final Mutexes mutexes;

    interface Mutexes {
        /** Waits for a lock, and returns what releases it. */
        AutoCloseable acquire(String name) throws Exception;
    }

    BlockingDriver(Mutexes mutexes) {
        this.mutexes = mutexes;
    }

    @Override
    public Future<JsonObject> perform(JsonObject order) {
        return LockCallers.run(context, order, this::locker);
    }

    private Locker locker(int caller) {
        Executor thread = threads.computeIfAbsent(caller, first -> Executors.newSingleThreadExecutor());
        return name -> call(thread, () -> mutexes.acquire(name))
                .map(held -> () -> call(thread, () -> {
                    held.close();
                    return name;
                }));
    }

    private <T> Future<T> call(Executor thread, Callable<T> blocking) {
        CompletableFuture<T> outcome = new CompletableFuture<>();
        Future<T> onContext = Future.fromCompletionStage(outcome, context);
        thread.execute(() -> {
            try {
                outcome.complete(blocking.call());
            } catch (Exception failure) {
                outcome.completeExceptionally(failure);
            }
        });
        return onContext;
    }
}
