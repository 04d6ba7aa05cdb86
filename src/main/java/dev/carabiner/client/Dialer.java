package dev.carabiner.client;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.vertx.HostNames;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Tries one address after another, with pauses, until a socket is open. Owned by the context of the link.
 */
final class Dialer implements MemberSocket.Listener {
    private static final System.Logger LOG = System.getLogger(Dialer.class.getName());

    /** How long a connection must have lasted for its end to start a new series of tries. */
    private static final Duration STABLE_PERIOD = Duration.ofSeconds(1);

    /** The least time between two rounds of reconnects that calls trigger during an outage. */
    private static final Duration RECONNECT_SOON_INTERVAL = Duration.ofSeconds(2);

    private sealed interface Phase {}

    /** Waits for the next try. Slow dials may go on meanwhile. */
    private record Pausing(Timers.Timer timer) implements Phase {}

    /** Resolves the host of this socket, or waits for its handshake. */
    private record Dialing(MemberSocket socket) implements Phase {}

    /** The connection has a socket, or is closed. */
    private record Idle() implements Phase {}

    /** Takes over each socket that has opened. */
    interface Successor extends MemberSocket.Listener {
        /** Whether the next dial may begin beside a slow one. */
        boolean allowsOverlap();
    }

    private final LinkLoop loop;
    private final ClientOptions options;
    private final AddressRotation rotation;
    private final Authentication authentication;
    private final MemberApproval approval;
    private final Successor successor;
    private final ConnectionListener listener;
    private final SocketClients sockets;
    private final SlowDials slowDials;

    private Phase phase = new Idle();
    private Optional<CloseReason> lastCloseReason = Optional.empty();
    private long reconnectSoonNanos;

    /** Where a proxy has swallowed the subprotocol, if the client can do without it. */
    private final Set<Address> withoutSubprotocol = new HashSet<>();

    Dialer(
            LinkLoop loop,
            ClientOptions options,
            AddressRotation rotation,
            Authentication authentication,
            MemberApproval approval,
            Successor successor,
            ConnectionListener listener) {
        this.loop = loop;
        this.options = options;
        this.rotation = rotation;
        this.authentication = authentication;
        this.approval = approval;
        this.successor = successor;
        this.listener = listener;
        this.sockets = new SocketClients(loop.vertx(), loop.ticker(), options);
        this.slowDials = new SlowDials(loop.timers());
    }

    void start() {
        reconnectSoonNanos = loop.ticker().nanoTime();
        connect();
    }

    SocketClients sockets() {
        return sockets;
    }

    Optional<CloseReason> lastCloseReason() {
        return lastCloseReason;
    }

    private void connect() {
        phase = new Idle();
        guarded(this::attempt);
    }

