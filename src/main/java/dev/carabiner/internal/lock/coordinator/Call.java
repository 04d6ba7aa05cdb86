package dev.carabiner.internal.lock.coordinator;

import dev.carabiner.internal.base.trace.RequestId;
import dev.carabiner.internal.lock.messages.MemberMessage.Commands;
import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Sends one command to the owner of its shard, and retries it until a reply arrives or the deadline
 * has passed. Members do not forward commands: one that does not own the shard replies
 * {@code moved}, and the call then tries the owner that a newer ring names.
 *
 * <p>Each attempt has its own number, which the reply names. So the coordinator knows when the
 * successful attempt was sent, and a lease counts from that moment.
 */
public final class Call {
    /** How long an attempt waits for its reply. A closed connection or a new ring ends the wait. */
    static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(1);

    /** The pause before a retry while the owner is unknown, or its connection keeps closing. */
    private static final Duration RETRY_DELAY = Duration.ofMillis(25);

    /** Earlier attempts stay open, or each reply of a slow owner would arrive too late. */
    private static final int OPEN_ATTEMPT_LIMIT = 4;
    /** The same for a renewal, which may wait for 8 s. */
    private static final int OPEN_RENEWAL_LIMIT = 8;

    /** After this number of {@code moved} replies, the pause grows by the same factor. */
    private static final int QUICK_MOVE_LIMIT = 10;

    private final ShardRoute route;
    private final Plan plan;
    private final Optional<RequestId> request;
    private final Consumer<Call> onEnd;
    private final Promise<Result> promise = Promise.promise();

    // Owned by the coordination context.
    private final List<Long> openAttempts = new ArrayList<>(1);
    private LossProbe probe;
    private Optional<String> lastOwner = Optional.empty();
    private Optional<Timers.Timer> timer = Optional.empty();
    private long lastAttempt;
    private long lastSentNanos;
    private int sends;
    private int moves;
    /** Whether the call pauses after a {@code moved} reply. */
    private boolean moving;

    private boolean ended;

    /**
     * What to send, and for how long to try.
     *
     * @param command builds the command anew for each attempt
     * @param deadlineNanos is read again when it is reached, and may then have moved on
     * @param isWanted is checked before each attempt; the call fails once it is false
     */
    record Plan(
            CallTarget target,
            Function<AttemptId, LockCommand> command,
            LongSupplier deadlineNanos,
            BooleanSupplier isWanted) {}

    /**
     * The reply to a call.
     *
     * @param sentNanos when the attempt that got the reply was sent
     * @param retried whether another attempt was sent too, and may have taken effect
     */
    public record Result(LockReply reply, long sentNanos, boolean retried) {}

    /** Reports that a call ended without a reply. The command may or may not have taken effect. */
    static final class NoReply extends RuntimeException {
        private static final long serialVersionUID = 1L;

        NoReply() {
            super("the owner did not respond in time", null, false, false);
        }
    }

    Call(ShardRoute route, Plan plan, Optional<RequestId> request, Consumer<Call> onEnd) {
        this.route = route;
        this.plan = plan;
        this.request = request;
        this.onEnd = onEnd;
        this.probe = route.otherCommands;
    }

    /** Returns the reply, or fails with {@link NoReply}. Never completes after {@link #abandon}. */
    public Future<Result> future() {
        return promise.future();
    }

    CallTarget target() {
        return plan.target();
    }

    /** Fails the call at its deadline, unless the router lets it make an attempt before that. */
    void awaitAdmission() {
        timer = Optional.of(route.ports.timers().after(Duration.ofNanos(nanosLeft(now())), () -> {
            if (nanosLeft(now()) > 0) {
                awaitAdmission();
            } else {
                fail();
            }
        }));
    }

    /** Makes the next attempt, or fails the call if it is over. */
    void attempt() {
        timer.ifPresent(Timers.Timer::cancel);
        moving = false;
        long now = now();
        if (route.closed || isOver(now)) {
            fail();
            return;
        }
        probe.forget(lastAttempt);
        if (route.silentSinceNanos.isEmpty()) {
            route.silentSinceNanos = OptionalLong.of(now);
        }
        lastOwner = route.owner();
        if (lastOwner.isPresent()) {
            sendTo(lastOwner.get(), now);
            schedule(ATTEMPT_TIMEOUT, this::onTimeout);
        } else {
            retryAfter(RETRY_DELAY);
        }
    }

