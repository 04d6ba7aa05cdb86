package dev.carabiner.internal.lock.coordinator;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.lock.LockObserver;
import dev.carabiner.internal.lock.LockObserver.WaitEnd;
import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.LockSettings;
import dev.carabiner.internal.lock.Shards;
import dev.carabiner.internal.lock.documents.RefusalErrors;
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
import java.util.function.Predicate;

/**
 * Acquires leases for the callers of one member, and keeps their waits. A wait costs memory, never
 * a thread: the coordinator asks the owner, keeps the ticket that the owner gives it, reclaims all
 * its waits every 2 s, and confirms what the owner grants from the queue.
 *
 * <p>The coordinator never undoes a grant that it has delivered. Once it has given an invocation
 * up, it never delivers a grant for it, and repeats the withdrawal until an owner has
 * acknowledged it.
 */
public final class LockCoordinator {
    /** The longest time, beyond its {@code wait}, that a caller waits for a reliable answer. */
    public static final Duration ANSWER_TIMEOUT = Duration.ofMillis(1_800);

    /** How long a try or a short wait waits for its turn. The rest of {@link #ANSWER_TIMEOUT} is for the owner. */
    private static final Duration TURN_TIMEOUT = Duration.ofMillis(1_200);

    /** Pause before the coordinator repeats a withdrawal that the owner was too busy to take. */
    private static final Duration RETRY_DELAY = Duration.ofMillis(100);
    /**
     * Duration of one round of a withdrawal. Rounds are repeated until an owner acknowledges one.
     */
    private static final Duration WITHDRAWAL_TIMEOUT = Duration.ofSeconds(30);

    private final LockRouter router;
    private final Ticker ticker;
    private final Timers timers;
    private final Shards shards;
    private final Capacity capacity;
    private final AcquireBacklog backlog;
    private final WaitMemory memory;
    private final LockObserver observer;

    private final WaitReclaimer reclaims;

    // Owned by the coordination context.
    private final Map<LeaseKey, PendingAcquire> entries = new LinkedHashMap<>();
    private final QueuedAcquires queued = new QueuedAcquires();
    private long lastInvocation;
    private boolean closed;

    public LockCoordinator(
            LockPorts ports, LockRouter router, Shards shards, LockSettings settings, WaitMemory memory) {
        this.memory = memory;
        this.router = router;
        this.ticker = ports.ticker();
        this.timers = ports.timers();
        this.shards = shards;
        this.capacity = new Capacity(ticker, settings.waitersPerMember(), memory);
        this.backlog = new AcquireBacklog(ticker, timers, settings, this::admitted);
        this.observer = ports.observer();
        this.reclaims = new WaitReclaimer(
                ports, router, entries.values(), settings.limits().bulk());
    }

    public void start() {
        reclaims.start();
    }

    /**
     * Withdraws every acquire that is still pending, because this member is leaving and their
     * callers cannot find them again at another member. If {@link #close} cuts a withdrawal short,
     * the wait stays in its queue until the owner misses its reclaims.
     */
    public void giveUpAll() {
        assert timers.isCurrent() : "not on the coordination context";
        for (PendingAcquire entry : new ArrayList<>(entries.values())) {
            dropNext(entry, LockFailures.unavailable("this member is leaving"));
            if (entry.phase != PendingAcquire.Phase.WITHDRAWING) {
                giveUp(entry, LockFailures.unavailable("this member is leaving"));
            }
        }
    }

    public void close() {
        closed = true;
        reclaims.close();
        List<PendingAcquire> left = new ArrayList<>(entries.values());
        entries.clear();
        for (PendingAcquire entry : left) {
            remove(entry);
            dropNext(entry, closing());
            fail(entry, closing());
        }
    }

    private static OperationFailure closing() {
        return LockFailures.unavailable("this member is closing");
    }

    public int waiting() {
        return entries.size();
    }

