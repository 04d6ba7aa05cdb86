package dev.carabiner.internal.gateway.ws;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.gateway.ClientRates;
import dev.carabiner.internal.gateway.UpkeepCharges;
import dev.carabiner.internal.gateway.ws.QueuedMessage.Kind;
import dev.carabiner.internal.gateway.ws.ReadBackpressure.Reason;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.protocol.RequestFrame;
import dev.carabiner.internal.protocol.Upkeep;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Decides when each message of one socket is carried out. Nothing overtakes inside TCP, so it reads
 * ahead: {@link Upkeep} passes at once, and what exceeds the rate or the {@link InFlightLimit} waits
 * in a {@link SocketBacklog}. A socket borrows only a few tokens at a time, so the sockets of a client take
 * turns. Owned by the event loop of its socket.
 */
final class SocketIntake {
    /** How many queued messages begin before the event loop serves other sockets. */
    private static final int BATCH_LIMIT = 256;
    /** Refusals at the bound take no token, so reading pauses briefly after so many. */
    private static final int REFUSAL_LIMIT = 500;

    private static final long REFUSAL_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    /** What a wait keeps, however late its turn comes: enough to be granted a free lock. */
    private static final long LEAST_WAIT_MILLIS = 500;

    private static final Set<String> CANCEL_FIELDS = Set.of("lock", "leaseId", "token");

    private final Subprotocol subprotocol;
    private final SocketPrincipal principal;
    private final ClientRates rates;
    private final ReadBackpressure backpressure;
    private final Outlet outlet;
    private final SocketBacklog backlog;
    /** Messages that arrived with others while reading is paused: at most those of one WebSocket message. */
    private final Deque<String> unread = new ArrayDeque<>();

    /** Set until the borrowed tokens are due. */
    private boolean resting;

    private boolean busy;
    private boolean closed;
    private int refusals;
    private int borrowed;

    /** Where messages go when their turn has come. */
    interface Outlet {
        /** Whether a further request that is not upkeep may be in flight. */
        boolean hasRoom();

        void begin(ParsedMessage message, RequestTurn turn);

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

    /** Goes on with the backlog, because a request has been answered or the peer has caught up. */
    void onRoom() {
        if (!backlog.isEmpty()) {
            proceed();
        }
    }

    boolean hasUnread() {
        return !unread.isEmpty();
    }

    /** Does all that can be done now. A call from within does nothing: the outer one goes on. */
    void proceed() {
        if (busy) {
            return;
        }
        busy = true;
        try {
            int begun = 0;
            while (!closed) {
                if (!backlog.isEmpty() && mayBegin(backlog.first().kind)) {
                    beginFirst();
                    if (++begun >= BATCH_LIMIT) {
                        rest(1);
                    }
                } else if (!readNext()) {
                    break;
                }
            }
        } finally {
            busy = false;
        }
    }

    /** Answers what must not queue any longer; called several times a second. */
    void tick(long nowNanos) {
        if (backlog.isEmpty() || backpressure.isHeldFor(Reason.ANSWERS_UNREAD)) {
            return;
        }
        backlog.sweep(nowNanos).forEach(late -> refuse(parse(late.text), crowded()));
        backlog.takeEarlyPing().ifPresent(ping -> outlet.begin(parse(ping.text), RequestTurn.FREE));
        proceed();
    }

    /** Drops what has not begun. The end of the socket tells the client to send it again. */
    void close() {
        closed = true;
        unread.clear();
        backlog.clear();
        backpressure.release(Reason.BACKLOG_FULL);
    }

    private boolean mayBegin(Kind kind) {
        return !resting
                && !backpressure.isHeldFor(Reason.ANSWERS_UNREAD)
                && (kind == Kind.UPKEEP ? !backpressure.isHeldFor(Reason.REQUESTS_UNDER_WAY) : outlet.hasRoom());
    }

    private void beginFirst() {
        QueuedMessage first = backlog.first();
        backlog.remove(first);
        ParsedMessage message = parse(first.text);
        long queued = first.acquires() ? first.queuedMillis(System.nanoTime()) : 0;
        if (first.kind == Kind.WAIT) {
            message.args()
                    .put("wait", Math.max(Math.min(first.waitMillis, LEAST_WAIT_MILLIS), first.waitMillis - queued));
        }
        payAndBegin(message, new RequestTurn(1, queued, first.cancelled));
    }

