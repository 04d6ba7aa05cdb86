package dev.carabiner.client;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.base.text.OwnJson;
import dev.carabiner.internal.holder.lease.Outage;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.protocol.BadRequests;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.protocol.RequestFrame;
import io.vertx.core.json.EncodeException;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/**
 * Sends the pending calls as the connection has room for them, and gives them up in time. Owned by the
 * context of the link.
 */
final class CallSender {
    /** The id of the ping of {@link SendWindow}. The ids of calls begin at 1. */
    static final long PING_ID = 0;

    private static final String PING =
            OwnJson.text(new JsonObject().put("id", PING_ID).put("op", RequestFrame.PING));

    private final Ticker ticker;
    private final int frameBytes;
    private final Calls calls;
    private final Connection connection;
    private final Link link;
    private final OwnerMove move;

    /** What the sender must know of the link as a whole. */
    interface Link {
        /** Why the link has ended, if it has. */
        Optional<OperationFailure> over();

        Optional<Outage> outage();

        /** The message for a call that is given up now. */
        String noResponse();
    }

    CallSender(LinkLoop loop, int frameBytes, Calls calls, Connection connection, Link link) {
        this.ticker = loop.ticker();
        this.frameBytes = frameBytes;
        this.calls = calls;
        this.connection = connection;
        this.link = link;
        this.move = new OwnerMove(loop, connection, calls, this::sendBacklog);
    }

    OwnerMove move() {
        return move;
    }

    /** Takes a call of the user or the holder. It fails if too many are pending. */
    void add(Request request) {
        admit(request, true);
    }

    /** Takes one of the client's own requests, which that limit does not affect. */
    void addUnbounded(Request request) {
        admit(request, false);
    }

    private void admit(Request request, boolean bounded) {
        Optional<OperationFailure> over = link.over();
        if (over.isPresent()) {
            request.fail(over.get());
            return;
        }
        long id;
        try {
            id = bounded ? calls.add(request) : calls.addUnbounded(request);
        } catch (OperationFailure refused) {
            request.fail(refused);
            return;
        }
        move.admitted(request);
        if (connection.isUp()) {
            sendBacklog();
        } else {
            // A call that can never be sent fails now, and not when there is a socket.
            var _ = messageOrRefuse(id, request, ticker.nanoTime());
            if (request.acquires() || request.renews() || request.isForCounter()) {
                connection.reconnectSoon(ticker.nanoTime());
            }
        }
    }

    /** Sends as many calls as the window has room for. */
    void sendBacklog() {
        move.moveIfDrained();
        // A refused caller may run at once, and a write may end the socket.
        while (connection.isUp() && !move.holdsBackNextCall()) {
            Optional<Map.Entry<Long, Request>> next = calls.takeNext();
            if (next.isEmpty()) {
                break;
            }
            send(next.get().getKey(), next.get().getValue());
        }
        if (connection.isUp() && calls.takePing()) {
            connection.send(PING);
        }
        if (!calls.holdsBackRetries()) {
            connection.retriesSent();
        }
    }

    private void send(long id, Request request) {
        long now = ticker.nanoTime();
        if (request.isTooLateToSendAt(now)) {
            calls.remove(id).ifPresent(this::giveUp);
            return;
        }
        messageOrRefuse(id, request, now).ifPresent(message -> {
            request.sent(now);
            connection.send(message);
        });
    }

    /** The message of a call; empty if it has none that a member would take, and has failed. */
    private Optional<String> messageOrRefuse(long id, Request request, long nowNanos) {
        String message;
        try {
            message = request.message(id, nowNanos, connection.announced().holdingBytes());
        } catch (EncodeException noJson) {
            // If this exception propagated, the calls behind this one would not be sent.
            calls.remove(id).ifPresent(call -> call.fail(BadRequests.because("args", "not JSON", "JSON values")));
            return Optional.empty();
        }
        if (isTooLong(message)) {
            calls.remove(id).ifPresent(this::refuseAsTooLong);
            return Optional.empty();
        }
        return Optional.of(message);
    }

    private boolean isTooLong(String message) {
        // A UTF-16 unit takes at most three bytes, so most messages need no exact count.
        return message.length() > frameBytes / 3 && message.getBytes(StandardCharsets.UTF_8).length > frameBytes;
    }

    private void refuseAsTooLong(Request request) {
        request.fail(new OperationFailure(
                ErrorCode.TOO_LARGE,
                "args: a request of " + request.length() + " characters (expected: at most " + frameBytes
                        + " bytes, and no more than the member accepts)"));
    }

    /** Fails the calls that must not go over the next socket. */
    void onDown(CloseReason closeReason) {
        calls.removeUnrepeatable()
                .forEach(call -> call.fail(
                        LockFailures.unavailable(call.op() + " may or may not have been executed: " + closeReason)));
        if (closeReason.isTooBig()) {
            // One call was too long, probably the longest. It would end the next socket too.
            calls.removeLongest().ifPresent(this::refuseAsTooLong);
        }
    }

    /** Gives up the calls whose time is over, and resumes the paused ones; called periodically. */
    void tick(long nowNanos) {
        calls.removeOverAt(nowNanos).forEach(this::giveUp);
        // Sent later, they would have effects that nobody wants any more.
        link.outage()
                .ifPresent(outage -> calls.removeWaitsOverAt(outage, nowNanos).forEach(this::giveUp));
        calls.resumeAt(nowNanos);
        sendBacklog(); // Messages may have waited for one that was given up.
    }

    private void giveUp(Request call) {
        call.fail(LockFailures.unavailable(link.noResponse()));
    }

    /** Fails all pending calls. */
    void close(OperationFailure failure) {
        move.endSearch();
        calls.removeIf(call -> true).forEach(call -> call.fail(failure));
    }
}
