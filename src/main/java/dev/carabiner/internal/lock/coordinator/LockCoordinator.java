package dev.carabiner.internal.lock.coordinator;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.lock.LockObserver;
import dev.carabiner.internal.lock.LockObserver.WaitEnd;
import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.LockSettings;
import dev.carabiner.internal.lock.Shards;
import dev.carabiner.internal.lock.coordinator.AcquirePhase.Transition;
import dev.carabiner.internal.lock.coordinator.PendingAcquire.Arrival;
import dev.carabiner.internal.lock.documents.LockDocuments;
import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.rules.Push;
import dev.carabiner.internal.lock.rules.Refusal;
import dev.carabiner.internal.lock.rules.WaitMemory;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.Grant;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * Acquires leases for the callers of one member, and keeps their waits. A wait costs memory, never
 * a thread: the coordinator sends the acquire to the owner, keeps the ticket from the reply,
 * reclaims its waits every 2 s, and confirms the grants that the owner pushes. {@link AcquirePhase}
 * has the states of an acquire; the sections below follow its way.
 *
 * <p>The coordinator never undoes a grant that it has delivered. Once it has given an invocation
 * up, it never delivers a grant for it, and retries the withdrawal until an owner acknowledges it.
 */
public final class LockCoordinator {
    /** The longest time, beyond its {@code wait}, that a caller waits for the owner's reply. */
    public static final Duration REPLY_TIMEOUT = Duration.ofMillis(1_800);

    /**
     * How long a try or a short wait may stay in the backlog. This leaves the owner time to reply.
     */
    private static final Duration ADMISSION_TIMEOUT = Duration.ofMillis(1_200);

    /** The pause before the coordinator retries a withdrawal that a busy owner refused. */
    private static final Duration RETRY_DELAY = Duration.ofMillis(100);

    /** The limit of one call for a withdrawal. If it fails, the coordinator makes another call. */
    private static final Duration WITHDRAWAL_TIMEOUT = Duration.ofSeconds(30);

    private final LockRouter router;
    private final Ticker ticker;
    private final Timers timers;
    private final Shards shards;
    private final Capacity capacity;
    private final AcquireBacklog backlog;
    private final WaitMemory memory;
    private final LockObserver observer;
    private final WaitReclaimer reclaimer;
    private final IntFunction<Optional<Duration>> graceLeft;

    // Owned by the coordination context.
    private final Map<LeaseKey, PendingAcquire> entries = new LinkedHashMap<>();
    private final QueuedAcquires queued = new QueuedAcquires();
    private long lastInvocation;
    private boolean closed;

    /** @param graceLeft returns the rest of a shard's grace period. Only the text of failures depends on it */
    public LockCoordinator(
            LockPorts ports,
            LockRouter router,
            Shards shards,
            LockSettings settings,
            WaitMemory memory,
            IntFunction<Optional<Duration>> graceLeft) {
        this.graceLeft = graceLeft;
        this.memory = memory;
        this.router = router;
        this.ticker = ports.ticker();
        this.timers = ports.timers();
        this.shards = shards;
        this.capacity = new Capacity(ticker, settings.waitersPerMember(), memory);
        this.backlog = new AcquireBacklog(ticker, timers, settings, router, this::onAdmitted);
        this.observer = ports.observer();
        this.reclaimer =
                new WaitReclaimer(ports, router, queued, settings.limits().bulk());
    }

    public void start() {
        reclaimer.start();
    }

    public int waiting() {
        return entries.size();
    }

    /** Returns how many acquires wait at this member for admission. */
    public int backlog() {
        return backlog.size();
    }

    /** Returns how long the oldest caller of this member has waited, ignoring the given locks. */
    public Duration oldestWait(Predicate<LockName> ignored) {
        return entries.values().stream()
                .filter(entry -> entry.caller.isPresent()
                        && !ignored.test(entry.request.key().lock()))
                .findFirst()
                .map(entry -> Duration.ofNanos(ticker.nanoTime() - entry.sinceNanos))
                .orElse(Duration.ZERO);
    }

    public Capacity capacity() {
        return capacity;
    }

    public WaitReclaimer reclaimer() {
        return reclaimer;
    }

    /** Follows the shards to their new owners, if they have any. */
    public void ringChanged() {
        backlog.resetWindow();
        reclaimer.reclaimAll();
    }

