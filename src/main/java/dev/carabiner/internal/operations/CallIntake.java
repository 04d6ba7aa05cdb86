package dev.carabiner.internal.operations;

import java.util.function.Function;
import io.vertx.core.json.JsonArray;
import java.util.Set;
import java.util.stream.Stream;
import java.util.Map;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.stream.Collectors;
import dev.carabiner.internal.base.timing.Pacer;
import dev.carabiner.internal.protocol.LockFailures;
import java.util.List;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.OperationFailure;

/**
 * Lets the calls of the gateways onto the coordination context in pieces, in their order. Calls that
 * keep or end a lease pass the others, but none for the same lease id.
 */
final class CallIntake {
    private static final int TURN_LIMIT = 512;
    private static final int WAITING_LIMIT = 100_000;
    private static final Set<String> UPKEEP = Stream.of(Op.LOCK_RENEW, Op.LOCK_RENEW_ALL, Op.LOCK_RELEASE, Op.LOCK_DOWNGRADE, Op.LOCK_CANCEL)
            .map(Op::label)
            .collect(Collectors.toUnmodifiableSet());

    private final Function<String, OperationFailure> refusal;

    // Owned by the coordination context.
    private final Pacer pacer;
    private final Map<String, Integer> waitingByLease = new HashMap<>();

    /** @param refusal makes the error for a call that finds no room */
    CallIntake(Timers timers, Function<String, OperationFailure> refusal) {
        this.refusal = refusal;
        this.pacer = new Pacer(timers, TURN_LIMIT);
    }

    /**
     * Runs a call now, or in its turn.
     *
     * @throws OperationFailure {@code too_many}
     */
    void take(String op, JsonObject args, Runnable call) {
        if (pacer.isFree()) {
            pacer.run(1, call);
            return;
        }
        List<String> leases = leasesOf(args);
        if (UPKEEP.contains(op) && leases.stream().noneMatch(waitingByLease::containsKey)) {
            call.run();
            return;
        }
        if (pacer.waiting() >= WAITING_LIMIT) {
            throw refusal.apply("requests waiting at this member: " + pacer.waiting() + " (expected: below " + WAITING_LIMIT + ")");
        }
        leases.forEach(lease -> waitingByLease.merge(lease, 1, Integer::sum));
        pacer.run(1, () -> {
            leases.forEach(lease -> waitingByLease.computeIfPresent(lease, (same, count) -> count == 1 ? null : count - 1));
            call.run();
        });
    }

    /** Runs a task after all calls that have arrived. */
    void afterCalls(Runnable task) {
        pacer.run(0, task);
    }

    private static List<String> leasesOf(JsonObject args) {
        Stream<?> named = args.getValue("leases") instanceof JsonArray all ? all.stream() : Stream.of(args);
        return named.flatMap(one -> one instanceof JsonObject lease && lease.getValue("lock") instanceof String lock && lease.getValue("leaseId") instanceof String id
                        ? Stream.of(lock + '\n' + id)
                        : Stream.empty())
                .toList();
    }
}
