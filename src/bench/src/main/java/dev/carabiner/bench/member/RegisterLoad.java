package dev.carabiner.bench.member;

import dev.carabiner.bench.driver.ClosedLoop;
import dev.carabiner.bench.driver.Driver;
import dev.carabiner.bench.driver.Order;
import dev.carabiner.cluster.CarabinerClusterManager;
import dev.carabiner.internal.consensus.host.VertxRegisters;
import dev.carabiner.internal.hazelcast.ClusterMember;
import dev.carabiner.internal.ports.Register;
import dev.carabiner.internal.settings.ParsedOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * Callers that write registers on one member. They do so in the place of its lock service: in the
 * same way, on the same event loop, and with its registers. That service never starts here.
 */
record RegisterLoad(ClusterMember member, VertxRegisters registers) implements Driver {
    /** How many callers there can be, for each has a register of its own. */
    private static final int MOST_CALLERS = 64;

    private static final int VALUE_BYTES = 200;
    /** An election, or a machine that is too busy for some seconds, must not end the bench. */
    private static final int ATTEMPTS = 5;

    /** Completes once the registers respond. */
    static Future<RegisterLoad> start(ParsedOptions options) {
        CarabinerClusterManager manager =
                new CarabinerClusterManager(options.with("locks.shards", Integer.toString(MOST_CALLERS)));
        ClusterMember member = ClusterMember.of(manager);
        EventBusOptions loopback =
                manager.secured(new EventBusOptions().setHost(options.cluster().host()));
        return Vertx.builder()
                .with(new VertxOptions().setEventBusOptions(loopback))
                .withClusterManager(manager)
                .buildClustered()
                .compose(vertx -> member.registersReady().compose(ready -> member.openRegisters()))
                .map(registers -> new RegisterLoad(member, registers));
    }

    @Override
    public Future<JsonObject> perform(JsonObject order) {
        return Order.of(order) == Order.DESCRIBE
                ? Future.succeededFuture(
                        JsonObject.of("leads", member.registers().mayRemoveOthers()))
                : ClosedLoop.run(member.mesh().context(), order, caller -> new Writer(registers.shard(caller))::write);
    }

    /** One caller, on the event loop of the lock service. */
    private static final class Writer {
        private final Register register;
        private @Nullable Buffer value;

        Writer(Register register) {
            this.register = register;
        }

        Future<Void> write() {
            return write(ATTEMPTS);
        }

        private Future<Void> write(int attempts) {
            Buffer next = Buffer.buffer(VALUE_BYTES)
                    .appendLong(System.nanoTime())
                    .appendBytes(new byte[VALUE_BYTES - Long.BYTES]);
            return register.compareAndSet(value, next).transform(done -> {
                if (done.succeeded() && done.result()) {
                    value = next;
                    return Future.succeededFuture();
                }
                // A caller of an earlier round has written the register, or there is a new leader.
                return register.read().transform(found -> {
                    if (found.failed()) {
                        return attempts > 1 ? write(attempts - 1) : Future.failedFuture(found.cause());
                    }
                    value = found.result();
                    return write(attempts);
                });
            });
        }
    }
}
