package dev.carabiner.internal.gateway.ws;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.gateway.limits.ClientRates;
import dev.carabiner.internal.gateway.limits.RenewalCharges;
import dev.carabiner.internal.gateway.ws.QueuedMessage.Kind;
import dev.carabiner.internal.gateway.ws.ReadBackpressure.Reason;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.protocol.RenewalsAndReleases;
import dev.carabiner.internal.protocol.RequestFrame;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Decides when each message of one socket is admitted. It follows the ordering rule (see the page
 * Architecture). A renewal cannot pass an acquire inside TCP, so the intake reads ahead. Renewals
 * and releases normally begin at once, and requests beyond the rate or the {@link InFlightLimit}
 * wait in a {@link SocketBacklog}.
 *
 * <p>A socket borrows only a few rate tokens before it waits for them, so the sockets of one client
 * share the rate fairly. Owned by the event loop of its socket.
 */
final class SocketIntake {
    /** How many queued messages begin before the event loop serves other sockets. */
    private static final int BATCH_LIMIT = 256;
    /**
     * The number of refusals after which reading pauses briefly. A refusal by a full backlog costs
     * no rate token, so the rate does not slow the client down.
     */
    private static final int REFUSAL_LIMIT = 500;

    private static final long REFUSAL_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final Set<String> CANCEL_FIELDS = Set.of("lock", "leaseId", "token");

    private final Subprotocol subprotocol;
    private final SocketPrincipal principal;
    private final ClientRates rates;
    private final ReadBackpressure backpressure;
    private final Outlet outlet;
    private final SocketBacklog backlog;
    /** Messages left unparsed while reading pauses: at most those of one WebSocket message. */
    private final Deque<String> unread = new ArrayDeque<>();

    /** Set until the borrowed rate tokens are due, and briefly after a full batch. */
    private boolean admissionPaused;

    private boolean proceeding;
    private boolean closed;
    private int refusals;
    private int borrowed;

    /** Receives the messages that the intake admits or refuses. */
    interface Outlet {
        /** Whether a further request other than a renewal or release may be in flight. */
        boolean hasRoom();

        void begin(ParsedMessage message, RequestAdmission admission);

        void refuse(Subprotocol.Request request, OperationFailure why);

        /** Runs an action on the event loop of the socket, never early. */
        void after(long nanos, Runnable action);
    }

    SocketIntake(
            Subprotocol subprotocol,
            SocketPrincipal principal,
            SocketLimits limits,
            ReadBackpressure backpressure,
            Outlet outlet) {
        this.subprotocol = subprotocol;
        this.principal = principal;
        this.rates = limits.rates();
        this.backpressure = backpressure;
        this.outlet = outlet;
        this.backlog = new SocketBacklog(limits.backlogs());
    }

    void add(List<String> messages) {
        unread.addAll(messages);
        proceed();
    }

    /** Resumes admission, because a request has completed or the client has read its responses. */
    void onRoom() {
        if (!backlog.isEmpty()) {
            proceed();
        }
    }

    int unreadChars() {
        return unread.isEmpty() ? 0 : unread.stream().mapToInt(String::length).sum();
    }

    boolean hasUnread() {
        return !unread.isEmpty();
    }

    /**
     * Admits and reads messages until neither is possible. A reentrant call returns at once,
     * because the outer call continues the loop.
     */
    void proceed() {
        if (proceeding) {
            return;
        }
        proceeding = true;
        try {
            int begun = 0;
            while (!closed) {
                if (!backlog.isEmpty() && mayAdmit(backlog.first().kind)) {
                    admitFirst();
                    if (++begun >= BATCH_LIMIT) {
                        pauseAdmission(1);
                    }
                } else if (!readNext()) {
                    break;
                }
            }
        } finally {
            proceeding = false;
        }
    }

