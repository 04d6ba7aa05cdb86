package dev.carabiner.client;

import dev.carabiner.internal.ports.Timers;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the socket that the client has left, if there is one. When it is cut, its member withdraws the
 * client's waits. If that reached the owner before the waits arrived through the next member, they would
 * lose their places. So the client cuts it only after the next socket has had time to carry them.
 *
 * <p>A socket also stays while it owes responses to at-most-once calls, because no other member can give
 * those. That holds even if the client leaves the next member too. Owned by the context of the link.
 */
final class AbandonedSocket implements MemberSocket.Listener {
    private static final System.Logger LOG = System.getLogger(AbandonedSocket.class.getName());

    /** How long the socket stays open after its successor has carried all retries. */
    private static final Duration CUT_DELAY = Duration.ofSeconds(1);

    /**
     * How long it has for its at-most-once calls: as long as a member pursues a change of a counter. If its
     * host has failed, later messages to the same entities wait for this time.
     */
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(6);

    private static final CloseReason NO_RESPONSE =
            CloseReason.broken("the client has left the member, which has not responded since");

    private final Timers timers;
    private final ConnectionListener listener;
    private final Map<MemberSocket, Drain> drains = new HashMap<>();

    private Optional<MemberSocket> kept = Optional.empty();
    private Optional<Timers.Timer> cutTimer = Optional.empty();

    private record Drain(DrainingSocket calls, Timers.Timer timeout) {}

    AbandonedSocket(Timers timers, ConnectionListener listener) {
        this.timers = timers;
        this.listener = listener;
    }

    /** Takes over the current socket with its at-most-once calls, and releases the one before it. */
    void keep(MemberSocket socket) {
        release();
        kept = Optional.of(socket);
        socket.reportTo(this);
        listener.abandoning()
                .ifPresent(calls -> drains.put(
                        socket, new Drain(calls, timers.after(DRAIN_TIMEOUT, () -> endDrain(socket, NO_RESPONSE)))));
    }

    boolean exists() {
        return kept.isPresent();
    }

    /** Records that the current socket has carried every call that this one had carried. */
    void retriesSent() {
        if (kept.isPresent() && cutTimer.isEmpty()) {
            cutTimer = Optional.of(timers.after(CUT_DELAY, this::release));
        }
    }

    /** Cuts all sockets now. The calls that they owe fail with an unknown outcome. */
    void cut() {
        release();
        List.copyOf(drains.keySet()).forEach(socket -> endDrain(socket, NO_RESPONSE));
    }

    /** No wait needs the kept socket any more. */
    private void release() {
        cutTimer.ifPresent(Timers.Timer::cancel);
        cutTimer = Optional.empty();
        kept.filter(socket -> !drains.containsKey(socket)).ifPresent(MemberSocket::cut);
        kept = Optional.empty();
    }

    private void endDrain(MemberSocket socket, CloseReason closeReason) {
        Drain drain = drains.remove(socket);
        if (drain != null) {
            drain.timeout().cancel();
            if (kept.filter(socket::equals).isEmpty()) {
                socket.cut();
            }
            drain.calls().ended(socket, closeReason);
        }
    }

    @Override
    public void opened(MemberSocket socket) {}

    @Override
    public void onMessage(MemberSocket socket, String text) {
        ServerMessage message;
        try {
            message = ServerMessage.parse(text);
        } catch (IllegalArgumentException garbled) {
            LOG.log(Level.DEBUG, "an abandoned socket has sent an invalid message", garbled);
            return;
        }
        Drain drain = drains.get(socket);
        if (drain != null && drain.calls().takes(message)) {
            if (drain.calls().isSettled()) {
                endDrain(socket, NO_RESPONSE);
            }
        } else if (message instanceof ServerMessage.Result result) {
            listener.onLateResult(result);
        }
    }

    @Override
    public void ended(MemberSocket socket, CloseReason closeReason) {
        endDrain(socket, closeReason);
    }
}