    // ---- An acquire arrives

    /**
     * Acquires a lease, and waits for it if necessary.
     *
     * @param connection identifies the caller's connection, so that the backlog is fair to each
     * @return the grant, or a failure that is always an {@link OperationFailure}; completes at the
     *     latest 2 s after the end of the wait
     */
    public Future<Grant> acquire(LeaseRequest request, long waitMillis, Object connection) {
        return onAcquire(request, waitMillis, Optional.of(connection));
    }

    /** Retries the acquire of a lease that is live. That renews it, so it skips the backlog. */
    public Future<Grant> reacquireLive(LeaseRequest request, long waitMillis) {
        return onAcquire(request, waitMillis, Optional.empty());
    }

    private Future<Grant> onAcquire(LeaseRequest request, long waitMillis, Optional<Object> connection) {
        assert timers.isCurrent() : "not on the coordination context";
        if (closed) {
            return Future.failedFuture(closing());
        }
        PendingAcquire entry = entries.get(request.key());
        if (entry != null && !entry.request.subject().equals(request.subject())) {
            // This holds even while the earlier acquire is being withdrawn: the coordinator must
            // not abandon that withdrawal for the request of another subject.
            return Future.failedFuture(new OperationFailure(
                    ErrorCode.FORBIDDEN, "leaseId: " + request.key().leaseId() + " belongs to another subject"));
        }
        Optional<OperationFailure> full =
                entry == null && connection.isPresent() ? capacity.refusal(entries.size()) : Optional.empty();
        if (full.isPresent()) {
            return Future.failedFuture(full.get());
        }
        Arrival arrival = new Arrival(
                request,
                waitMillis,
                ticker.nanoTime(),
                Promise.promise(),
                router.current().capture());
        if (entry == null) {
            begin(arrival, connection);
        } else if (entry.isIn(AcquirePhase.WITHDRAWING)) {
            beginAfterWithdrawal(entry, arrival);
        } else {
            onRetry(entry, arrival);
        }
        return arrival.caller().future();
    }

    private void begin(Arrival arrival, Optional<Object> connection) {
        LeaseKey key = arrival.request().key();
        PendingAcquire entry = new PendingAcquire(++lastInvocation, shards.of(key.lock()), arrival, connection);
        entries.put(key, entry);
        memory.addPending(entry.request);
        boolean admitted = connection.isEmpty() || backlog.enter(entry, connection.get());
        entry.apply(admitted ? Transition.ADMIT : Transition.DEFER);
        setDeadline(entry, arrival);
        if (admitted) {
            sendAcquire(entry, replyDeadline(entry));
        }
    }

    /**
     * Holds an acquire back while the last invocation with its lease id is being withdrawn. That
     * invocation may have had other arguments, and may still be granted. If the new acquire were
     * sent now, the owner could reply with the grant of the old one.
     */
    private void beginAfterWithdrawal(PendingAcquire entry, Arrival arrival) {
        if (entry.next
                .filter(next -> !next.arrival().request().equals(arrival.request()))
                .isPresent()) {
            arrival.caller().fail(waitingWithOtherArguments(arrival.request()));
            return;
        }
        failNext(entry, superseded());
        Timers.Timer timer = timers.after(
                REPLY_TIMEOUT.plusMillis(arrival.waitMillis()),
                () -> failNext(
                        entry,
                        LockFailures.unavailable("an earlier request under this leaseId is still being undone")));
        entry.next = Optional.of(new PendingAcquire.Next(arrival, timer));
    }

    /** Handles the retry of an acquire that is still pending. The retry gets the response. */
    private void onRetry(PendingAcquire entry, Arrival retry) {
        if (!entry.request.equals(retry.request())) {
            retry.caller().fail(waitingWithOtherArguments(retry.request()));
            return;
        }
        Optional<Promise<Grant>> former = entry.takeCaller();
        entry.caller = Optional.of(retry.caller());
        entry.redirected = false;
        entry.callerArrivedNanos = retry.nanos();
        entry.cause = retry.cause();
        setDeadline(entry, retry);
        // The caller counts its lease from its retry, so only an attempt that is sent after the
        // retry may serve it. Besides, the attempt in flight may be a try, while the retry waits.
        if (entry.isIn(AcquirePhase.REQUESTING) || entry.isIn(AcquirePhase.CANCELLING)) {
            resend(entry);
        } else if (entry.isIn(AcquirePhase.CONFIRMING)) {
            entry.granted.ifPresent(token -> confirm(entry, token));
        } else if (entry.call.isPresent()) {
            confirmEarly(entry);
        }
        fail(former, superseded());
    }