    /** Returns how many acquires wait at this member for their turn. */
    public int backlog() {
        return backlog.size();
    }

    /** Returns how long the oldest caller of this member has waited, apart from those of some locks. */
    public Duration oldestWait(Predicate<LockName> leftOut) {
        return entries.values().stream()
                .filter(entry -> entry.caller.isPresent()
                        && !leftOut.test(entry.request.key().lock()))
                .findFirst()
                .map(entry -> Duration.ofNanos(ticker.nanoTime() - entry.sinceNanos))
                .orElse(Duration.ZERO);
    }

    public Capacity capacity() {
        return capacity;
    }

    /**
     * Acquires a lease, and waits for it if necessary.
     *
     * @return the grant, or a failure that is always an {@link OperationFailure}; completes at the
     *     latest 2 s after the end of the wait
     */
    public Future<Grant> acquire(LeaseRequest request, long waitMillis) {
        return acquire(request, waitMillis, Optional.of(this));
    }

    /** The same, in turns with the acquires of other connections. */
    public Future<Grant> acquireInTurn(LeaseRequest request, long waitMillis, Object connection) {
        return acquire(request, waitMillis, Optional.of(connection));
    }

    /** The same, for a lease that is known to be live. That renews it, so it waits for no turn. */
    public Future<Grant> acquireAgain(LeaseRequest request, long waitMillis) {
        return acquire(request, waitMillis, Optional.empty());
    }

    private Future<Grant> acquire(LeaseRequest request, long waitMillis, Optional<Object> connection) {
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
        Promise<Grant> caller = Promise.promise();
        long now = ticker.nanoTime();
        if (entry == null) {
            begin(newEntry(request, now, caller, router.current().take()), waitMillis, connection);
        } else if (entry.phase == PendingAcquire.Phase.WITHDRAWING) {
            askNext(entry, request, waitMillis, now, caller);
        } else {
            repeat(entry, request, caller, now, waitMillis);
        }
        return caller.future();
    }

    private PendingAcquire newEntry(
            LeaseRequest request, long arrivedNanos, Promise<Grant> caller, CurrentRequest.Taken cause) {
        return new PendingAcquire(
                ++lastInvocation, request, shards.of(request.key().lock()), arrivedNanos, caller, cause);
    }

    private void begin(PendingAcquire entry, long waitMillis, Optional<Object> connection) {
        entries.put(entry.request.key(), entry);
        memory.addPending(entry.request);
        entry.renews = connection.isEmpty();
        if (connection.isPresent()) {
            entry.connection = connection.get();
            backlog.enter(entry);
        }
        waitUntil(entry, entry.sinceNanos, waitMillis);
        if (entry.phase == PendingAcquire.Phase.ASKING) {
            ask(entry);
        }
    }

    private void admitted(PendingAcquire entry) {
        capacity.admitted(entry.sinceNanos);
        entry.delayed = true;
        watchWait(entry);
        ask(entry);
        entry.followers.ifPresent(Promise::tryComplete);
    }

    /**
     * Tells when a request for this lease id can be sent without passing its acquire; empty if now.
     * That is soon: an acquire that holds up such a request waits for its turn no longer than a try.
     */
    public Optional<Future<Void>> turnOf(LeaseKey key, Principal principal) {
        return inBacklog(key, principal).map(entry -> {
            if (entry.followers.isEmpty()) {
                entry.followers = Optional.of(Promise.promise());
                Timers.Timer late = timers.after(TURN_TIMEOUT, () -> missedItsTurn(entry));
                entry.followers.get().future().onComplete(left -> late.cancel());
            }
            return entry.followers.get().future();
        });
    }