    /** Refuses overdue acquires, and responds to a queued ping. Called several times a second. */
    void tick(long nowNanos) {
        if (backlog.isEmpty() || backpressure.isHeldFor(Reason.RESPONSES_UNREAD)) {
            return;
        }
        backlog.sweep(nowNanos).forEach(late -> refuse(parse(late.text), backlogFull()));
        backlog.takeEarlyPing().ifPresent(ping -> outlet.begin(parse(ping.text), RequestAdmission.FREE));
        proceed();
    }

    /** Drops the messages that were not admitted. The client retries them after the close. */
    void close() {
        closed = true;
        unread.clear();
        backlog.clear();
        backpressure.release(Reason.BACKLOG_FULL);
    }

    private boolean mayAdmit(Kind kind) {
        return !admissionPaused
                && !backpressure.isHeldFor(Reason.RESPONSES_UNREAD)
                && (kind == Kind.RENEWAL_OR_RELEASE
                        ? !backpressure.isHeldFor(Reason.IN_FLIGHT_FULL)
                        : outlet.hasRoom());
    }

    private void admitFirst() {
        QueuedMessage first = backlog.first();
        backlog.remove(first);
        ParsedMessage message = parse(first.text);
        long queued = first.isAcquire() ? first.queuedMillis(System.nanoTime()) : 0;
        if (first.kind == Kind.WAIT) {
            message.args().put("wait", Math.max(1, first.waitMillis - queued)); // 0 would make it a try.
        }
        payAndBegin(message, new RequestAdmission(1, queued, first.cancelled));
    }

    /** Reads one message, and returns whether that was possible. */
    private boolean readNext() {
        if (backlog.mustPauseReading()) {
            backpressure.hold(Reason.BACKLOG_FULL);
        } else {
            backpressure.release(Reason.BACKLOG_FULL);
        }
        if (unread.isEmpty() || backpressure.isHeld()) {
            return false;
        }
        String text = unread.remove();
        ParsedMessage message = parse(text);
        if (!principal.isAuthenticated()) {
            beginLogin(message, rates.borrow(principal.key(), System.nanoTime()));
        } else if (message.op().equals(RequestFrame.AUTH)) {
            beginLogin(message, rates.borrowLogin(principal.key(), System.nanoTime()));
        } else if (backlog.hasNoRoomFor(text) && !(backlog.isEmpty() && mayAdmit(Kind.OTHER))) {
            refuse(message, backlogFull());
        } else if (RenewalsAndReleases.includes(message.op())) {
            readRenewalOrRelease(text, message);
        } else if (backlog.isEmpty() && mayAdmit(Kind.OTHER)) {
            payAndBegin(message, RequestAdmission.PAID);
        } else {
            queue(text, message);
        }
        return true;
    }

    /**
     * Begins a message of an unauthenticated client, or a further {@code auth}. Neither is queued:
     * if the client sends them too fast, reading pauses.
     */
    private void beginLogin(ParsedMessage message, OptionalLong due) {
        pauseReading(due.orElse(ClientRates.DELAY_LIMIT_NANOS));
        if (due.isPresent()) {
            outlet.begin(message, RequestAdmission.PAID);
        } else {
            refuse(message, rates.tooManyLogins());
        }
    }

    /**
     * Begins a renewal or release at once, unless a queued message names one of its leases or the
     * rate holds it back. A cancel first removes the queued acquires of its lease.
     */
    private void readRenewalOrRelease(String text, ParsedMessage message) {
        if (backlog.isEmpty() && rates.renewalCharges().isEmpty()) {
            outlet.begin(message, RequestAdmission.FREE);
            return;
        }
        long now = System.nanoTime();
        QueuedMessage queued = new QueuedMessage(text, message, now);
        List<QueuedMessage> cancelled =
                endsWait(message) && !queued.leases.isEmpty() ? backlog.takeAcquires(queued.leases.get(0)) : List.of();
        queued.cancelled = cancelled.stream()
                .flatMap(acquire -> parse(acquire.text).request().stream())
                .map(Subprotocol.Request::withoutArgs)
                .toList();
        RenewalCharges.Item item = new RenewalCharges.Item(principal.key(), message.op(), queued.leases);
        if (queued.leases.stream().noneMatch(backlog::containsLease)
                && rates.renewalCharges()
                        .map(charges -> charges.tryPass(item, now))
                        .orElse(true)) {
            outlet.begin(message, new RequestAdmission(0, 0, queued.cancelled));
        } else if (RenewalsAndReleases.renews(message.op())
                || isOfLiveLease(queued)
                || queued.leases.stream().noneMatch(backlog::hasOrdinaryAcquire)) {
            backlog.addUrgent(queued);
        } else {
            backlog.add(queued); // No lease yet: its acquire must not pass other acquires.
        }
    }

