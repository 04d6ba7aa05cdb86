package dev.carabiner.internal.holder.recipes;

import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Warns of work shards that run nowhere, because their owner on the ring does not take part. */
public final class ShardAlarm {
    /** A shard must be missing at two ticks in a row, so a move or a start causes no warning. */
    static final Duration TICK_INTERVAL = Duration.ofSeconds(10);

    private static final int SHOWN_LIMIT = 5;
    private static final System.Logger LOG = System.getLogger(ShardAlarm.class.getName());

    private final List<String> locks;
    private final Supplier<Future<List<String>>> heldNames;
    private final IntFunction<String> owner;
    private final Timers timers;
    private volatile boolean ended;

    // Ticks never overlap: each is scheduled when the previous one has ended.
    private Set<Integer> missing = Set.of();
    private List<Integer> lastReported = List.of();

    /** @param locks the names of the shards' locks, by shard number */
    public ShardAlarm(
            List<String> locks, Supplier<Future<List<String>>> heldNames, IntFunction<String> owner, Timers timers) {
        this.locks = locks;
        this.heldNames = heldNames;
        this.owner = owner;
        this.timers = timers;
    }

    public void begin() {
        timers.after(TICK_INTERVAL, () -> {
            if (!ended) {
                heldNames.get().onSuccess(names -> tick(new HashSet<>(names))).onComplete(read -> begin());
            }
        });
    }

    public void end() {
        ended = true;
    }

    private void tick(Set<String> held) {
        List<Integer> free = IntStream.range(0, locks.size())
                .filter(shard -> !held.contains(locks.get(shard)))
                .boxed()
                .toList();
        List<Integer> nowhere = free.stream().filter(missing::contains).toList();
        if (!nowhere.isEmpty() && !nowhere.equals(lastReported)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} of {1} shards run nowhere, such as {2}; their owners are {3} (expected: a call of shards() on each owner, or ring.keys: false there)",
                    nowhere.size(),
                    locks.size(),
                    locks.get(nowhere.get(0)),
                    nowhere.stream()
                            .map(owner::apply)
                            .distinct()
                            .limit(SHOWN_LIMIT)
                            .toList());
        }
        missing = new HashSet<>(free);
        lastReported = nowhere;
    }
}