    /**
     * Takes an acquire out of the backlog because its holder cancels it. Its caller hears of that in
     * {@link #cancelled}: only the owner knows what an earlier copy has come to.
     *
     * @return what to run if the cancel fails; empty if the backlog has no such acquire
     */
    public Optional<Runnable> cancelling(LeaseKey key, Principal principal) {
        return inBacklog(key, principal).map(entry -> {
            backlog.leave(entry);
            entry.followers.ifPresent(Promise::tryComplete);
            return () -> {
                if (entry.copies == 0) {
                    giveUp(entry, LockFailures.unavailable("the request was cancelled; the outcome is unknown"));
                }
            };
        });
    }

    private Optional<PendingAcquire> inBacklog(LeaseKey key, Principal principal) {
        return Optional.ofNullable(backlog.size() == 0 ? null : entries.get(key))
                .filter(entry ->
                        entry.phase == PendingAcquire.Phase.BACKLOG && principal.speaksFor(entry.request.subject()));
    }

    /** Ends an acquire that was never sent. The lock may be free, so the caller hears of no time-out. */
    private void missedItsTurn(PendingAcquire entry) {
        giveUp(
                entry,
                router.isSilent(entry.shard, Call.ATTEMPT_TIMEOUT)
                        ? LockFailures.unavailable("the owner of the lock did not respond to earlier requests")
                        : capacity.refuse("acquires waiting for their turn at this member: " + backlog.size()
                                + " (expected: fewer, or a longer wait)"));
    }

    /**
     * Keeps a request back while the last invocation under its lease id is still being withdrawn.
     * That invocation may have had other arguments, and may still be granted. The next one must not
     * ask before it is over, or the owner would answer it with the other's grant.
     */
    private void askNext(
            PendingAcquire entry, LeaseRequest request, long waitMillis, long nowNanos, Promise<Grant> caller) {
        if (entry.next.filter(next -> !next.request().equals(request)).isPresent()) {
            caller.fail(waitingWithOtherArguments(request));
            return;
        }
        dropNext(entry, madeAgain());
        Duration bound = ANSWER_TIMEOUT.plusMillis(waitMillis);
        Timers.Timer timer = timers.after(
                bound,
                () -> dropNext(
                        entry,
                        LockFailures.unavailable("an earlier request under this leaseId is still being undone")));
        entry.next = Optional.of(new PendingAcquire.Next(
                request, waitMillis, nowNanos, caller, router.current().take(), timer));
    }

    private static OperationFailure waitingWithOtherArguments(LeaseRequest request) {
        return new OperationFailure(
                ErrorCode.CONFLICT, "leaseId: " + request.key().leaseId() + " is waiting with other arguments");
    }

    private static OperationFailure madeAgain() {
        return LockFailures.unavailable("the request was retried; the retry gets the response");
    }

    private static void dropNext(PendingAcquire entry, OperationFailure why) {
        entry.takeNext().ifPresent(next -> next.caller().fail(why));
    }

    /**
     * Takes a repeat of a request that is still pending. The answer goes to the caller that
     * asked last.
     */
    private void repeat(PendingAcquire entry, LeaseRequest request, Promise<Grant> caller, long now, long waitMillis) {
        if (!entry.request.equals(request)) {
            caller.fail(waitingWithOtherArguments(request));
            return;
        }
        Optional<Promise<Grant>> former = entry.takeCaller();
        entry.caller = Optional.of(caller);
        entry.leaving = false; // The new caller may stay.
        entry.callerNanos = now;
        entry.cause = router.current().take();
        waitUntil(entry, now, waitMillis);
        // Send a new attempt, so that the answer belongs to a message sent after this caller
        // arrived: its lease counts from that message. Besides, the attempt under way may be one
        // that does not wait, while this caller would wait.
        if (entry.phase == PendingAcquire.Phase.ASKING) {
            ask(entry);
        } else if (entry.phase == PendingAcquire.Phase.CONFIRMING) {
            entry.granted.ifPresent(token -> confirm(entry, token));
        } else if (entry.call.isPresent()) {
            confirmEarly(entry);
        }
        fail(former, madeAgain());
    }