    /** Retries at once if the last attempt went to another member. */
    void onOwner(String owner) {
        if (!ended && lastOwner.filter(owner::equals).isEmpty()) {
            attempt();
        }
    }

    /**
     * Retries if the last attempt went to that member, because the attempt or its reply may be
     * lost. The attempt stays open, because the member may have applied it.
     */
    void onConnectionClosed(String member) {
        if (ended || lastOwner.filter(member::equals).isEmpty()) {
            return;
        }
        Duration sinceLast = Duration.ofNanos(now() - lastSentNanos);
        if (sinceLast.compareTo(RETRY_DELAY) >= 0) {
            attempt();
        } else {
            retryAfter(RETRY_DELAY.minus(sinceLast));
        }
    }

    void fail() {
        abandon();
        promise.tryFail(new NoReply());
    }

    /** Stops the retries, and ignores later replies. An attempt in flight may still take effect. */
    void abandon() {
        if (ended) {
            return;
        }
        ended = true;
        timer.ifPresent(Timers.Timer::cancel);
        timer = Optional.empty();
        openAttempts.forEach(route.outbox::close);
        openAttempts.clear();
        probe.forget(lastAttempt);
        onEnd.accept(this);
    }

    private void sendTo(String owner, long now) {
        AttemptId attempt = route.outbox.nextAttempt();
        while (openAttempts.size() >= (target().isRenewal() ? OPEN_RENEWAL_LIMIT : OPEN_ATTEMPT_LIMIT)) {
            // The first attempt of an acquire keeps its place in the inbox of an owner that cannot commit.
            route.outbox.close(openAttempts.remove(target().isAcquire() ? 1 : 0));
        }
        openAttempts.add(attempt.number());
        route.outbox.awaitReply(attempt.number(), reply -> onReply(owner, attempt.number(), now, reply));
        lastAttempt = attempt.number();
        lastSentNanos = now;
        sends++;
        LockCommand command = plan.command().apply(attempt);
        probe = route.probeOf(command);
        route.outbox.send(owner, new Commands.ShardCommand(target().shard(), command, request));
    }

    private void onReply(String from, Long attempt, long sentNanos, LockReply reply) {
        openAttempts.remove(attempt);
        if (reply instanceof LockReply.Moved moved) {
            // A newer ring redirects the call at once. Until it arrives, or while the new owner
            // still has an older ring, the call can only retry.
            route.ring.hint(moved.ringVersion());
            // If the last attempt went elsewhere, the new owner has the command already. Each open
            // attempt gets this reply, and a pause that began anew would let later calls pass.
            if (lastOwner.equals(Optional.of(from)) && !moving) {
                moving = true;
                retryAfter(RETRY_DELAY.multipliedBy(++moves > QUICK_MOVE_LIMIT ? QUICK_MOVE_LIMIT : 1));
                route.notServedBy(from);
            }
        } else {
            probe.onReply(attempt);
            route.silentSinceNanos = OptionalLong.empty();
            abandon();
            promise.complete(new Result(reply, sentNanos, sends > 1));
        }
    }

    private void onTimeout() {
        long now = now();
        if (isOver(now) || probe.mayRetry(lastAttempt, now, this::retryLost)) {
            attempt();
        } else {
            schedule(ATTEMPT_TIMEOUT, this::onTimeout);
        }
    }

    private void retryLost() {
        if (!ended) {
            attempt();
        }
    }

    private void retryAfter(Duration pause) {
        probe.forget(lastAttempt);
        schedule(pause, this::attempt);
    }

    /** Runs the step after the pause, or just after the deadline if that is sooner. */
    private void schedule(Duration pause, Runnable step) {
        timer.ifPresent(Timers.Timer::cancel);
        Duration left = Duration.ofMillis(Math.max(0, nanosLeft(now())) / 1_000_000 + 1);
        timer = Optional.of(route.ports.timers().after(pause.compareTo(left) < 0 ? pause : left, step));
    }

    private boolean isOver(long nowNanos) {
        return nanosLeft(nowNanos) <= 0 || !plan.isWanted().getAsBoolean();
    }

    private long nanosLeft(long nowNanos) {
        return plan.deadlineNanos().getAsLong() - nowNanos;
    }

    private long now() {
        return route.ports.ticker().nanoTime();
    }
}