    private void setDeadline(PendingAcquire entry, Arrival arrival) {
        entry.mayWait |= arrival.waitMillis() > 0;
        entry.deadlineNanos = arrival.nanos() + arrival.waitMillis() * 1_000_000;
        startTimer(entry);
    }

    private void startTimer(PendingAcquire entry) {
        entry.timer.ifPresent(Timers.Timer::cancel);
        entry.timer = Optional.empty();
        long now = ticker.nanoTime();
        long leftNanos = Math.max(0, entry.deadlineNanos - now);
        if (entry.isIn(AcquirePhase.BACKLOG)) {
            leftNanos = Math.max(leftNanos, entry.callerArrivedNanos + ADMISSION_TIMEOUT.toNanos() - now);
        } else if (!entry.mayWait) {
            return; // The deadline of its call bounds a try.
        }
        entry.timer = Optional.of(timers.after(Duration.ofNanos(leftNanos), () -> onWaitOver(entry)));
    }

    // ---- In the backlog

    private void onAdmitted(PendingAcquire entry) {
        entry.apply(Transition.ADMIT);
        capacity.onAdmitted(entry.sinceNanos);
        startTimer(entry);
        sendAcquire(entry, replyDeadline(entry));
        entry.leftBacklog.ifPresent(Promise::tryComplete);
    }

    /**
     * Returns a future that completes when the acquire of this lease has left the backlog; empty if
     * it is not there. A later request without a token waits for that. The
     * delay is short, because the acquire now fails unless it is admitted within
     * {@link #ADMISSION_TIMEOUT}.
     */
    public Optional<Future<Void>> whenOutOfBacklog(LeaseKey key, Principal principal) {
        return inBacklog(key, principal).map(entry -> {
            if (entry.leftBacklog.isEmpty()) {
                entry.leftBacklog = Optional.of(Promise.promise());
                Timers.Timer late = timers.after(ADMISSION_TIMEOUT, () -> failUnsent(entry));
                entry.leftBacklog.get().future().onComplete(left -> late.cancel());
            }
            return entry.leftBacklog.get().future();
        });
    }

    /**
     * Sends the acquire of this lease now, if it is in the backlog, so that a later request can
     * follow it.
     */
    public void admitNow(LeaseKey key, Principal principal) {
        inBacklog(key, principal).ifPresent(backlog::admitNow);
    }

    /**
     * Takes an acquire out of the backlog because its caller cancels it. The acquire fails only in
     * {@link #onCancelled}, because an earlier attempt may have reached the owner by another
     * member.
     *
     * @return what to run if the cancel fails; empty if the backlog has no such acquire
     */
    public Optional<Runnable> cancelInBacklog(LeaseKey key, Principal principal) {
        return inBacklog(key, principal).map(entry -> {
            backlog.leave(entry);
            entry.apply(Transition.CANCEL_UNSENT);
            entry.leftBacklog.ifPresent(Promise::tryComplete);
            return () -> {
                if (entry.attempts == 0 && !entry.isIn(AcquirePhase.ENDED)) {
                    giveUp(entry, LockFailures.unavailable("the request was cancelled; the outcome is unknown"));
                }
            };
        });
    }

    private Optional<PendingAcquire> inBacklog(LeaseKey key, Principal principal) {
        return Optional.ofNullable(backlog.size() == 0 ? null : entries.get(key))
                .filter(entry -> entry.isIn(AcquirePhase.BACKLOG) && principal.mayActFor(entry.request.subject()));
    }

    /**
     * Fails an acquire that was never sent. The error is not {@code timeout}: the lock may be free.
     */
    private void failUnsent(PendingAcquire entry) {
        OperationFailure why = router.isSilent(entry.shard, Call.ATTEMPT_TIMEOUT)
                ? LockFailures.unavailable("the owner of the lock did not respond to earlier requests")
                : capacity.refuse("acquires waiting for their turn at this member: " + backlog.size()
                        + " (expected: fewer, or a longer wait)");
        giveUp(entry, explained(entry, why));
    }

