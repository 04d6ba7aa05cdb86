package dev.carabiner.client;

import dev.carabiner.internal.ports.Timers;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Keeps the socket that the client has left, if there is one. When it is cut, its member withdraws the
 * client's waits. If that reached the owner before the waits arrived through the next member, they would
 * lose their places. So the client cuts it only after the next socket has had time to carry them.
 * Owned by the context of the link.
 */
final class AbandonedSocket implements MemberSocket.Listener {
    private static final System.Logger LOG = System.getLogger(AbandonedSocket.class.getName());

    /** How long the socket stays open after its successor has carried all retries. */
    private static final Duration CUT_DELAY = Duration.ofSeconds(1);

    private final Timers timers;
    private final Consumer<ServerMessage.Result> onLateResult;

    private Optional<MemberSocket> kept = Optional.empty();
    private Optional<Timers.Timer> cutTimer = Optional.empty();

    AbandonedSocket(Timers timers, Consumer<ServerMessage.Result> onLateResult) {
        this.timers = timers;
        this.onLateResult = onLateResult;
    }

    /** Takes over a socket, and cuts the one before it. */
    void keep(MemberSocket socket) {
        cut();
        kept = Optional.of(socket);
        socket.reportTo(this);
    }

    boolean exists() {
        return kept.isPresent();
    }

    /** Records that the current socket has carried every call that this one had carried. */
    void retriesSent() {
        if (kept.isPresent() && cutTimer.isEmpty()) {
            cutTimer = Optional.of(timers.after(CUT_DELAY, this::cut));
        }
    }

    void cut() {
        cutTimer.ifPresent(Timers.Timer::cancel);
        cutTimer = Optional.empty();
        kept.ifPresent(MemberSocket::cut);
        kept = Optional.empty();
    }

    @Override
    public void opened(MemberSocket socket) {}

    @Override
    public void onMessage(MemberSocket socket, String text) {
        try {
            if (ServerMessage.parse(text) instanceof ServerMessage.Result result) {
                onLateResult.accept(result);
            }
        } catch (IllegalArgumentException garbled) {
            LOG.log(Level.DEBUG, "an abandoned socket has sent an invalid message", garbled);
        }
    }

    @Override
    public void ended(MemberSocket socket, CloseReason closeReason) {}
}
