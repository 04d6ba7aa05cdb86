package dev.carabiner.internal.holder.recipes;

import dev.carabiner.Lease;
import dev.carabiner.PartitionHandler;
import dev.carabiner.internal.base.timing.UserCode;
import dev.carabiner.internal.base.trouble.HandlerCalls;
import dev.carabiner.internal.holder.lease.HolderContext;
import dev.carabiner.internal.holder.lease.HolderLease;
import dev.carabiner.internal.holder.lease.ServiceErrors;
import dev.carabiner.internal.holder.scope.ThreadedHandler;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs the partitions that one participant holds, each from its grant to its release. */
final class HeldPartitions {
    private static final int ATTEMPT_LIMIT = 6;

    private final LeasedRun.Ports ports;

    // Owned by the holder's context, except that any thread may read the runs.
    private final Map<Integer, Run> runs = new ConcurrentHashMap<>();
    /** The partitions that this participant intends to continue running, oldest first. */
    private final Map<Integer, LeasedRun> retained = new LinkedHashMap<>();

    private record Run(LeasedRun work, HolderLease lease) {}

    /** Must be called on the context on which the handler is to run. */
    HeldPartitions(HolderContext context, HandlerCalls calls, PartitionHandler handler) {
        this.ports = new LeasedRun.Ports(
                "partition",
                handler instanceof ThreadedHandler
                        ? handler
                        : new OnCallerContext(context.here(Runnable::run), handler),
                OptionalInt.of(ATTEMPT_LIMIT),
                calls,
                context::run,
                context);
    }

    /** May be called from any thread. */
    Set<Integer> running() {
        Set<Integer> running = new TreeSet<>();
        runs.forEach((partition, run) -> {
            if (run.work().isRunning() && run.lease().isHeld()) {
                running.add(partition);
            }
        });
        return Collections.unmodifiableSet(running);
    }

    HandlerCalls calls() {
        return ports.calls();
    }

    /** Whether a partition has started, and is not given up. */
    boolean runsAny() {
        return retained.values().stream().anyMatch(LeasedRun::isRunning);
    }

    int retained() {
        return retained.size();
    }

    /** Whether the run of this partition has not finished yet, even if its lease is lost. */
    boolean has(int partition) {
        return runs.containsKey(partition);
    }

    /** Whether all leases are released or lost. Ignores work under a lost lease, which may hang. */
    boolean holdsNothing() {
        return runs.values().stream().allMatch(run -> run.lease().lostHere().isComplete());
    }

    /**
     * Runs a partition until it is given up or lost. Completes once its lease is settled.
     *
     * @param ended gets the outcome before the lease is released
     */
    Future<LeasedRun.Outcome> run(int partition, HolderLease lease, Consumer<LeasedRun.Outcome> ended) {
        LeasedRun work = new LeasedRun(ports, partition, lease, () -> retained.containsKey(partition));
        runs.put(partition, new Run(work, lease));
        retained.put(partition, work);
        // The handler may release the lease, and that counts as a loss.
        lease.ended().onComplete(over -> retained.remove(partition, work));
        return work.begin(lease.ended()).compose(outcome -> {
            ended.accept(outcome);
            if (outcome == LeasedRun.Outcome.NOT_STOPPED) {
                lease.abandon();
            } else if (!lease.lostHere().isComplete()) {
                var _ = lease.releaseHere();
            }
            return lease.settled().map(settled -> {
                runs.remove(partition);
                return outcome;
            });
        });
    }

    /**
     * Gives up the partitions beyond the limit: first those that are not running yet, then the
     * oldest. The newest stay, because they may have been adopted from participants that cannot
     * start them.
     */
    void retainAtMost(int limit) {
        List<Map.Entry<Integer, LeasedRun>> surplus = retained.entrySet().stream()
                .sorted(Comparator.comparing(entry -> entry.getValue().isRunning()))
                .limit(Math.max(0, retained.size() - limit))
                .map(Map.Entry::copyOf)
                .toList();
        surplus.forEach(entry -> retained.remove(entry.getKey()));
        surplus.forEach(entry -> entry.getValue().stopIfUnwanted());
    }

    /** Calls a handler on its own context, which may be busy for so long that the lease expires. */
    private record OnCallerContext(Consumer<Runnable> caller, PartitionHandler handler) implements PartitionHandler {
        @Override
        public Future<Void> start(int partition, Lease lease) {
            return call(
                    "start",
                    () -> lease.isHeld()
                            ? handler.start(partition, lease)
                            : Future.failedFuture(ServiceErrors.lost(lease + " is not held any more")));
        }

        @Override
        public Future<Void> stop(int partition) {
            return call("stop", () -> handler.stop(partition));
        }

        private Future<Void> call(String method, Supplier<Future<Void>> code) {
            Promise<Void> done = Promise.promise();
            caller.accept(
                    HandlerCalls.continuing(() -> UserCode.call(method, code).onComplete(done)));
            return done.future();
        }
    }
}