    // ---- Commands and their replies

    private void resend(PendingAcquire entry) {
        entry.apply(Transition.RESEND);
        sendAcquire(entry, replyDeadline(entry));
    }

    private void sendAcquire(PendingAcquire entry, long deadlineNanos) {
        send(entry, deadlineNanos, origin -> {
            entry.attempts++;
            return new LockCommand.Acquire(
                    origin,
                    entry.invocation,
                    entry.request,
                    entry.mayWait,
                    entry.ticket,
                    entry.waitedMillis(ticker.nanoTime()));
        });
    }

    private void send(PendingAcquire entry, long deadlineNanos, Function<AttemptId, LockCommand> command) {
        replaceCall(entry, deadlineNanos, command).onComplete(result -> {
            entry.call = Optional.empty();
            if (result.failed()) {
                onNoReply(entry);
            } else if (entry.isIn(AcquirePhase.WITHDRAWING)) {
                onWithdrawalReply(entry, result.result().reply());
            } else {
                onReply(entry, result.result());
            }
        });
    }

    /** An invocation has one call at a time, so a reply always belongs to its present phase. */
    private Future<Call.Result> replaceCall(
            PendingAcquire entry, long deadlineNanos, Function<AttemptId, LockCommand> command) {
        entry.call.ifPresent(Call::abandon);
        Call call = entry.cause.resume(
                () -> router.call(new Call.Plan(entry.target(), command, () -> deadlineNanos, () -> true)));
        entry.call = Optional.of(call);
        return call.future();
    }

    private void onReply(PendingAcquire entry, Call.Result result) {
        LockReply reply = result.reply();
        switch (reply) {
            case LockReply.Granted granted -> deliver(entry, granted.token(), granted.ttlMillis(), result.sentNanos());
            case LockReply.Renewed confirmed ->
                deliver(entry, confirmed.token(), confirmed.ttlMillis(), result.sentNanos());
            case LockReply.Queued place -> {
                backlog.leave(entry);
                queued.add(entry);
                entry.wasQueued = true;
                entry.ticket = Optional.of(place.ticket());
                entry.apply(Transition.QUEUE);
                if (entry.redirected) {
                    finishRedirect(entry);
                } else if (isOver(entry)) {
                    onWaitOver(entry);
                }
            }
            case LockReply.Refused refused -> onRefused(entry, refused);
            default -> throw new IllegalStateException("reply: " + reply + " (expected: one to an acquire)");
        }
    }

    private void onRefused(PendingAcquire entry, LockReply.Refused refused) {
        boolean lapsed = entry.isIn(AcquirePhase.CONFIRMING) && refused.reason() == Refusal.LOST;
        if (lapsed && (!isOver(entry) || !entry.wasQueued)) {
            // The grant lapsed before the confirmation arrived. The ticket returns the wait to its
            // place in the queue. Even a wait that is over asks again if its lock may be free.
            resend(entry);
        } else if (lapsed) {
            onWaitOver(entry);
        } else if (refused.reason() == Refusal.UNAVAILABLE) {
            // The owner did not apply this attempt, but may have applied one whose reply was lost.
            onNoReply(entry);
        } else if (entry.attempts > 1 && refused.reason() != Refusal.LOST) {
            // The owner may still grant another attempt that is in flight. Without a withdrawal,
            // that lease would block the lock for a whole ttl, and have no holder.
            giveUp(entry, refusal(entry, refused));
        } else {
            end(entry, refusal(entry, refused));
        }
    }

    private void onNoReply(PendingAcquire entry) {
        if (entry.isIn(AcquirePhase.CONFIRMING) && !isOver(entry)) {
            resend(entry);
            return;
        }
        String why = "the owner of the lock did not respond; the outcome is unknown";
        giveUp(entry, explained(entry, LockFailures.unavailable(why)));
    }

