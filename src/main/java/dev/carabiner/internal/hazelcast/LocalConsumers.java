package dev.carabiner.internal.hazelcast;

import io.vertx.core.spi.cluster.RegistrationInfo;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Tracks whether one address of the event bus has consumers on this member. Used from any thread.
 */
final class LocalConsumers {
    private final String address;
    private final Set<RegistrationInfo> present = ConcurrentHashMap.newKeySet();
    private volatile Runnable listener = () -> {};

    LocalConsumers(String address) {
        this.address = address;
    }

    void added(String to, RegistrationInfo consumer) {
        if (to.equals(address) && present.add(consumer)) {
            listener.run();
        }
    }

    void removed(String from, RegistrationInfo consumer) {
        if (from.equals(address) && present.remove(consumer)) {
            listener.run();
        }
    }

    /**
     * Reports now and after each change whether there are consumers. The state is read on
     * {@code context}, because changes may overtake each other.
     */
    void onChange(Executor context, Consumer<Boolean> subscriber) {
        Runnable report = () -> context.execute(() -> subscriber.accept(!present.isEmpty()));
        listener = report;
        report.run();
    }
}
