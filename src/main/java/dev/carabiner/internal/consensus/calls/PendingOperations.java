package dev.carabiner.internal.consensus.calls;

import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationResult;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The operations that this member has sent to the leader, or will send. A refused operation is
 * retried, which carries it over a change of leader. A write with an unknown outcome is never
 * retried.
 */
public final class PendingOperations {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    /** How much longer a read waits if a connected leader has it. A new read would only queue behind it. */
    private static final Duration LATE_READ_TIMEOUT = Duration.ofSeconds(3);

    /**
     * How long a count is pursued, because its caller cannot repeat it. That is enough for a stall of 2.5 s and
     * an election among distant voters, and less than the 9 s after which a client leaves this member. It must
     * stay far below the minute after which a leader may drop the results of an absent member.
     */
    private static final Duration COUNT_TIMEOUT = Duration.ofSeconds(6);

    private static final Duration RETRY_DELAY = Duration.ofMillis(20);

    private final Timers timers;
    private final Forwarder forwarder;
    /** The operations in flight, by the id of their last attempt. */
    private final Map<Long, Call> inFlight = new LinkedHashMap<>();

    private final List<Call> awaitingRetry = new ArrayList<>();
    private long lastId;
    private boolean retryScheduled;
    private boolean closed;

    /** Forwards an operation to the leader. */
    @FunctionalInterface
    public interface Forwarder {
        /** Returns the member to which it was sent; empty if it cannot be sent now. */
        Optional<String> forward(long id, Operation operation);
    }

    private static final class Call {
        private final Operation operation;
        private final boolean retryable;
        private final Promise<OperationResult> promise = Promise.promise();
        private Optional<String> sentTo = Optional.empty();
        /** Whether an earlier attempt may have had its effect. */
        private boolean mayBeApplied;

        private boolean wasRefused;
        /** Whether the first refusal of this count is {@link #TIMEOUT} old. */
        private boolean isRefusedForLong;

        Call(Operation operation, boolean retryable) {
            this.operation = operation;
            this.retryable = retryable;
        }

        boolean counts() {
            return operation instanceof Operation.Count;
        }
    }

    /** @param lastId the number above which attempts are numbered */
    public PendingOperations(Timers timers, Forwarder forwarder, long lastId) {
        this.lastId = lastId;
        this.timers = timers;
        this.forwarder = forwarder;
    }

    /**
     * Sends an operation to the leader, with retries. Completes within two seconds, a read within five, and a
     * count within six. A count that no leader takes is refused two seconds after its first refusal.
     */
    public Future<OperationResult> begin(Operation operation) {
        return begin(new Call(operation, true));
    }

    /** As {@link #begin(Operation)}, but without retries. */
    public Future<OperationResult> once(Operation operation) {
        return begin(new Call(operation, false));
    }

    private Future<OperationResult> begin(Call call) {
        assert timers.isCurrent() : "not on the coordination context";
        if (closed) {
            return Future.succeededFuture(new OperationResult.Refused(OperationResult.Reason.NO_LEADER));
        }
        Timers.Timer timeout = timers.after(call.counts() ? COUNT_TIMEOUT : TIMEOUT, () -> onTimeout(call));
        send(call);
        return call.promise.future().onComplete(done -> timeout.cancel());
    }

    private void send(Call call) {
        long id = ++lastId;
        inFlight.put(id, call);
        Optional<String> to = forwarder.forward(id, call.operation);
        if (inFlight.get(id) != call) {
            return; // The attempt has ended already.
        }
        if (to.isEmpty()) {
            inFlight.remove(id);
            onRefused(call, OperationResult.Reason.NO_LEADER);
        }
        call.sentTo = to;
    }

    /** Handles a reply, unless the attempt was sent to another member than {@code from}. */
    public void onReply(String from, long id, OperationResult result) {
        Call call = inFlight.get(id);
        if (call != null && call.sentTo.filter(sentTo -> !sentTo.equals(from)).isEmpty()) {
            onResult(id, result);
        }
    }

    /** Ends an attempt with this outcome. Does nothing if it has ended already. */
    public void onResult(long id, OperationResult result) {
        Call call = inFlight.remove(id);
        if (call == null) {
            return;
        }
        if (result instanceof OperationResult.Refused refused) {
            onRefused(call, refused.reason());
        } else if (result instanceof OperationResult.Unknown) {
            onUnknown(call);
        } else {
            call.promise.tryComplete(result);
        }
    }

    private void onRefused(Call call, OperationResult.Reason reason) {
        call.sentTo = Optional.empty();
        if (!call.retryable) {
            call.promise.tryComplete(new OperationResult.Refused(reason));
        } else if (call.isRefusedForLong && !call.mayBeApplied) {
            giveUp(call);
        } else if (!call.promise.future().isComplete()) {
            awaitingRetry.add(call);
            retryLater();
            if (call.counts() && !call.wasRefused) {
                call.wasRefused = true;
                whilePending(call, TIMEOUT, () -> onRefusedForLong(call));
            }
        }
    }

    /** The caller may try another member, unless an attempt can still take effect or has done so. */
    private void onRefusedForLong(Call call) {
        call.isRefusedForLong = true;
        if (call.sentTo.isEmpty() && !call.mayBeApplied) {
            giveUp(call);
        }
    }

    private void whilePending(Call call, Duration delay, Runnable task) {
        Timers.Timer timer = timers.after(delay, task);
        call.promise.future().onComplete(done -> timer.cancel());
    }

    private void onUnknown(Call call) {
        if (call.operation.isRetryable()) {
            call.mayBeApplied = true;
            onRefused(call, OperationResult.Reason.NO_LEADER);
        } else {
            call.promise.tryComplete(new OperationResult.Unknown());
        }
    }

    private void retryLater() {
        if (!retryScheduled && !closed) {
            retryScheduled = true;
            timers.after(RETRY_DELAY, () -> {
                retryScheduled = false;
                retry();
            });
        }
    }

    /** Retries the refused operations at once, because there may be a leader now. */
    public void retry() {
        List<Call> again = new ArrayList<>(awaitingRetry);
        awaitingRetry.clear();
        again.stream().filter(call -> !call.promise.future().isComplete()).forEach(this::send);
    }

    private void onTimeout(Call call) {
        if (call.operation.onlyReads() && call.sentTo.isPresent()) {
            whilePending(call, LATE_READ_TIMEOUT, () -> giveUp(call));
        } else {
            giveUp(call);
        }
    }

    private void giveUp(Call call) {
        boolean sent = inFlight.values().remove(call);
        awaitingRetry.remove(call);
        call.promise.tryComplete(
                sent || call.mayBeApplied
                        ? new OperationResult.Unknown()
                        : new OperationResult.Refused(OperationResult.Reason.NO_LEADER));
    }

    /** Ends the attempts that were sent to a disconnected member with an unknown outcome. */
    public void onDisconnected(String member) {
        List<Long> lost = inFlight.entrySet().stream()
                .filter(entry -> entry.getValue().sentTo.filter(member::equals).isPresent())
                .map(Map.Entry::getKey)
                .toList();
        lost.forEach(id -> {
            Call call = inFlight.remove(id);
            if (call != null) {
                onUnknown(call);
            }
        });
    }

    public void close() {
        closed = true;
        List<Call> all = new ArrayList<>(inFlight.values());
        all.addAll(awaitingRetry);
        all.forEach(this::giveUp);
    }
}
