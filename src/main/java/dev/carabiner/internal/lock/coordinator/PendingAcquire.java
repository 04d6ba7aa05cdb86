package dev.carabiner.internal.lock.coordinator;

import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.Ticket;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.Grant;
import dev.carabiner.internal.values.LeaseRequest;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One invocation at the coordinator: a caller's request for a lease, until it is delivered, refused
 * or withdrawn.
 */
final class PendingAcquire {
    /** What the coordinator is doing about the invocation. */
    enum Phase {
        /** It waits at this member for its turn, and no owner knows of it. */
        BACKLOG,
        /** An acquire is on its way to the owner. */
        ASKING,
        /** The owner has the acquire in its queue. */
        QUEUED,
        /** The owner granted it from the queue, and the coordinator is confirming the grant. */
        CONFIRMING,
        /** The coordinator is withdrawing it, and delivers no grant that it may still get. */
        WITHDRAWING
    }

    final long invocation;
    final LeaseRequest request;
    final int shard;
    final long sinceNanos;

    // Owned by the coordination context.
    Phase phase = Phase.ASKING;
    /**
     * When the caller that gets the answer arrived. If a caller repeated the request, this is later
     * than the beginning of the invocation.
     */
    long callerNanos;

    long deadlineNanos;
    boolean mayWait;

    /** Whether it has spent a part of its wait in the backlog. */
    boolean delayed;

    /** Whether it repeats the acquire of a live lease, and so renews that. */
    boolean renews;

    /** How many copies of the acquire were sent. All but the answered one may still take effect. */
    int copies;

    /**
     * Whether the caller is being sent to another member, so that it must not go on waiting here.
     */
    boolean leaving;
    /** How many attempts to confirm before any grant are not known to have been refused. */
    int earlyConfirmations;

    /**
     * The latest request. What the coordinator does about this invocation is logged under its id.
     */
    CurrentRequest.Taken cause;

    /** Equal for the acquires of one connection, which takes turns with the others. */
    Object connection = this;

    /** Whether it counts against the window of new acquires. */
    boolean inWindow;

    long admittedNanos;

    /** Its neighbours among the acquires of its lock in the backlog. */
    @Nullable
    PendingAcquire ahead;

    @Nullable
    PendingAcquire behind;

    /** Completes when it has left the backlog, if later requests for its lease id wait for that. */
    Optional<Promise<Void>> followers = Optional.empty();

    Optional<Ticket> ticket = Optional.empty();
    /** The token that the owner granted from the queue, while the coordinator confirms it. */
    Optional<FencingToken> granted = Optional.empty();
    /** The next request under this lease id. It begins when this invocation has been withdrawn. */
    Optional<Next> next = Optional.empty();

    Optional<Promise<Grant>> caller;
    Optional<Call> call = Optional.empty();
    Optional<Timers.Timer> timer = Optional.empty();

    PendingAcquire(
            long invocation,
            LeaseRequest request,
            int shard,
            long sinceNanos,
            Promise<Grant> caller,
            CurrentRequest.Taken cause) {
        this.invocation = invocation;
        this.request = request;
        this.shard = shard;
        this.sinceNanos = sinceNanos;
        this.callerNanos = sinceNanos;
        this.caller = Optional.of(caller);
        this.cause = cause;
    }

    /** A request that has to wait until the last one under its lease id has been withdrawn. */
    record Next(
            LeaseRequest request,
            long waitMillis,
            long arrivedNanos,
            Promise<Grant> caller,
            CurrentRequest.Taken cause,
            Timers.Timer timer) {}

    /** Removes and returns the next request, and stops its timer. */
    Optional<Next> takeNext() {
        Optional<Next> taken = next;
        next = Optional.empty();
        taken.ifPresent(waiting -> waiting.timer().cancel());
        return taken;
    }

    /**
     * Removes and returns the caller, so that it is told the outcome only once. Empty if there is
     * no caller left to tell.
     */
    Optional<Promise<Grant>> takeCaller() {
        Optional<Promise<Grant>> taken = caller;
        caller = Optional.empty();
        return taken;
    }

    /** Returns how long the invocation has lasted. */
    long waitedMillis(long nowNanos) {
        return (nowNanos - sinceNanos) / 1_000_000;
    }

    /** Whether the wait is in the queue, and no command for it is under way. */
    boolean isAtRest() {
        return phase == Phase.QUEUED && call.isEmpty();
    }

    Function<AttemptId, LockCommand> confirmation(FencingToken token) {
        return origin -> new LockCommand.Confirm(origin, invocation, request.key(), token);
    }

    /** Describes the call of this phase. An early confirmation must stay behind the release that it follows. */
    CallTarget target() {
        return switch (phase) {
            case BACKLOG, ASKING ->
                renews ? CallTarget.renewal(shard, List.of(request.key())) : CallTarget.acquire(shard, request.key());
            case CONFIRMING -> CallTarget.renewal(shard, List.of(request.key()));
            case QUEUED, WITHDRAWING -> CallTarget.release(shard, request.key());
        };
    }

    /** Whether it has come from the backlog, and the owner has not yet said if it must wait at all. */
    boolean awaitsFirstAnswer() {
        return delayed && phase == Phase.ASKING && ticket.isEmpty();
    }

    boolean isOverAt(long nowNanos) {
        return nowNanos - deadlineNanos >= 0;
    }

    void stop() {
        call.ifPresent(Call::abandon);
        call = Optional.empty();
        timer.ifPresent(Timers.Timer::cancel);
        timer = Optional.empty();
    }
}