    private void waitUntil(PendingAcquire entry, long now, long waitMillis) {
        entry.mayWait |= waitMillis > 0;
        entry.deadlineNanos = now + waitMillis * 1_000_000;
        watchWait(entry);
    }

    private void watchWait(PendingAcquire entry) {
        entry.timer.ifPresent(Timers.Timer::cancel);
        entry.timer = Optional.empty();
        long now = ticker.nanoTime();
        long leftNanos = Math.max(0, entry.deadlineNanos - now);
        if (entry.phase == PendingAcquire.Phase.BACKLOG) {
            leftNanos = Math.max(leftNanos, entry.callerNanos + TURN_TIMEOUT.toNanos() - now);
        } else if (!entry.mayWait) {
            return;
        }
        entry.timer = Optional.of(timers.after(Duration.ofNanos(leftNanos), () -> waitIsOver(entry)));
    }

    private void ask(PendingAcquire entry) {
        askUntil(entry, entry.deadlineNanos + ANSWER_TIMEOUT.toNanos());
    }

    private void askUntil(PendingAcquire entry, long deadlineNanos) {
        entry.phase = PendingAcquire.Phase.ASKING;
        start(entry, deadlineNanos, origin -> acquire(entry, origin));
    }

    private LockCommand acquire(PendingAcquire entry, AttemptId origin) {
        entry.copies++;
        return new LockCommand.Acquire(
                origin,
                entry.invocation,
                entry.request,
                entry.mayWait,
                entry.ticket,
                entry.waitedMillis(ticker.nanoTime()));
    }

    private Future<Call.Result> send(
            PendingAcquire entry, long deadlineNanos, Function<AttemptId, LockCommand> command) {
        entry.call.ifPresent(Call::abandon);
        Call call = entry.cause.resume(
                () -> router.call(new Call.Plan(entry.target(), command, deadlineNanos, () -> true)));
        entry.call = Optional.of(call);
        return call.future();
    }

    private void start(PendingAcquire entry, long deadlineNanos, Function<AttemptId, LockCommand> command) {
        send(entry, deadlineNanos, command).onComplete(answered -> {
            entry.call = Optional.empty();
            if (answered.failed()) {
                unanswered(entry);
            } else if (entry.phase == PendingAcquire.Phase.WITHDRAWING) {
                withdrawn(entry, answered.result().reply());
            } else {
                answered(entry, answered.result());
            }
        });
    }

    private void answered(PendingAcquire entry, Call.Result answered) {
        LockReply reply = answered.reply();
        if (reply instanceof LockReply.Granted granted) {
            deliver(entry, granted.token(), granted.ttlMillis(), answered.sentNanos());
        } else if (reply instanceof LockReply.Renewed renewed) {
            deliver(entry, renewed.token(), renewed.ttlMillis(), answered.sentNanos());
        } else if (reply instanceof LockReply.Queued place) {
            backlog.leave(entry);
            queued.add(entry);
            entry.ticket = Optional.of(place.ticket());
            entry.phase = PendingAcquire.Phase.QUEUED;
            if (entry.leaving) {
                drop(entry);
            } else if (entry.delayed && isOver(entry)) {
                waitIsOver(entry);
            }
        } else if (reply instanceof LockReply.Refused refused) {
            refused(entry, refused);
        } else {
            throw new IllegalStateException("an answer to another question: " + reply);
        }
    }

