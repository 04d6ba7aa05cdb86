package dev.carabiner.internal.hazelcast;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.internal.serialization.SerializationService;
import com.hazelcast.spi.impl.SerializationServiceSupport;
import dev.carabiner.internal.vertx.Contexts;
import dev.carabiner.internal.vertx.Deployables;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.ClusterSerializable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A shared map that stores only what this member can read back. Hazelcast filters classes when it
 * reads, so one entry of a refused class would make {@code keys}, {@code values} and
 * {@code entries} fail for everyone. The check writes and reads the object once, because only that
 * shows the classes of all its parts.
 */
final class CheckedMap<K, V> implements AsyncMap<K, V> {
    /** What Hazelcast writes without Java serialization, and has no parts. */
    private static final Set<Class<?>> PLAIN =
            Set.of(String.class, Integer.class, Long.class, Double.class, Boolean.class, byte[].class);

    private final Vertx vertx;
    private final AsyncMap<K, V> map;
    private final SerializationService serialization;

    private CheckedMap(Vertx vertx, AsyncMap<K, V> map, SerializationService serialization) {
        this.vertx = vertx;
        this.map = map;
        this.serialization = serialization;
    }

    /**
     * Returns the map with the check; as it is if the application has configured serialization.
     * Call this on the context that requests the map: its verticle counts as a class of the application.
     */
    static <K, V> AsyncMap<K, V> of(Vertx vertx, HazelcastInstance hazelcast, AsyncMap<K, V> map) {
        Optional<ReadableClasses> readable = ReadableClasses.of(hazelcast.getConfig());
        if (readable.isEmpty()) {
            return map;
        }
        OwnClasses own = readable.get().own();
        Deployables.ofCaller(vertx).forEach(own::consider);
        own.guess();
        return new CheckedMap<>(vertx, map, ((SerializationServiceSupport) hazelcast).getSerializationService());
    }

    @Override
    public Future<Void> put(K key, V value) {
        return write(key, value, () -> map.put(key, value));
    }

    @Override
    public Future<Void> put(K key, V value, long ttl) {
        return write(key, value, () -> map.put(key, value, ttl));
    }

    @Override
    public Future<V> putIfAbsent(K key, V value) {
        return write(key, value, () -> map.putIfAbsent(key, value));
    }

    @Override
    public Future<V> putIfAbsent(K key, V value, long ttl) {
        return write(key, value, () -> map.putIfAbsent(key, value, ttl));
    }

    @Override
    public Future<V> replace(K key, V value) {
        return write(key, value, () -> map.replace(key, value));
    }

    @Override
    public Future<V> replace(K key, V value, long ttl) {
        return write(key, value, () -> map.replace(key, value, ttl));
    }

    @Override
    public Future<Boolean> replaceIfPresent(K key, V oldValue, V newValue) {
        return write(key, newValue, () -> map.replaceIfPresent(key, oldValue, newValue));
    }

    @Override
    public Future<Boolean> replaceIfPresent(K key, V oldValue, V newValue, long ttl) {
        return write(key, newValue, () -> map.replaceIfPresent(key, oldValue, newValue, ttl));
    }

    @Override
    public Future<V> get(K key) {
        return map.get(key);
    }

    @Override
    public Future<V> remove(K key) {
        return map.remove(key);
    }

    @Override
    public Future<Boolean> removeIfPresent(K key, V value) {
        return map.removeIfPresent(key, value);
    }

    @Override
    public Future<Void> clear() {
        return map.clear();
    }

    @Override
    public Future<Integer> size() {
        return map.size();
    }

    @Override
    public Future<Set<K>> keys() {
        return map.keys();
    }

    @Override
    public Future<List<V>> values() {
        return map.values();
    }

    @Override
    public Future<Map<K, V>> entries() {
        return map.entries();
    }

    private <T> Future<T> write(K key, V value, Supplier<Future<T>> write) {
        Optional<RuntimeException> refusal = refusal("key", key).or(() -> refusal("value", value));
        if (refusal.isEmpty()) {
            return write.get();
        }
        Promise<T> refused = Contexts.promise(vertx);
        refused.fail(refusal.get());
        return refused.future();
    }

    private Optional<RuntimeException> refusal(String field, Object object) {
        // Vert.x writes a ClusterSerializable itself, and no filter applies.
        if (object == null || object instanceof ClusterSerializable || PLAIN.contains(object.getClass())) {
            return Optional.empty();
        }
        try {
            serialization.toObject(serialization.toData(object));
            return Optional.empty();
        } catch (HazelcastInstanceNotActiveException closed) {
            return Optional.of(closed);
        } catch (RuntimeException unreadable) {
            return Optional.of(new IllegalArgumentException(field + ": " + reason(object, unreadable), unreadable));
        }
    }

    private static String reason(Object object, Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause instanceof SecurityException
                ? String.valueOf(cause.getMessage())
                : object.getClass().getName() + " (expected: an object that can be serialized and read back): " + cause;
    }
}
