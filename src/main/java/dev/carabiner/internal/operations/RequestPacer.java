package dev.carabiner.internal.operations;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.base.timing.Pacer;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.protocol.RenewalsAndReleases;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Paces the requests of the gateways on the coordination context: only {@link #ITERATION_LIMIT} begin in
 * one iteration, and the others queue. It follows the ordering rule (see the page Architecture).
 * Renewals, releases and health checks that pass the queue do not count toward the limit.
 */
final class RequestPacer {
    private static final int ITERATION_LIMIT = 512;
    /** The limit while an owner is silent: requests would only queue, and delay the failover. */
    private static final int FAILOVER_LIMIT = 16;

    private static final int QUEUE_LIMIT = 100_000;

    private final Function<String, OperationFailure> refusal;

    // Owned by the coordination context.
    private final Pacer pacer;
    private final Map<String, Integer> queuedByLease = new HashMap<>();

    /** @param refusal creates the error for a request that finds the queue full */
    RequestPacer(Timers timers, BooleanSupplier awaitsOwner, Function<String, OperationFailure> refusal) {
        this.refusal = refusal;
        this.pacer = Pacer.perIteration(timers, () -> awaitsOwner.getAsBoolean() ? FAILOVER_LIMIT : ITERATION_LIMIT);
    }

    /**
     * Runs a request now, or queues it for a later iteration.
     *
     * @throws OperationFailure {@code too_many} if the queue is full
     */
    void submit(String op, JsonObject args, Runnable call) {
        if (pacer.isFree()) {
            pacer.run(1, call);
            return;
        }
        List<String> leases = RenewalsAndReleases.leases(op, args);
        boolean isUrgent = RenewalsAndReleases.includes(op) || op.equals(Op.CLUSTER_HEALTH.label());
        if (isUrgent && leases.stream().noneMatch(queuedByLease::containsKey)) {
            call.run();
            return;
        }
        if (pacer.waiting() >= QUEUE_LIMIT) {
            throw refusal.apply(
                    "requests waiting at this member: " + pacer.waiting() + " (expected: below " + QUEUE_LIMIT + ")");
        }
        leases.forEach(lease -> queuedByLease.merge(lease, 1, Integer::sum));
        pacer.run(1, () -> {
            leases.forEach(
                    lease -> queuedByLease.computeIfPresent(lease, (same, count) -> count == 1 ? null : count - 1));
            call.run();
        });
    }

    /** Runs a task after all requests that are queued now. */
    void afterQueued(Runnable task) {
        pacer.run(0, task);
    }
}