    private void refused(PendingAcquire entry, LockReply.Refused refused) {
        boolean lapsed = entry.phase == PendingAcquire.Phase.CONFIRMING && refused.reason() == Refusal.LOST;
        if (lapsed && !isOver(entry)) {
            // The grant lapsed before the confirmation arrived, but the wait is not over: it
            // returns to its place in the queue.
            ask(entry);
        } else if (lapsed) {
            waitIsOver(entry);
        } else if (refused.reason() == Refusal.UNAVAILABLE) {
            // The owner did not take this attempt. It may have taken an earlier one whose answer
            // was lost.
            unanswered(entry);
        } else if (entry.copies > 1 && refused.reason() != Refusal.LOST) {
            // Another copy is still on its way, and the owner may grant it although it refused this
            // one. The lease would then block the lock for a whole ttl without a holder, so
            // withdraw it.
            giveUp(entry, refusal(entry, refused));
        } else {
            remove(entry);
            fail(entry, refusal(entry, refused));
        }
    }

    private static OperationFailure refusal(PendingAcquire entry, LockReply.Refused refused) {
        return RefusalErrors.of(refused, new Principal(entry.request.subject(), false));
    }

    private boolean isOver(PendingAcquire entry) {
        return entry.isOverAt(ticker.nanoTime());
    }

    private void unanswered(PendingAcquire entry) {
        if (entry.phase == PendingAcquire.Phase.CONFIRMING && !isOver(entry)) {
            ask(entry);
            return;
        }
        giveUp(entry, LockFailures.unavailable("the owner of the lock did not respond; the outcome is unknown"));
    }

    private void deliver(PendingAcquire entry, FencingToken token, long ttlMillis, long sentNanos) {
        remove(entry);
        if (entry.ticket.isEmpty()) {
            observer.granted(ticker.nanoTime() - entry.callerNanos);
        } else {
            noteEnd(entry, WaitEnd.GRANTED);
        }
        long waitedMillis = Math.max(0, (sentNanos - entry.callerNanos) / 1_000_000);
        Optional<Promise<Grant>> caller = entry.takeCaller();
        caller.ifPresent(promise -> promise.complete(new Grant(entry.request, token, ttlMillis, waitedMillis)));
    }

    private void waitIsOver(PendingAcquire entry) {
        if (entry.awaitsFirstAnswer()) {
            // The lock may be free. Under lasting overload, each turn comes just before the end of the
            // wait, and withdrawing then would grant nothing at all.
            return;
        }
        if (entry.copies == 0) {
            missedItsTurn(entry);
        } else if (entry.phase != PendingAcquire.Phase.CONFIRMING || entry.call.isEmpty()) {
            // Count from the end of the wait, which may be in the past: the caller gets its answer
            // within two seconds of that end.
            withdrawUntil(entry, entry.deadlineNanos + ANSWER_TIMEOUT.toNanos());
        }
        // Otherwise the owner has granted the lock and the confirmation is on its way. The
        // confirmation has a deadline of its own, which is soon enough.
    }

    /**
     * Gives the invocation up and tells the caller at once, without waiting for the owner's answer
     * to the withdrawal.
     */
    private void giveUp(PendingAcquire entry, OperationFailure why) {
        // Withdraw first, then tell the caller: it may ask again at once, and that must begin an
        // invocation of its own.
        noteEnd(entry, WaitEnd.OTHER);
        Optional<Promise<Grant>> caller = entry.takeCaller();
        if (entry.copies == 0) {
            remove(entry);
        } else {
            withdraw(entry);
        }
        fail(caller, why);
    }

    /**
     * Gives the invocation up. If it still has a caller, the caller gets its answer once an owner
     * has acknowledged the withdrawal.
     */
    private void withdraw(PendingAcquire entry) {
        withdrawUntil(entry, ticker.nanoTime() + WITHDRAWAL_TIMEOUT.toNanos());
    }

    private void withdrawUntil(PendingAcquire entry, long deadlineNanos) {
        entry.stop();
        entry.phase = PendingAcquire.Phase.WITHDRAWING;
        start(entry, deadlineNanos, origin -> new LockCommand.Withdraw(origin, entry.invocation, entry.request.key()));
    }