    private void deliver(PendingAcquire entry, FencingToken token, long ttlMillis, long sentNanos) {
        remove(entry, Transition.DELIVER);
        if (entry.ticket.isEmpty()) {
            observer.granted(ticker.nanoTime() - entry.callerArrivedNanos);
        } else {
            observeEnd(entry, WaitEnd.GRANTED);
        }
        long waitedMillis = Math.max(0, (sentNanos - entry.callerArrivedNanos) / 1_000_000);
        entry.takeCaller()
                .ifPresent(caller -> caller.complete(new Grant(entry.request, token, ttlMillis, waitedMillis)));
    }

    // ---- In the owner's wait queue

    /**
     * Confirms a grant that the owner made from its wait queue. If the invocation has ended, the
     * coordinator does nothing, and the grant lapses.
     */
    public void onGrantedFromQueue(Push.GrantedFromQueue push) {
        PendingAcquire entry = entries.get(push.key());
        if (entry == null
                || entry.invocation != push.invocation().number()
                || entry.isIn(AcquirePhase.CONFIRMING)
                || entry.isIn(AcquirePhase.WITHDRAWING)) {
            return;
        }
        // The reply with the ticket may have been lost or held back. If the grant lapses, the wait needs the
        // ticket to return to its place.
        entry.ticket = Optional.of(push.ticket());
        confirm(entry, push.token());
    }

    private void confirm(PendingAcquire entry, FencingToken token) {
        entry.apply(Transition.CONFIRM);
        entry.granted = Optional.of(token);
        // A grant that was held back can arrive after the end of a short wait.
        long deadlineNanos = isOver(entry) ? replyDeadline(entry) : ticker.nanoTime() + REPLY_TIMEOUT.toNanos();
        send(entry, deadlineNanos, entry.confirmation(token));
    }

    /**
     * Confirms early, after this member has sent a release of the lock. The first wait here may be
     * the next in the owner's queue, so its confirmation travels with the release. One commit then
     * hands the lock over, where a push and a confirmation would take two rounds to the quorum.
     */
    public void onReleaseSent(LockName lock) {
        queued.first(lock)
                .filter(next -> !closed && next.isIdleInQueue() && !isOver(next))
                .ifPresent(this::confirmEarly);
    }

    /**
     * If the owner has not granted the wait, it refuses the confirmation and keeps the wait queued.
     */
    private void confirmEarly(PendingAcquire entry) {
        Function<AttemptId, LockCommand> confirmation = origin -> {
            entry.earlyConfirmations++;
            return entry.confirmation(FencingToken.NONE).apply(origin); // No token is known yet.
        };
        replaceCall(entry, ticker.nanoTime() + REPLY_TIMEOUT.toNanos(), confirmation)
                .onComplete(result -> {
                    entry.call = Optional.empty();
                    if (result.succeeded() && result.result().reply() instanceof LockReply.Renewed) {
                        onReply(entry, result.result());
                        return;
                    }
                    if (result.succeeded()) {
                        entry.earlyConfirmations--; // The owner refused it: the lock went to another wait.
                    }
                    if (entry.redirected) {
                        finishRedirect(entry);
                    }
                });
    }

    /** Fails a wait that the owner has ended, as when it refuses to take it back in a reclaim. */
    public void onWaitEnded(Push.WaitEnded push) {
        PendingAcquire entry = entries.get(push.key());
        if (entry == null
                // While an acquire is in flight, its reply decides, because that may be a grant.
                || !entry.isIn(AcquirePhase.QUEUED)
                || entry.invocation > push.invocation().number()) {
            return;
        }
        if (entry.isIdleInQueue()) {
            end(entry, LockDocuments.error(push.reason(), push.message()));
        } else {
            // The early confirmation in flight may have got the lease, and its refusal would give
            // no reason. The reply to a new acquire settles both.
            resend(entry);
        }
    }

    // ---- Ending without a lease

    private void onWaitOver(PendingAcquire entry) {
        if (entry.awaitsFirstReply()) {
            // The lock may be free, and then a try would get it. The wait may be shorter than a round
            // trip, or it may have been spent in the backlog.
            return;
        }
        if (entry.attempts == 0) {
            failUnsent(entry);
        } else if (!entry.isIn(AcquirePhase.CONFIRMING) || entry.call.isEmpty()) {
            withdrawUntil(entry, replyDeadline(entry));
        }
        // Otherwise a confirmation is in flight, and the deadline of its call comes soon enough.
    }

