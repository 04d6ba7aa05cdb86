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
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Runs the entities of one name, for the partitions that fall to this member. Owned by one context. */
public final class EntityHost implements PartitionHandler {
    private final int count;
    private final InstancePool pool;
    private final Map<Integer, HostedPartition> partitions = new HashMap<>();
    private long lastOpening;

    /**
     * What a host needs.
     *
     * @param context runs tasks on its context, from any thread
     * @param whileBlocked is called repeatedly while steps keep a partition from stopping, with a
     *     test for the keys that this host does not have
     */
    public record Ports(
            Function<InstanceScope, Future<? extends Entity>> factory,
            Consumer<Runnable> context,
            Step.Runner steps,
            Consumer<Predicate<String>> whileBlocked,
            EntityObserver.Host observer,
            Timers timers,
            Ticker ticker) {}

    public EntityHost(EntityOptions options, Ports ports) {
        this.count = options.partitions();
        this.pool = new InstancePool(options, ports);
        this.lastOpening = ports.ticker().nanoTime(); // Beyond those of an earlier host on this member.
    }

    @Override
    public Future<Void> start(int number, Lease lease) {
        HostedPartition partition = new HostedPartition(
                lease,
                pool,
                () -> ++lastOpening,
                () -> pool.ports.whileBlocked().accept(this::isElsewhere));
        partitions.put(number, partition);
        pool.partitionsAre(partitions.size());
        lease.lost().onComplete(lost -> pool.ports.context().accept(partition::checkLease));
        return Future.succeededFuture();
    }

    @Override
    public Future<Void> stop(int number) {
        HostedPartition partition = partitions.get(number);
        return partition == null
                ? Future.succeededFuture()
                : partition.stop().onComplete(stopped -> {
                    partitions.remove(number, partition);
                    pool.partitionsAre(partitions.size());
                });
    }

    /** Whether an entity of this host takes the step. May be called from any thread. */
    public boolean runs(Step step) {
        return step.isIn(pool.rooms);
    }

    public boolean hasHungStep() {
        return pool.steps.anyHangs();
    }

    /** Call this every second, from a thread that entities cannot block. */
    public void reportIfBlocked() {
        pool.steps.reportIfBlocked();
    }

    public Openings openings(boolean forThisMember) {
        Map<Integer, Openings.Opening> open = new HashMap<>();
        new HashMap<>(partitions)
                .forEach((number, partition) ->
                        partition.opening(forThisMember).ifPresent(opening -> open.put(number, opening)));
        return new Openings(count, open);
    }

    public void offer(EntityMessage message) {
        HostedPartition partition = partitions.get(Openings.partitionOf(message.key(), count));
        if (partition != null && partition.takes(message.opening())) {
            partition.offer(message);
        } else {
            message.fail(EntityMessage.Failure.MOVED, "its partition has moved");
        }
    }

    private boolean isElsewhere(String key) {
        return !partitions.containsKey(Openings.partitionOf(key, count));
    }
}
