package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.ports.Register;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.shareddata.AsyncMap;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The registers of a cluster, accessed through Vert.x SharedData. */
public final class VertxRegisters {
    static final String RING = "ring";
    static final String SHARD = "shard/";

    private final AsyncMap<String, Buffer> map;
    private final MemberRegisters member;

    private VertxRegisters(AsyncMap<String, Buffer> map, MemberRegisters member) {
        this.map = map;
        this.member = member;
    }

    /**
     * Opens the registers of a Vert.x whose cluster manager is Carabiner's.
     *
     * @param member receives the writes directly, because the map refuses them
     */
    public static Future<VertxRegisters> open(Vertx vertx, MemberRegisters member) {
        return vertx.sharedData()
                .<String, Buffer>getAsyncMap(RegisterMap.NAME)
                .map(map -> new VertxRegisters(map, member));
    }

    /** The register that holds the ring. */
    public Register ring() {
        return new MapRegister(map, RING, member.register(RING));
    }

    /** The register of a shard, 0 to {@code locks.shards - 1}. With any other number, reads fail. */
    public Register shard(int shard) {
        return new MapRegister(map, SHARD + shard, member.register(SHARD + shard));
    }

    private record MapRegister(AsyncMap<String, Buffer> map, String key, Register own) implements Register {
        @Override
        public Optional<Buffer> peek() {
            return own.peek();
        }

        @Override
        public boolean mayBeBegunAnew() {
            return own.mayBeBegunAnew();
        }

        @Override
        public Future<@Nullable Buffer> read() {
            return map.get(key); // A RegisterMap, not Hazelcast: this is a read through the Raft log.
        }

        @Override
        public Future<Boolean> compareAndSet(@Nullable Buffer expected, Buffer next) {
            return own.compareAndSet(expected, next);
        }

        @Override
        public Future<Boolean> compareAndSetAsLeader(@Nullable Buffer expected, Buffer next) {
            return own.compareAndSetAsLeader(expected, next);
        }

        @Override
        public Future<Boolean> extend(Buffer expected, Buffer next) {
            return own.extend(expected, next);
        }
    }
}