    /** Fails the caller at once, and withdraws the invocation if an owner may know of it. */
    private void giveUp(PendingAcquire entry, OperationFailure why) {
        // The caller is failed last. It may retry at once, and that must begin a new invocation.
        observeEnd(entry, WaitEnd.OTHER);
        Optional<Promise<Grant>> caller = entry.takeCaller();
        if (entry.attempts == 0) {
            remove(entry, Transition.FAIL);
        } else {
            withdraw(entry);
        }
        fail(caller, why);
    }

    private void withdraw(PendingAcquire entry) {
        withdrawUntil(entry, ticker.nanoTime() + WITHDRAWAL_TIMEOUT.toNanos());
    }

    /** A caller that still waits gets {@code timeout} only once the owner has acknowledged this. */
    private void withdrawUntil(PendingAcquire entry, long deadlineNanos) {
        entry.stop();
        entry.apply(Transition.WITHDRAW);
        send(entry, deadlineNanos, origin -> new LockCommand.Withdraw(origin, entry.invocation, entry.request.key()));
    }

    private void onWithdrawalReply(PendingAcquire entry, LockReply reply) {
        if (!(reply instanceof LockReply.Cancelled cancelled)) {
            // The owner was too busy for the withdrawal, and an immediate retry would keep it busy.
            entry.timer = Optional.of(timers.after(RETRY_DELAY, () -> withdraw(entry)));
            fail(entry, LockFailures.unavailable("the owner of the lock is too busy; the outcome is unknown"));
            return;
        }
        remove(entry, Transition.FAIL);
        // The lease is not live, so the next acquire needs admission, and a connection for that.
        entry.takeNext().ifPresent(next -> begin(next, Optional.of(entry.connection.orElse(entry))));
        fail(
                entry,
                cancelled.stillExists()
                        ? LockFailures.unavailable("the same leaseId is in use by another caller")
                        : explained(
                                entry, new OperationFailure(ErrorCode.TIMEOUT, "the lock was not granted in time")));
    }

    /** Fails a pending acquire after the owner has acknowledged its caller's cancel. */
    public void onCancelled(LeaseKey key, Principal principal) {
        PendingAcquire entry = entries.get(key);
        if (entry != null && !entry.isIn(AcquirePhase.WITHDRAWING) && principal.mayActFor(entry.request.subject())) {
            end(entry, new OperationFailure(ErrorCode.LOST, "leaseId: " + key.leaseId() + " has ended: cancelled"));
        }
    }

    /**
     * Ends the wait of a caller that is gone. {@code caller} is the future that its acquire
     * returned.
     */
    public void callerGone(LeaseKey key, Future<Grant> caller) {
        assert timers.isCurrent() : "not on the coordination context";
        PendingAcquire entry = entries.get(key);
        if (entry == null) {
            return;
        }
        OperationFailure gone = LockFailures.unavailable("the caller is gone");
        if (isNext(entry, caller)) {
            failNext(entry, gone);
        } else if (isCaller(entry, caller)) {
            if (entry.isIn(AcquirePhase.WITHDRAWING)) {
                fail(entry, gone);
            } else {
                giveUp(entry, gone);
            }
        }
    }

    /**
     * Sends a caller to another member, where it will retry with the same lease id. The coordinator
     * drops a queued wait without withdrawing it, so the wait keeps its place for the 6 s in which
     * an owner expects a reclaim. If a command is in flight, its reply comes first: it may be a
     * grant.
     */
    public void redirect(LeaseKey key, Future<Grant> caller) {
        assert timers.isCurrent() : "not on the coordination context";
        PendingAcquire entry = entries.get(key);
        if (entry != null && isNext(entry, caller)) {
            failNext(entry, tryAnotherMember());
        } else if (entry != null && isCaller(entry, caller)) {
            entry.redirected = true;
            if (entry.isIdleInQueue() || entry.isIn(AcquirePhase.BACKLOG)) {
                finishRedirect(entry);
            }
        }
    }

    private void finishRedirect(PendingAcquire entry) {
        if (entry.earlyConfirmations > 0) {
            // An early confirmation may have reached a grant, which the owner then keeps for its whole
            // time to live. So ask again whether there is one, before the caller is sent away.
            entry.earlyConfirmations = 0;
            entry.apply(Transition.RESEND);
            sendAcquire(entry, ticker.nanoTime() + REPLY_TIMEOUT.toNanos());
        } else {
            end(entry, tryAnotherMember());
        }
    }

