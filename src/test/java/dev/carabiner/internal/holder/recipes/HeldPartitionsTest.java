package dev.carabiner.internal.holder.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.PartitionHandler;
import dev.carabiner.internal.base.trouble.HandlerCalls;
import dev.carabiner.internal.holder.HolderLocks;
import dev.carabiner.internal.holder.ManualHolder;
import dev.carabiner.internal.holder.lease.HolderLease;
import dev.carabiner.internal.holder.lease.JsonLink;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HeldPartitionsTest {
    private static final PartitionHandler UNSTOPPABLE = new PartitionHandler() {
        @Override
        public Future<Void> start(int partition, Lease lease) {
            return Future.succeededFuture();
        }

        @Override
        public Future<Void> stop(int partition) {
            return Future.failedFuture("still at work");
        }
    };

    private final List<String> ops = new ArrayList<>();

    @Test
    void partition_thatDoesNotStop_isLeftToExpire() {
        ManualHolder holder = new ManualHolder();
        Future<Lease> lease =
                new HolderLocks(holder, new JsonLink(this::grant), "me").acquire("work/0", LockOptions.defaults());
        holder.passMillis(10);
        HeldPartitions runs = new HeldPartitions(holder, new HandlerCalls(holder, holder::nanoTime, this), UNSTOPPABLE);
        Future<LeasedRun.Outcome> outcome = runs.run(0, (HolderLease) lease.result(), ended -> {});
        holder.passMillis(10);

        runs.retainAtMost(0);
        holder.passMillis(15_000);

        assertThat(outcome.result()).isEqualTo(LeasedRun.Outcome.NOT_STOPPED);
        assertThat(lease.result().isHeld()).isFalse();
        assertThat(ops).doesNotContain("lock.release");
    }

    private Future<JsonObject> grant(String op, JsonObject args) {
        ops.add(op);
        return Future.succeededFuture(JsonObject.of("token", 1, "ttl", 60_000, "waited", 0));
    }
}