    /** Runs a step of connecting, and schedules the next attempt if the step throws. */
    private void guarded(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error thrown) {
            Optional<CloseReason> reason = Optional.of(CloseReason.broken(thrown.toString()));
            if (!reason.equals(lastCloseReason)) {
                LOG.log(Level.WARNING, "connecting to " + rotation.current() + " has failed", thrown);
            }
            lastCloseReason = reason;
            stop();
            pause(rotation.moveOn(false));
            listener.failed(ClientState.CONNECTING, LockFailures.unavailable("connecting has failed: " + thrown));
            listener.threw(thrown);
        }
    }

    private void attempt() {
        Optional<OperationFailure> unusable = authentication.refresh();
        if (unusable.isPresent()) {
            listener.refused(unusable.get());
            return;
        }
        Address address = rotation.current();
        MemberSocket socket = sockets.begin(address, this);
        phase = new Dialing(socket);
        // Resolved for each try, because the members behind a name change.
        HostNames.resolveAll(loop.context(), address.host())
                .onSuccess(resolved -> {
                    if (isDialing(socket)) {
                        guarded(() -> dial(socket, rotation.choose(resolved)));
                    }
                })
                .onFailure(unknown -> ended(socket, CloseReason.of(unknown)));
    }

    private boolean isDialing(MemberSocket socket) {
        return phase instanceof Dialing dialing && dialing.socket().equals(socket);
    }

    private void dial(MemberSocket socket, String ip) {
        socket.connect(
                ip,
                authentication.options(),
                withoutSubprotocol.contains(socket.address()) ? List.of() : Discovery.SUBPROTOCOLS);
        rotation.overlapDelay()
                .filter(delay -> isDialing(socket) && successor.allowsOverlap())
                .ifPresent(delay -> slowDials.takeAfter(delay, socket, () -> {
                    var _ = rotation.moveOn(false); // The delay was the pause.
                    connect();
                }));
    }

    @Override
    public void opened(MemberSocket socket) {
        if (slowDials.remove(socket)) {
            stop();
            rotation.moveTo(socket.address(), socket.ip());
        }
        phase = new Idle();
        slowDials.cutAll();
        socket.reportTo(successor);
        successor.opened(socket);
    }

    /** A socket has no message before it opens, and reports to the successor from then on. */
    @Override
    public void onMessage(MemberSocket socket, String text) {}

    @Override
    public void ended(MemberSocket gone, CloseReason closeReason) {
        if (isDialing(gone)) {
            retry(gone, closeReason, false);
        } else if (slowDials.remove(gone)) {
            lastCloseReason = Optional.of(closeReason);
            closeReason
                    .refusal(gone.address())
                    .filter(refused -> approval.believesRefusalOf(gone.address()))
                    .ifPresent(this::onSlowRefusal);
        }
    }

    private void onSlowRefusal(OperationFailure refusal) {
        if (authentication.givesUpAfter(
                refusal, rotation.triesPerRound(), loop.ticker().nanoTime())) {
            listener.refused(refusal);
        } else {
            listener.failed(ClientState.UNAUTHENTICATED, refusal);
        }
    }

    /**
     * Tries the next address after a pause, unless the client gives up its credential.
     *
     * @param wasUp whether the socket has carried calls
     */
    void retry(MemberSocket gone, CloseReason closeReason, boolean wasUp) {
        long now = loop.ticker().nanoTime();
        phase = new Idle();
        slowDials.cancelTaking();
        if (approval.toleratesNoWelcome() && closeReason.toString().contains("Invalid subprotocol")) {
            withoutSubprotocol.add(gone.address());
        }
        lastCloseReason = Optional.of(closeReason);
        LOG.log(wasUp ? Level.INFO : Level.DEBUG, "{0}: {1}", gone.address(), closeReason);
        Optional<OperationFailure> refusal = closeReason
                .refusal(gone.address())
                .filter(refused -> wasUp || approval.believesRefusalOf(gone.address()));
        if (refusal.isEmpty()) {
            authentication.onOtherFailure(rotation.triesPerRound(), now);
        } else if (authentication.givesUpAfter(refusal.get(), rotation.triesPerRound(), now)) {
            listener.refused(refusal.get());
            return;
        }
        if (wasUp) {
            reconnectSoonNanos = now;
            if (gone.age(now).compareTo(STABLE_PERIOD) > 0) {
                rotation.restartRounds();
            }
        }
        pause(rotation.moveOn(wasUp && closeReason.isGoingAway()));
        if (refusal.isPresent()) {
            listener.failed(ClientState.UNAUTHENTICATED, refusal.get());
        } else if (wasUp || !authentication.isRefused()) {
            listener.failed(ClientState.CONNECTING, LockFailures.unavailable(gone.address() + ": " + closeReason));
        }
    }

    private void pause(Duration length) {
        phase = new Pausing(loop.timers().after(Duration.ofMillis(Math.max(1, length.toMillis())), this::connect));
    }

    /** Ends a long pause for an urgent call, and tries all members: the cluster may be back. */
    void reconnectSoon(long nowNanos) {
        if (phase instanceof Pausing && nowNanos - reconnectSoonNanos >= RECONNECT_SOON_INTERVAL.toNanos()) {
            reconnectSoonNanos = nowNanos;
            stop();
            rotation.restartRounds();
            pause(Duration.ZERO);
        }
    }

    /** Ends the dials that take too long, and a pause once a refused credential is replaced; called periodically. */
    void tick(long nowNanos) {
        slowDials.cutIf(socket -> isTooSlow(socket, nowNanos));
        if (phase instanceof Dialing dialing && isTooSlow(dialing.socket(), nowNanos)) {
            dialing.socket().end(CloseReason.broken(silence()));
        } else if (authentication.hasReplacement()) {
            reconnectSoon(nowNanos);
        }
    }

    /** The reason for leaving a member that says nothing. */
    String silence() {
        return "silent for " + options.silence().toMillis() + " ms";
    }

    /** Whether this socket should be open by now. */
    private boolean isTooSlow(MemberSocket socket, long nowNanos) {
        // The first handshake of a JVM on a busy host takes seconds, and starting over gains little.
        Duration limit = options.silence().multipliedBy(rotation.hasOthers() ? 1 : 2);
        return socket.age(nowNanos).compareTo(limit) > 0;
    }

    /** Ends all tries. */
    void close() {
        slowDials.cutAll();
        stop();
    }

    private void stop() {
        if (phase instanceof Pausing pausing) {
            pausing.timer().cancel();
        } else if (phase instanceof Dialing dialing) {
            dialing.socket().cut();
        }
        phase = new Idle();
    }
}