    /**
     * Withdraws every pending acquire, because this member is leaving and the callers cannot retry
     * at another one. If {@link #close} cuts a withdrawal short, the owner drops the wait once it
     * gets no more reclaims.
     */
    public void giveUpAll() {
        assert timers.isCurrent() : "not on the coordination context";
        for (PendingAcquire entry : new ArrayList<>(entries.values())) {
            failNext(entry, LockFailures.unavailable("this member is leaving"));
            // A caller that was failed earlier in this loop may have ended its other acquires.
            if (!entry.isIn(AcquirePhase.WITHDRAWING) && !entry.isIn(AcquirePhase.ENDED)) {
                giveUp(entry, LockFailures.unavailable("this member is leaving"));
            }
        }
    }

    public void close() {
        closed = true;
        reclaimer.close();
        List<PendingAcquire> left = new ArrayList<>(entries.values());
        entries.clear();
        for (PendingAcquire entry : left) {
            remove(entry, Transition.FAIL);
            failNext(entry, closing());
            fail(entry, closing());
        }
    }

    private void end(PendingAcquire entry, OperationFailure why) {
        remove(entry, Transition.FAIL);
        fail(entry, why);
    }

    private void remove(PendingAcquire entry, Transition last) {
        entry.apply(last);
        entry.stop();
        backlog.leave(entry);
        queued.remove(entry);
        // The map may already hold a later invocation under the same key.
        if (entries.remove(entry.request.key(), entry)) {
            memory.removePending(entry.request);
        }
        entry.leftBacklog.ifPresent(Promise::tryComplete);
    }

    private void fail(PendingAcquire entry, OperationFailure failure) {
        observeEnd(entry, failure.code() == ErrorCode.TIMEOUT ? WaitEnd.TIMEOUT : WaitEnd.OTHER);
        fail(entry.takeCaller(), failure);
    }

    private static void fail(Optional<Promise<Grant>> caller, OperationFailure failure) {
        caller.ifPresent(promise -> promise.fail(failure));
    }

    private static void failNext(PendingAcquire entry, OperationFailure why) {
        entry.takeNext().ifPresent(next -> next.caller().fail(why));
    }

    private void observeEnd(PendingAcquire entry, WaitEnd end) {
        if (entry.ticket.isPresent() && entry.caller.isPresent()) {
            observer.waited(end, ticker.nanoTime() - entry.callerArrivedNanos);
        }
    }

    /** In its grace period, an owner holds tries back and queues waits, so that is why they fail. */
    private OperationFailure explained(PendingAcquire entry, OperationFailure failure) {
        return graceLeft
                .apply(entry.shard)
                .map(left -> LockFailures.inGrace(failure, left))
                .orElse(failure);
    }

    private boolean isOver(PendingAcquire entry) {
        return entry.isOverAt(ticker.nanoTime());
    }

    /**
     * Counts from the end of the wait, even a past one, so the caller has its response 2 s later.
     */
    private static long replyDeadline(PendingAcquire entry) {
        return entry.deadlineNanos + REPLY_TIMEOUT.toNanos();
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean isCaller(PendingAcquire entry, Future<Grant> caller) {
        return entry.caller.filter(promise -> promise.future() == caller).isPresent();
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean isNext(PendingAcquire entry, Future<Grant> caller) {
        return entry.next
                .filter(next -> next.arrival().caller().future() == caller)
                .isPresent();
    }

    private static OperationFailure refusal(PendingAcquire entry, LockReply.Refused refused) {
        return LockDocuments.error(refused, new Principal(entry.request.subject(), false));
    }

    private static OperationFailure waitingWithOtherArguments(LeaseRequest request) {
        return new OperationFailure(
                ErrorCode.CONFLICT, "leaseId: " + request.key().leaseId() + " is waiting with other arguments");
    }

    private static OperationFailure superseded() {
        return LockFailures.unavailable("the request was retried; the retry gets the response");
    }

    private static OperationFailure tryAnotherMember() {
        return LockFailures.unavailable("this member is leaving; try another one with the same leaseId");
    }

    private static OperationFailure closing() {
        return LockFailures.unavailable("this member is closing");
    }
}
