package dev.carabiner.client;

import dev.carabiner.Registration;
import io.vertx.core.Context;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;

/** The listeners of a link. They may be added from any thread, and the link notifies them from its context. */
final class LinkListeners {
    private static final System.Logger LOG = System.getLogger(LinkListeners.class.getName());

    private final Context link;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> reconnectListeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> disconnectListeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> clusterListeners = new CopyOnWriteArrayList<>();

    LinkListeners(Context link) {
        this.link = link;
    }

    /** Registers a listener that runs on the context of the link. */
    void onEvent(BiConsumer<String, JsonObject> handler) {
        listeners.add(new Listener(link, handler));
    }

    /** Registers a listener that runs on the context of the caller. */
    Registration listen(BiConsumer<String, JsonObject> handler) {
        Listener listener = new Listener(link.owner().getOrCreateContext(), handler);
        listeners.add(listener);
        return listener;
    }

    /** Registers a listener that runs when calls go over another socket than before. */
    void onReconnect(Runnable listener) {
        reconnectListeners.add(listener);
    }

    void onDisconnect(Runnable listener) {
        disconnectListeners.add(listener);
    }

    /** Registers a listener that runs when the client follows another cluster. */
    void onClusterChange(Runnable listener) {
        clusterListeners.add(listener);
    }

    void dispatch(String event, JsonObject data) {
        listeners.forEach(listener -> listener.dispatch(event, data));
    }

    void reconnected() {
        reconnectListeners.forEach(Runnable::run);
    }

    void disconnected() {
        disconnectListeners.forEach(Runnable::run);
    }

    void clusterChanged() {
        clusterListeners.forEach(Runnable::run);
    }

    private final class Listener implements Registration {
        private final Context caller;
        private final BiConsumer<String, JsonObject> handler;

        Listener(Context caller, BiConsumer<String, JsonObject> handler) {
            this.caller = caller;
            this.handler = handler;
        }

        void dispatch(String event, JsonObject data) {
            try {
                caller.runOnContext(there -> {
                    if (listeners.contains(this)) {
                        handler.accept(event, data);
                    }
                });
            } catch (RejectedExecutionException ended) {
                // The context of a verticle with its own threads ends with the verticle.
                LOG.log(System.Logger.Level.DEBUG, "the listener of an event has ended", ended);
            }
        }

        @Override
        public void cancel() {
            listeners.remove(this);
        }
    }
}
