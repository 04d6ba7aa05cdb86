package dev.carabiner.internal.entities;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Entity;
import dev.carabiner.EntityOptions;
import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.Warnings;
import dev.carabiner.internal.holder.HolderLocks;
import dev.carabiner.internal.holder.ManualHolder;
import dev.carabiner.internal.holder.lease.JsonLink;
import dev.carabiner.internal.ports.Ticker;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class EntityHostTest implements Ticker, Step.Runner {
    private final ManualHolder time = new ManualHolder();
    private String hanging = "";

    @Override
    public long nanoTime() {
        return time.nanoTime();
    }

    @Override
    public long wallMillis() {
        return 0;
    }

    @Override
    public <T> Future<T> run(Step step, Supplier<Future<T>> code) {
        return step.kind.label().equals(hanging) ? Promise.<T>promise().future() : code.get();
    }

    @ParameterizedTest
    @ValueSource(strings = {"load", "handle", "close"})
    void step_thatHangs_isNamedOnceWithItsKey(String method) {
        hanging = method;
        String lock = UUID.randomUUID().toString();
        JsonLink link = new JsonLink(
                (op, args) -> Future.succeededFuture(JsonObject.of("token", 1, "ttl", 30_000, "waited", 0)));
        Future<Lease> lease = new HolderLocks(time, link, "me").acquire(lock, LockOptions.defaults());
        time.passMillis(10);
        Entity entity = message -> Future.succeededFuture();
        EntityHost host = new EntityHost(
                EntityOptions.defaults().withPartitions(1).withIdleTime(Duration.ofMillis(1)),
                new EntityHost.Ports(
                        scope -> Future.succeededFuture(entity),
                        time::run,
                        this,
                        keys -> {},
                        EntityObserver.Host.NONE,
                        time,
                        this));
        var _ = host.start(0, lease.result());
        long opening =
                Objects.requireNonNull(host.openings(true).byPartition().get(0)).number();

        try (Warnings warnings = Warnings.open()) {
            host.offer(new Ignored("alice", opening, 0, nanoTime() + 1_000_000_000));
            time.passMillis(29_000);
            assertThat(warnings.with(lock)).isEmpty();
            time.passMillis(200_000);

            assertThat(warnings.with(lock))
                    .containsExactly("an entity has not finished its " + method + " after 30 s, in partition " + lock
                            + ", key \"alice\"");
        }
    }

    /** A message whose sender does not care what becomes of it. */
    private record Ignored(String key, long opening, int depth, long deadlineNanos) implements EntityMessage {
        @Override
        public Future<Object> deliverTo(Entity entity) {
            return Future.succeededFuture();
        }

        @Override
        public void respond(AsyncResult<?> outcome) {}

        @Override
        public void fail(Failure how, String why) {}
    }
}
