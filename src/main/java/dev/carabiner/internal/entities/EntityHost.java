package dev.carabiner.internal.entities;

import dev.carabiner.Entity;
import dev.carabiner.EntityOptions;
import dev.carabiner.Lease;
import dev.carabiner.PartitionHandler;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Runs the entities of one name, for the partitions that fall to this member. Owned by one context. */
public final class EntityHost implements PartitionHandler {
    private final int count;
    private final InstancePool pool;
    private final Map<Integer, HostedPartition> partitions = new HashMap<>();
    private long lastOpening;

    /** What a host needs. {@code context} runs tasks on its context, from any thread. */
    public record Ports(
            BiFunction<String, Lease, Future<? extends Entity>> factory,
            Consumer<Runnable> context,
            Timers timers,
            Ticker ticker) {}

    public EntityHost(EntityOptions options, Ports ports) {
        this.count = options.partitions();
        this.pool = new InstancePool(options, ports);
        this.lastOpening = ports.ticker().nanoTime(); // Beyond those of an earlier host on this member.
    }

    @Override
    public Future<Void> start(int number, Lease lease) {
        HostedPartition partition = new HostedPartition(lease, pool, () -> ++lastOpening);
        partitions.put(number, partition);
        lease.lost().onComplete(lost -> pool.ports.context().accept(partition::checkLease));
        return Future.succeededFuture();
    }

    @Override
    public Future<Void> stop(int number) {
        HostedPartition partition = partitions.get(number);
        return partition == null
                ? Future.succeededFuture()
                : partition.stop().onComplete(stopped -> partitions.remove(number, partition));
    }

    public Openings openings() {
        Map<Integer, Long> open = new HashMap<>();
        new HashMap<>(partitions)
                .forEach((number, partition) -> partition.opening().ifPresent(opening -> open.put(number, opening)));
        return new Openings(count, open);
    }

    public void offer(EntityMessage message) {
        HostedPartition partition = partitions.get(Openings.partitionOf(message.key(), count));
        if (partition != null && partition.opening().equals(OptionalLong.of(message.opening()))) {
            partition.offer(message);
        } else {
            message.fail(EntityMessage.Failure.MOVED, "its partition has moved");
        }
    }
}
