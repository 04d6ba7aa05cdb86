package dev.carabiner.internal.lock.coordinator;

import dev.carabiner.internal.lock.coordinator.AcquirePhase.Transition;
import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.Ticket;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.Grant;
import dev.carabiner.internal.values.LeaseRequest;
import io.vertx.core.Promise;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * One invocation at the coordinator: a caller's request for a lease, until it is delivered, refused
 * or withdrawn. Its phase changes only by the table {@link Transition}.
 */
final class PendingAcquire {
    private static final Logger LOG = System.getLogger(PendingAcquire.class.getName());

    final long invocation;
    final LeaseRequest request;
    final int shard;
    final long sinceNanos;
    /** Identifies the caller's connection. Empty if the lease is live, so the acquire renews it. */
    final Optional<Object> connection;

    // All mutable fields are owned by the coordination context.
    private AcquirePhase phase = AcquirePhase.NEW;

    // The caller. When it retries, the retry replaces it.
    Optional<Promise<Grant>> caller;
    long callerArrivedNanos;
    /** The request under whose id the work for this invocation is logged. */
    CurrentRequest.Captured cause;
    /** The end of the caller's wait. */
    long deadlineNanos;

    boolean mayWait;
    /** Whether the caller is being sent to another member, and so must not keep waiting here. */
    boolean redirected;

    // The backlog.
    Optional<AcquireBacklog.Node> node = Optional.empty();
    /**
     * Completes when the acquire leaves the backlog, if later requests for its lease wait for that.
     */
    Optional<Promise<Void>> leftBacklog = Optional.empty();

    // The owner.
    Optional<Call> call = Optional.empty();
    /**
     * How many attempts of the acquire were sent. Each one without a reply may still take effect.
     */
    int attempts;
    /** How many early confirmations were sent and are not known to have been refused. */
    int earlyConfirmations;

    /** Whether an owner has replied that the lock is not free. A pushed grant brings a ticket too. */
    boolean wasQueued;

    Optional<Ticket> ticket = Optional.empty();
    /** The token of the grant that the coordinator is confirming. */
    Optional<FencingToken> granted = Optional.empty();

    /** Fires at the end of the wait, or to retry a withdrawal. */
    Optional<Timers.Timer> timer = Optional.empty();

    Optional<Next> next = Optional.empty();

    /** An acquire as it arrived from its caller. */
    record Arrival(
            LeaseRequest request, long waitMillis, long nanos, Promise<Grant> caller, CurrentRequest.Captured cause) {}

    /** An acquire with the same lease id, which begins when this invocation has been withdrawn. */
    record Next(Arrival arrival, Timers.Timer timer) {}

    PendingAcquire(long invocation, int shard, Arrival arrival, Optional<Object> connection) {
        this.invocation = invocation;
        this.shard = shard;
        this.connection = connection;
        this.request = arrival.request();
        this.sinceNanos = arrival.nanos();
        this.callerArrivedNanos = arrival.nanos();
        this.caller = Optional.of(arrival.caller());
        this.cause = arrival.cause();
    }

    boolean isIn(AcquirePhase expected) {
        return phase == expected;
    }

    /**
     * Changes the phase. A transition that the table does not list is a bug, and fails a test. In
     * production it is logged and made all the same, so that the caller still gets a response.
     */
    void apply(Transition transition) {
        if (!transition.isLegalIn(phase)) {
            LOG.log(Level.ERROR, "A bug in the lock service: an acquire got {0} in phase {1}", transition, phase);
            assert false : transition + " in phase " + phase;
        }
        phase = transition.to;
    }

    /** Removes and returns the next acquire, and stops its timer. */
    Optional<Arrival> takeNext() {
        Optional<Next> taken = next;
        next = Optional.empty();
        taken.ifPresent(waiting -> waiting.timer().cancel());
        return taken.map(Next::arrival);
    }

    /** Removes and returns the caller, so that it gets only one response. */
    Optional<Promise<Grant>> takeCaller() {
        Optional<Promise<Grant>> taken = caller;
        caller = Optional.empty();
        return taken;
    }

    /** Returns how long the invocation has lasted. */
    long waitedMillis(long nowNanos) {
        return (nowNanos - sinceNanos) / 1_000_000;
    }

    /** Whether the wait is in the wait queue, with no command in flight for it. */
    boolean isIdleInQueue() {
        return phase == AcquirePhase.QUEUED && call.isEmpty();
    }

    Function<AttemptId, LockCommand> confirmation(FencingToken token) {
        return origin -> new LockCommand.Confirm(origin, invocation, request.key(), token);
    }

    /** Returns the target of the call that the coordinator makes in this phase. */
    CallTarget target() {
        if (phase == AcquirePhase.QUEUED || phase == AcquirePhase.WITHDRAWING) {
            // In QUEUED the call is an early confirmation, which is of use only behind a release.
            return CallTarget.release(shard, request.key());
        }
        return phase == AcquirePhase.CONFIRMING || connection.isEmpty()
                ? CallTarget.renewal(shard, List.of(request.key()))
                : CallTarget.acquire(shard, request.key());
    }

    /** Whether the owner has yet to reply if the lock is free. */
    boolean awaitsFirstReply() {
        return phase == AcquirePhase.REQUESTING && !wasQueued;
    }

    boolean isOverAt(long nowNanos) {
        return nowNanos - deadlineNanos >= 0;
    }

    /** Abandons the call, and cancels the timer. */
    void stop() {
        call.ifPresent(Call::abandon);
        call = Optional.empty();
        timer.ifPresent(Timers.Timer::cancel);
        timer = Optional.empty();
    }
}
