package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.shareddata.AsyncMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The registers as the async map {@code carabiner.registers}, which any application can open. It
 * supports {@code get}, which neither blocks nor borrows a worker. All other operations fail with
 * an UnsupportedOperationException, for one wrong write could grant a lock twice.
 */
public final class RegisterMap implements AsyncMap<String, Buffer> {
    /** The name of the async map that holds the registers. */
    public static final String NAME = "carabiner.registers";

    private final Vertx vertx;
    private final MemberRegisters registers;
    private final int shards;
    private final Set<String> names;

    /**
     * @param shards the number of lock shards; keys other than these and the ring fail
     */
    public RegisterMap(Vertx vertx, MemberRegisters registers, int shards) {
        this.vertx = vertx;
        this.registers = registers;
        this.shards = shards;
        this.names = Stream.concat(
                        Stream.of(VertxRegisters.RING),
                        IntStream.range(0, shards).mapToObj(shard -> VertxRegisters.SHARD + shard))
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public Future<@Nullable Buffer> get(String key) {
        return names.contains(key) ? registers.register(key).read() : unknown(key);
    }

    private <T> Future<T> unknown(String key) {
        return Contexts.failure(
                vertx,
                new IllegalArgumentException(
                        "register: " + key + " (expected: ring or shard/0 to shard/" + (shards - 1) + ")"));
    }

    @Override
    public Future<Void> put(String key, Buffer value) {
        return unsupported("put");
    }

    @Override
    public Future<Void> put(String key, Buffer value, long ttl) {
        return unsupported("put");
    }

    @Override
    public Future<Buffer> putIfAbsent(String key, Buffer value) {
        return unsupported("putIfAbsent");
    }

    @Override
    public Future<Buffer> putIfAbsent(String key, Buffer value, long ttl) {
        return unsupported("putIfAbsent");
    }

    @Override
    public Future<Buffer> remove(String key) {
        return unsupported("remove");
    }

    @Override
    public Future<Boolean> removeIfPresent(String key, Buffer value) {
        return unsupported("removeIfPresent");
    }

    @Override
    public Future<Buffer> replace(String key, Buffer value) {
        return unsupported("replace");
    }

    @Override
    public Future<Buffer> replace(String key, Buffer value, long ttl) {
        return unsupported("replace");
    }

    @Override
    public Future<Boolean> replaceIfPresent(String key, Buffer expected, Buffer value) {
        return unsupported("replaceIfPresent");
    }

    @Override
    public Future<Boolean> replaceIfPresent(String key, Buffer expected, Buffer value, long ttl) {
        return unsupported("replaceIfPresent");
    }

    @Override
    public Future<Void> clear() {
        return unsupported("clear");
    }

    @Override
    public Future<Integer> size() {
        return unsupported("size");
    }

    @Override
    public Future<Set<String>> keys() {
        return unsupported("keys");
    }

    @Override
    public Future<List<Buffer>> values() {
        return unsupported("values");
    }

    @Override
    public Future<Map<String, Buffer>> entries() {
        return unsupported("entries");
    }

    private <T> Future<T> unsupported(String operation) {
        return Contexts.failure(
                vertx,
                new UnsupportedOperationException(
                        operation + " on carabiner.registers (expected: get; only Carabiner writes the registers)"));
    }
}
