package dev.carabiner.client;

import dev.carabiner.OperationFailure;
import dev.carabiner.Registration;
import dev.carabiner.client.ClientState.Change;
import dev.carabiner.internal.holder.blocking.CallbackPools;
import dev.carabiner.internal.holder.lease.ServiceErrors;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The state of a client, and its listeners. Written on the context of the link, read from any thread. */
final class ClientStates {
    /** A listener that is further behind misses the oldest changes. */
    private static final int BACKLOG_LIMIT = 64;

    private final List<Consumer<Change>> listeners = new CopyOnWriteArrayList<>();
    private volatile Change last = new Change(ClientState.CONNECTING, Optional.empty());

    /** Returns an executor for one listener that may block. It has a thread only while it has work. */
    static Executor ownThread() {
        return new ThreadPoolExecutor(
                0,
                1,
                1,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(BACKLOG_LIMIT),
                CallbackPools.daemons("carabiner-state"),
                new ThreadPoolExecutor.DiscardOldestPolicy());
    }

    ClientState current() {
        return last.state();
    }

    /** Returns the latest reason for which the client is not connected. */
    String reason() {
        return last.error().map(Throwable::getMessage).orElse("the client is connecting");
    }

    void enter(ClientState state, Optional<OperationFailure> why) {
        ClientState before = current();
        if (before == ClientState.CLOSED) {
            return;
        }
        Change change = new Change(state, why.map(ServiceErrors::forCaller));
        last = change;
        if (state != before) {
            listeners.forEach(listener -> listener.accept(change));
        }
    }

    Registration listen(Consumer<Change> listener, Executor executor) {
        Objects.requireNonNull(listener, "listener: null (expected: a Consumer)");
        Consumer<Change> onExecutor = change -> executor.execute(() -> listener.accept(change));
        listeners.add(onExecutor);
        return () -> listeners.remove(onExecutor);
    }
}