    /** A cancel with a token ends only that grant, and one with an unknown field ends nothing. */
    private static boolean endsWait(ParsedMessage message) {
        return message.op().equals(Op.LOCK_CANCEL.label())
                && message.args().getValue("token") == null
                && CANCEL_FIELDS.containsAll(message.args().fieldNames());
    }

    private void queue(String text, ParsedMessage message) {
        QueuedMessage queued = new QueuedMessage(text, message, System.nanoTime());
        if (queued.isAcquire() && backlog.isFull()) {
            if (++refusals % REFUSAL_LIMIT == 0) {
                pauseReading(REFUSAL_DELAY_NANOS);
            }
            refuse(message, backlogFull());
        } else if (queued.isAcquire() && isOfLiveLease(queued)) {
            backlog.addUrgent(queued); // An acquire of a live lease renews it.
        } else if (message.op().equals(Op.CLUSTER_HEALTH.label()) && outlet.hasRoom()) {
            backlog.addUrgent(queued); // Without its response, a client takes a slow member for dead.
        } else {
            backlog.add(queued);
        }
    }

    private static OperationFailure backlogFull() {
        return LockFailures.saturated("requests: too many queued on this socket (expected: fewer at once)");
    }

    private boolean isOfLiveLease(QueuedMessage message) {
        return !message.leases.isEmpty()
                && rates.renewalCharges()
                        .filter(charges -> charges.isLive(principal.key(), message.leases.get(0)))
                        .isPresent();
    }

    private void payAndBegin(ParsedMessage message, RequestAdmission admission) {
        OptionalLong due = rates.borrow(principal.key(), System.nanoTime());
        long nanos = due.orElse(ClientRates.DELAY_LIMIT_NANOS);
        if (nanos == 0
                || nanos >= ClientRates.DELAY_LIMIT_NANOS
                || ++borrowed >= rates.borrowLimitOf(principal.key())) {
            borrowed = 0;
            pauseAdmission(nanos);
        }
        if (due.isPresent()) {
            outlet.begin(message, admission);
        } else {
            refuse(message, rates.tooMany(principal.key()));
            admission.cancelled().forEach(acquire -> outlet.refuse(acquire, backlogFull()));
        }
    }

    /** Refuses a request. An invalid message has none, and gets its own error instead. */
    private void refuse(ParsedMessage message, OperationFailure why) {
        message.request()
                .ifPresentOrElse(
                        request -> outlet.refuse(request, why), () -> outlet.begin(message, RequestAdmission.FREE));
    }

    /** Pauses admission from the backlog. Reading continues, so renewals still pass. */
    private void pauseAdmission(long nanos) {
        if (nanos > 0 && !admissionPaused) {
            admissionPaused = true;
            outlet.after(nanos, () -> {
                admissionPaused = false;
                proceed();
            });
        }
    }

    private void pauseReading(long nanos) {
        if (nanos > 0) {
            backpressure.hold(Reason.TOO_FAST);
            outlet.after(nanos, () -> backpressure.release(Reason.TOO_FAST));
        }
    }

    private ParsedMessage parse(String text) {
        return ParsedMessage.of(subprotocol, text);
    }
}
