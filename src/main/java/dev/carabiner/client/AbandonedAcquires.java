package dev.carabiner.client;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.base.timing.Backoff;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.Op;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Undoes the acquires that the client has given up, and whose lease ids it has chosen itself. It cancels
 * them until a member confirms that, and releases a grant that still arrives. Owned by the context of
 * the link.
 */
final class AbandonedAcquires {
    /** How long the client keeps trying. After that, a lease is left to expire. */
    private static final Duration UNDO_TIMEOUT = Duration.ofMinutes(1);

    private static final Set<ErrorCode> PASSING_ERRORS =
            Set.of(ErrorCode.UNAVAILABLE, ErrorCode.INTERNAL, ErrorCode.TOO_MANY);

    private final Ticker ticker;
    private final Timers timers;
    private final Consumer<Request> sender;

    /** The arguments of the cancels, by their lease ids. */
    private final Map<String, JsonObject> leases = new HashMap<>();

    AbandonedAcquires(Ticker ticker, Timers timers, Consumer<Request> sender) {
        this.ticker = ticker;
        this.timers = timers;
        this.sender = sender;
    }

    /** @param lease see {@link Request#cancelArgs} */
    void cancel(JsonObject lease) {
        String leaseId = lease.getString("leaseId");
        leases.put(leaseId, lease);
        timers.after(UNDO_TIMEOUT, () -> leases.remove(leaseId));
        new Undo(Op.LOCK_CANCEL, lease).send();
    }

    /** Takes a result that no call waits for. A grant may come from another member than the cancel went to. */
    void onLateResult(JsonObject result) {
        JsonObject lease = result.getValue("leaseId") instanceof String leaseId ? leases.get(leaseId) : null;
        if (lease != null && result.getValue("token") instanceof Number token) {
            new Undo(Op.LOCK_RELEASE, lease.copy().put("token", token)).send();
        }
    }

    void close() {
        leases.clear();
    }

    private final class Undo implements Request.Outcome {
        private final Op op;
        private final JsonObject args;
        private final Backoff backoff = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(5));

        Undo(Op op, JsonObject args) {
            this.op = op;
            this.args = args;
        }

        void send() {
            if (leases.containsKey(args.getString("leaseId"))) {
                sender.accept(new Request(op.label(), args, ticker.nanoTime(), this));
            }
        }

        @Override
        public void succeeded(JsonObject result) {}

        @Override
        public void failed(OperationFailure failure) {
            if (PASSING_ERRORS.contains(failure.code())) {
                timers.after(backoff.next(), this::send);
            }
        }
    }
}