    /** Reads one message, and returns whether that was possible. */
    private boolean readNext() {
        if (backlog.isOverfull()) {
            backpressure.hold(Reason.BACKLOG_FULL);
        } else {
            backpressure.release(Reason.BACKLOG_FULL);
        }
        if (unread.isEmpty() || backpressure.isHeld()) {
            return false;
        }
        String text = unread.remove();
        ParsedMessage message = parse(text);
        if (!principal.isKnown()) {
            beginLogin(message, rates.borrow(principal.key(), System.nanoTime()));
        } else if (message.op().equals(RequestFrame.AUTH)) {
            beginLogin(message, rates.borrowLogin(principal.key(), System.nanoTime()));
        } else if (Upkeep.includes(message.op())) {
            readUpkeep(text, message);
        } else if (backlog.isEmpty() && mayBegin(Kind.OTHER)) {
            payAndBegin(message, RequestTurn.PAID);
        } else {
            queue(text, message);
        }
        return true;
    }

    /** Nothing is read ahead for a stranger, or for a client that sends credentials too fast. */
    private void beginLogin(ParsedMessage message, OptionalLong due) {
        pause(due.orElse(ClientRates.DELAY_LIMIT_NANOS));
        if (due.isPresent()) {
            outlet.begin(message, RequestTurn.PAID);
        } else {
            refuse(message, rates.tooManyLogins());
        }
    }

    private void readUpkeep(String text, ParsedMessage message) {
        if (backlog.isEmpty() && rates.upkeep().isEmpty()) {
            outlet.begin(message, RequestTurn.FREE);
            return;
        }
        long now = System.nanoTime();
        QueuedMessage upkeep = new QueuedMessage(text, message, now);
        List<QueuedMessage> cancelled =
                endsWait(message) && !upkeep.leases.isEmpty() ? backlog.takeAcquires(upkeep.leases.get(0)) : List.of();
        upkeep.cancelled = cancelled.stream()
                .flatMap(acquire -> parse(acquire.text).request().stream())
                .map(Subprotocol.Request::withoutArgs)
                .toList();
        UpkeepCharges.Item item = new UpkeepCharges.Item(principal.key(), message.op(), upkeep.leases);
        if (upkeep.leases.stream().noneMatch(backlog::names)
                && rates.upkeep().map(charges -> charges.tryPass(item, now)).orElse(true)) {
            outlet.begin(message, new RequestTurn(0, 0, upkeep.cancelled));
        } else if (Upkeep.renews(message.op())
                || isOfLiveLease(upkeep)
                || upkeep.leases.stream().noneMatch(backlog::awaitsAcquire)) {
            backlog.addUrgent(upkeep);
        } else {
            backlog.add(upkeep); // There is no lease yet, and its acquire must not pass the others.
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
        if (queued.acquires() && backlog.isFull()) {
            if (++refusals % REFUSAL_LIMIT == 0) {
                pause(REFUSAL_DELAY_NANOS);
            }
            refuse(message, crowded());
        } else if (queued.acquires() && isOfLiveLease(queued)) {
            backlog.addUrgent(queued); // A repeat renews the lease.
        } else {
            backlog.add(queued);
        }
    }

    private static OperationFailure crowded() {
        return LockFailures.saturated("requests: too many queued on this socket (expected: fewer at once)");
    }

    private boolean isOfLiveLease(QueuedMessage message) {
        return !message.leases.isEmpty()
                && rates.upkeep()
                        .filter(charges -> charges.isLive(principal.key(), message.leases.get(0)))
                        .isPresent();
    }

    private void payAndBegin(ParsedMessage message, RequestTurn turn) {
        OptionalLong due = rates.borrow(principal.key(), System.nanoTime());
        long nanos = due.orElse(ClientRates.DELAY_LIMIT_NANOS);
        if (nanos == 0 || nanos >= ClientRates.DELAY_LIMIT_NANOS || ++borrowed >= rates.turnOf(principal.key())) {
            borrowed = 0;
            rest(nanos);
        }
        if (due.isPresent()) {
            outlet.begin(message, turn);
        } else {
            refuse(message, rates.tooMany(principal.key()));
            turn.cancelled().forEach(acquire -> outlet.refuse(acquire, crowded()));
        }
    }

    /** A message without a request gets the response that it would have got anyway. */
    private void refuse(ParsedMessage message, OperationFailure why) {
        message.request()
                .ifPresentOrElse(request -> outlet.refuse(request, why), () -> outlet.begin(message, RequestTurn.FREE));
    }

    /** Holds the backlog back, while reading goes on. */
    private void rest(long nanos) {
        if (nanos > 0 && !resting) {
            resting = true;
            outlet.after(nanos, () -> {
                resting = false;
                proceed();
            });
        }
    }

    private void pause(long nanos) {
        if (nanos > 0) {
            backpressure.hold(Reason.TOO_FAST);
            outlet.after(nanos, () -> backpressure.release(Reason.TOO_FAST));
        }
    }

    private ParsedMessage parse(String text) {
        return ParsedMessage.of(subprotocol, text);
    }
}
