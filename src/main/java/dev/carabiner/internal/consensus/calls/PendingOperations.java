package dev.carabiner.internal.consensus.calls;

import dev.carabiner.internal.consensus.state.Answer;
import dev.carabiner.internal.consensus.state.Operation;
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
    private static final Duration RETRY_DELAY = Duration.ofMillis(20);

    private final Timers timers;
    private final Carrier carrier;
    /** The operations in flight, by the id of their last attempt. */
    private final Map<Long, Call> underWay = new LinkedHashMap<>();

    private final List<Call> waiting = new ArrayList<>();
    private long lastId;
    private boolean retrying;
    private boolean closed;

    /** Forwards an operation to the leader. */
    @FunctionalInterface
    public interface Carrier {
        /** Returns the member to which it was sent; empty if it cannot be sent now. */
        Optional<String> carry(long id, Operation operation);
    }

    private static final class Call {
        private final Operation operation;
        private final boolean repeatable;
        private final Promise<Answer> promise = Promise.promise();
        private Optional<String> at = Optional.empty();
        /** Whether an earlier attempt may have had its effect. */
        private boolean perhapsDone;

        Call(Operation operation, boolean repeatable) {
            this.operation = operation;
            this.repeatable = repeatable;
        }
    }

    /** @param lastId the number above which attempts are numbered */
    public PendingOperations(Timers timers, Carrier carrier, long lastId) {
        this.lastId = lastId;
        this.timers = timers;
        this.carrier = carrier;
    }

    /** Sends an operation to the leader, with retries. Completes within two seconds. */
    public Future<Answer> begin(Operation operation) {
        return begin(new Call(operation, true));
    }

    /** As {@link #begin(Operation)}, but without retries. */
    public Future<Answer> once(Operation operation) {
        return begin(new Call(operation, false));
    }

    private Future<Answer> begin(Call call) {
        assert timers.isCurrent() : "not on the coordination context";
        if (closed) {
            return Future.succeededFuture(new Answer.Refused(Answer.Reason.NO_LEADER));
        }
        Timers.Timer late = timers.after(TIMEOUT, () -> giveUp(call));
        send(call);
        return call.promise.future().onComplete(done -> late.cancel());
    }

    private void send(Call call) {
        long id = ++lastId;
        underWay.put(id, call);
        Optional<String> to = carrier.carry(id, call.operation);
        if (underWay.get(id) != call) {
            return; // The attempt has ended already.
        }
        if (to.isEmpty()) {
            underWay.remove(id);
            refused(call, Answer.Reason.NO_LEADER);
        }
        call.at = to;
    }

    /** Handles a reply, unless the attempt was sent to another member than {@code from}. */
    public void answered(String from, long id, Answer answer) {
        Call call = underWay.get(id);
        if (call != null && call.at.filter(at -> !at.equals(from)).isEmpty()) {
            ended(id, answer);
        }
    }

    /** Ends an attempt with this outcome. Does nothing if it has ended already. */
    public void ended(long id, Answer answer) {
        Call call = underWay.remove(id);
        if (call == null) {
            return;
        }
        if (answer instanceof Answer.Refused refused) {
            refused(call, refused.reason());
        } else if (answer instanceof Answer.Unknown) {
            lost(call);
        } else {
            call.promise.tryComplete(answer);
        }
    }

    private void refused(Call call, Answer.Reason reason) {
        call.at = Optional.empty();
        if (!call.repeatable) {
            call.promise.tryComplete(new Answer.Refused(reason));
        } else if (!call.promise.future().isComplete()) {
            waiting.add(call);
            retryLater();
        }
    }

    private void lost(Call call) {
        if (call.operation.isRepeatable()) {
            call.perhapsDone = true;
            refused(call, Answer.Reason.NO_LEADER);
        } else {
            call.promise.tryComplete(new Answer.Unknown());
        }
    }

    private void retryLater() {
        if (!retrying && !closed) {
            retrying = true;
            Timers.Timer unused = timers.after(RETRY_DELAY, () -> {
                retrying = false;
                retry();
            });
        }
    }

    /** Retries the refused operations at once, because there may be a leader now. */
    public void retry() {
        List<Call> again = new ArrayList<>(waiting);
        waiting.clear();
        again.stream().filter(call -> !call.promise.future().isComplete()).forEach(this::send);
    }

    private void giveUp(Call call) {
        boolean sent = underWay.values().remove(call);
        waiting.remove(call);
        call.promise.tryComplete(
                sent || call.perhapsDone ? new Answer.Unknown() : new Answer.Refused(Answer.Reason.NO_LEADER));
    }

    /** Ends the attempts that were sent to a disconnected member with an unknown outcome. */
    public void closed(String member) {
        List<Long> lost = underWay.entrySet().stream()
                .filter(entry -> entry.getValue().at.filter(member::equals).isPresent())
                .map(Map.Entry::getKey)
                .toList();
        lost.forEach(id -> {
            Call call = underWay.remove(id);
            if (call != null) {
                lost(call);
            }
        });
    }

    public void close() {
        closed = true;
        List<Call> all = new ArrayList<>(underWay.values());
        all.addAll(waiting);
        all.forEach(this::giveUp);
    }
}