    private void withdrawn(PendingAcquire entry, LockReply reply) {
        if (!(reply instanceof LockReply.Cancelled cancelled)) {
            // The owner was too busy to take the withdrawal. Asking again at once would
            // keep it busy.
            fail(entry, LockFailures.unavailable("the owner of the lock is too busy; the outcome is unknown"));
            entry.timer = Optional.of(timers.after(RETRY_DELAY, () -> withdraw(entry)));
            return;
        }
        remove(entry);
        entry.takeNext()
                .ifPresent(next -> begin(
                        newEntry(next.request(), next.arrivedNanos(), next.caller(), next.cause()),
                        next.waitMillis(),
                        Optional.of(entry.connection)));
        fail(
                entry,
                cancelled.stands()
                        ? LockFailures.unavailable("the same leaseId is in use by another caller")
                        : new OperationFailure(ErrorCode.TIMEOUT, "the lock was not granted in time"));
    }

    private void remove(PendingAcquire entry) {
        entry.stop();
        backlog.leave(entry);
        queued.remove(entry);
        // The map may already hold a later invocation under the same key.
        if (entries.remove(entry.request.key(), entry)) {
            memory.removePending(entry.request);
        }
        entry.followers.ifPresent(Promise::tryComplete);
    }

    private void noteEnd(PendingAcquire entry, WaitEnd end) {
        if (entry.ticket.isPresent() && entry.caller.isPresent()) {
            observer.waited(end, ticker.nanoTime() - entry.callerNanos);
        }
    }

    private void fail(PendingAcquire entry, OperationFailure failure) {
        noteEnd(entry, failure.code() == ErrorCode.TIMEOUT ? WaitEnd.TIMEOUT : WaitEnd.OTHER);
        fail(entry.takeCaller(), failure);
    }

    private static void fail(Optional<Promise<Grant>> caller, OperationFailure failure) {
        caller.ifPresent(promise -> promise.fail(failure));
    }

    /**
     * Ends the wait of a caller that is gone. {@code caller} is the future that the caller got when
     * it asked.
     */
    public void callerGone(LeaseKey key, Future<Grant> caller) {
        assert timers.isCurrent() : "not on the coordination context";
        PendingAcquire entry = entries.get(key);
        if (entry == null) {
            return;
        }
        OperationFailure gone = LockFailures.unavailable("the caller is gone");
        if (isNext(entry, caller)) {
            dropNext(entry, gone);
        } else if (entry.caller.filter(promise -> promise.future() == caller).isPresent()) {
            if (entry.phase == PendingAcquire.Phase.WITHDRAWING) {
                fail(entry, gone);
            } else {
                giveUp(entry, gone);
            }
        }
    }

    private static boolean isNext(PendingAcquire entry, Future<Grant> caller) {
        return entry.next.filter(next -> next.caller().future() == caller).isPresent();
    }

    /**
     * Lets go of a caller that is being sent to another member, where it will ask with the same
     * lease id. The coordinator drops a queued wait without withdrawing it, so the owner keeps its
     * place for as long as that of any wait that is not reclaimed. If an acquire or a confirmation
     * is under way, the coordinator waits for its answer first, for that may be a lease.
     */
    public void letGo(LeaseKey key, Future<Grant> caller) {
        assert timers.isCurrent() : "not on the coordination context";
        PendingAcquire entry = entries.get(key);
        if (entry != null && isNext(entry, caller)) {
            dropNext(entry, askAnother());
            return;
        }
        if (entry == null
                || entry.caller.filter(promise -> promise.future() == caller).isEmpty()) {
            return;
        }
        entry.leaving = true;
        if (entry.isAtRest() || entry.phase == PendingAcquire.Phase.BACKLOG) {
            drop(entry);
        }
    }

    private void drop(PendingAcquire entry) {
        if (entry.earlyConfirmations > 0) {
            // A confirmed grant would not lapse, so find out whether there is one.
            entry.earlyConfirmations = 0;
            askUntil(entry, ticker.nanoTime() + ANSWER_TIMEOUT.toNanos());
        } else {
            remove(entry);
            fail(entry, askAnother());
        }
    }

    private static OperationFailure askAnother() {
        return LockFailures.unavailable("this member is leaving; try another one with the same leaseId");
    }

    /**
     * Ends a pending acquire that its holder has cancelled; the owner has already
     * acknowledged that.
     */
    public void cancelled(LeaseKey key, Principal principal) {
        PendingAcquire entry = entries.get(key);
        if (entry != null
                && entry.phase != PendingAcquire.Phase.WITHDRAWING
                && principal.speaksFor(entry.request.subject())) {
            remove(entry);
            fail(entry, new OperationFailure(ErrorCode.LOST, "leaseId: " + key.leaseId() + " has ended: cancelled"));
        }
    }

    /**
     * Confirms a grant that the owner made from its queue. If the invocation is no longer here, the
     * grant lapses by itself.
     */
    public void grantedFromQueue(Push.GrantedFromQueue push) {
        PendingAcquire entry = entries.get(push.key());
        if (entry == null
                || entry.invocation != push.invocation().number()
                || entry.phase == PendingAcquire.Phase.CONFIRMING
                || entry.phase == PendingAcquire.Phase.WITHDRAWING) {
            return;
        }
        // The answer that carried the ticket may have been lost. If the grant lapses, the wait
        // needs the ticket to return to its place.
        boolean late = entry.awaitsFirstAnswer() && isOver(entry);
        entry.ticket = Optional.of(push.ticket());
        if (late) {
            waitIsOver(entry);
        } else {
            confirm(entry, push.token());
        }
    }

    private void confirm(PendingAcquire entry, FencingToken token) {
        entry.phase = PendingAcquire.Phase.CONFIRMING;
        entry.granted = Optional.of(token);
        start(entry, ticker.nanoTime() + ANSWER_TIMEOUT.toNanos(), entry.confirmation(token));
    }

    /**
     * Notes that a release of this lock has just been sent. The first wait for it here may be the next
     * in the queue, so its confirmation travels with the release. That saves a round to the majority,
     * and tells the owner the same as a later one: this coordinator lives, and still has the wait.
     */
    public void releases(LockName lock) {
        queued.first(lock)
                .filter(next -> !closed && next.isAtRest() && !isOver(next))
                .ifPresent(this::confirmEarly);
    }

    /** The wait stays in the queue, whatever comes of this. */
    private void confirmEarly(PendingAcquire entry) {
        Function<AttemptId, LockCommand> confirmation = origin -> {
            entry.earlyConfirmations++;
            return entry.confirmation(FencingToken.NONE).apply(origin);
        };
        send(entry, ticker.nanoTime() + ANSWER_TIMEOUT.toNanos(), confirmation).onComplete(answered -> {
            entry.call = Optional.empty();
            if (answered.succeeded() && answered.result().reply() instanceof LockReply.Renewed) {
                answered(entry, answered.result());
                return;
            }
            if (answered.succeeded()) {
                entry.earlyConfirmations--;
            }
            if (entry.leaving) {
                drop(entry);
            }
        });
    }

    /** Ends a wait that the owner refused when the coordinator reclaimed it. */
    public void waitEnded(Push.WaitEnded push) {
        PendingAcquire entry = entries.get(push.key());
        if (entry == null
                // While an acquire is under way, its answer decides: it may be a grant.
                || entry.phase != PendingAcquire.Phase.QUEUED
                || entry.invocation > push.invocation().number()) {
            return;
        }
        if (entry.isAtRest()) {
            remove(entry);
            fail(entry, RefusalErrors.of(push.reason(), push.message()));
        } else {
            ask(entry); // The early confirmation may have met a grant, and its refusal would not tell why not.
        }
    }

    /** Returns the reclaimer, which tells owners what waits at this coordinator. */
    public WaitReclaimer reclaims() {
        return reclaims;
    }
}
