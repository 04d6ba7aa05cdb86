package dev.carabiner.client;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.LeavingEvent;
import dev.carabiner.internal.protocol.LockFailures;
import dev.carabiner.internal.protocol.WelcomeDocument;
import dev.carabiner.internal.vertx.HostNames;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Keeps one socket open at a time, to one member after another. All methods run on the context of
 * the link, which owns the state.
 */
final class Connection implements MemberSocket.Listener {
    private static final System.Logger LOG = System.getLogger(Connection.class.getName());

    /** How long a connection must have lasted for its end to start a new series of tries. */
    private static final Duration STABLE_PERIOD = Duration.ofSeconds(1);

    /** A member that leaves closes its socket before this time, unless its host has failed. */
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(15);

    /** The least time between two rounds of reconnects that calls trigger during an outage. */
    private static final Duration RECONNECT_SOON_INTERVAL = Duration.ofSeconds(2);

    private final Vertx vertx;
    private final Ticker ticker;
    private final Timers timers;
    private final ClientOptions options;
    private final Authentication authentication;
    private final AddressRotation rotation;
    private final User user;
    private final SocketClients sockets;
    private final SlowDials slowDials;
    private final Discovery discovery;
    private final MemberApproval approval;
    private final AbandonedSocket abandoned;

    private Optional<MemberSocket> current = Optional.empty();
    private FailoverPolicy failover = new FailoverPolicy(() -> announced().takesTimeouts());
    private boolean up;

    /** False once a proxy has swallowed the subprotocol, if the client can do without it. */
    private boolean offersSubprotocol = true;

    private Announcements announced;

    private Optional<CloseReason> lastCloseReason = Optional.empty();
    private Optional<Timers.Timer> retryTimer = Optional.empty();
    private long reconnectSoonNanos;

    /** Receives the events of a connection. */
    interface User {
        /** A socket is open, and nothing has been sent over it yet. */
        void up();

        /** The member has sent its {@code welcome}. */
        void welcomed();

        /** A message has arrived. */
        void onMessage(ServerMessage message);

        /** The abandoned socket has brought a result after all. */
        default void onLateResult(ServerMessage.Result result) {}

        /** The member leaves. Returns the listener for the rest of its socket; {@link #down} follows. */
        MemberSocket.Listener leaving(LeavingEvent event);

        /** The socket is gone. Its calls get no response, and may have been carried out. */
        void down(CloseReason closeReason);

        /** The client has no usable socket, and keeps trying. */
        void failed(ClientState state, OperationFailure why);

        /** The client gives up its credential; there will be no further socket. */
        void refused(OperationFailure refusal);

        /** An attempt to connect has thrown, as when a library lacks a class. Another one will follow. */
        void threw(Throwable cause);
    }

    /** Each {@code nowNanos} that the methods take must be a time of the ticker of {@code loop}. */
    Connection(LinkLoop loop, ClientOptions options, Credentials credentials, AddressRotation rotation, User user) {
        this.vertx = loop.vertx();
        this.ticker = loop.ticker();
        this.timers = loop.timers();
        this.options = options;
        this.announced = new Announcements(options.frame());
        this.authentication =
                new Authentication(options, credentials, loop.embedder().isPresent());
        this.rotation = rotation;
        this.user = user;
        this.sockets = new SocketClients(vertx, ticker, options);
        this.abandoned = new AbandonedSocket(timers, user::onLateResult);
        this.slowDials = new SlowDials(timers);
        this.discovery = new Discovery(Address.allOf(options));
        this.approval = new MemberApproval(loop, options, discovery);
    }

    /** Begins to connect. */
    void open() {
        reconnectSoonNanos = ticker.nanoTime();
        connect();
    }

    private void connect() {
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
            current.ifPresent(MemberSocket::cut);
            current = Optional.empty();
            lastCloseReason = reason;
            connectAfter(rotation.moveOn(false));
            user.failed(ClientState.CONNECTING, LockFailures.unavailable("connecting has failed: " + thrown));
            user.threw(thrown);
        }
    }

    private void attempt() {
        Optional<OperationFailure> unusable = authentication.refresh();
        if (unusable.isPresent()) {
            user.refused(unusable.get());
            return;
        }
        Address address = rotation.current();
        MemberSocket socket = sockets.begin(address, this);
        current = Optional.of(socket);
        // Resolved for each try, because the members behind a name change.
        HostNames.resolveAll(vertx.getOrCreateContext(), address.host())
                .onSuccess(resolved -> {
                    if (isCurrent(socket)) {
                        guarded(() -> dial(socket, rotation.choose(resolved)));
                    }
                })
                .onFailure(unknown -> ended(socket, CloseReason.of(unknown)));
    }

    private void dial(MemberSocket socket, String ip) {
        socket.connect(ip, authentication.options(), offersSubprotocol ? Discovery.offered(options) : List.of());
        // A member that the client has abandoned may be nearer than the healthy ones, and win each race.
        rotation.overlapDelay()
                .filter(delay -> isCurrent(socket) && !abandoned.exists())
                .ifPresent(delay -> slowDials.takeAfter(delay, socket, () -> {
                    current = Optional.empty();
                    Duration unused = rotation.moveOn(false); // The delay was the pause.
                    connect();
                }));
    }

    boolean isUp() {
        return up;
    }

    /** What the member has announced; nothing unless the connection is up. */
    Announcements announced() {
        return up ? announced : new Announcements(options.frame());
    }

    /** The member at the other end; empty while no socket is open. */
    Optional<Address> member() {
        return current.filter(socket -> up).map(MemberSocket::address);
    }

    /** How the last socket, or the last attempt to open one, ended; empty if none has ended yet. */
    Optional<CloseReason> lastCloseReason() {
        return lastCloseReason;
    }

    /** Sends a message over the current socket; there must be one. */
    void send(String text) {
        current.ifPresent(socket -> socket.send(text));
    }

    @Override
    public void opened(MemberSocket fresh) {
        if (slowDials.remove(fresh)) {
            retryTimer.ifPresent(Timers.Timer::cancel);
            retryTimer = Optional.empty();
            switchTo(fresh);
        }
        slowDials.cutAll();
        if (isCurrent(fresh) && approval.trusts(fresh.address())) {
            use(fresh);
        }
    }

    private void switchTo(MemberSocket socket) {
        current.ifPresent(MemberSocket::cut);
        current = Optional.of(socket);
        rotation.moveTo(socket.address(), socket.ip());
    }

    private void use(MemberSocket fresh) {
        up = true;
        failover = new FailoverPolicy(() -> announced().takesTimeouts());
        authentication.onUp();
        LOG.log(Level.DEBUG, "connected to {0}", fresh.address());
        user.up();
    }

    /** Records that the current socket has carried every call that an earlier one had carried. */
    void retriesSent() {
        if (up) {
            abandoned.retriesSent();
        }
    }

    @Override
    public void onMessage(MemberSocket from, String text) {
        ServerMessage message;
        try {
            message = ServerMessage.parse(text);
        } catch (IllegalArgumentException garbled) {
            leave("it sent an invalid message: " + garbled.getMessage());
            return;
        }
        if (message instanceof ServerMessage.Event event && Discovery.EVENTS.contains(event.name())) {
            announced.add(event);
            if (Boolean.FALSE.equals(event.data().getValue("authenticated"))) {
                if (!up) {
                    from.end(CloseReason.NO_CREDENTIAL); // No welcome will come.
                    return;
                }
                user.failed(
                        ClientState.UNAUTHENTICATED,
                        new OperationFailure(ErrorCode.UNAUTHENTICATED, from.address() + " requires a credential"));
            }
            if (event.name().equals(Discovery.WELCOME)) {
                welcomed(from, event.data());
            }
        } else if (message instanceof ServerMessage.Event event && event.name().equals(LeavingEvent.NAME)) {
            LeavingEvent.parse(event.data()).ifPresent(leaving -> drain(from, leaving));
        } else if (message instanceof ServerMessage.Event event && event.name().equals(WelcomeDocument.MEMBERS)) {
            if (up && options.discovering()) {
                rotation.replace(discovery.addresses(from.address(), event.data(), authentication.hasCredential()));
            }
        } else if (message.respondsTo(HealthProbe.ID)) {
            if (failover.onProbeResponse(message)) {
                onResponse(true);
            }
        } else if (up) {
            user.onMessage(message);
        }
    }

    private void drain(MemberSocket socket, LeavingEvent leaving) {
        socket.reportTo(user.leaving(leaving));
        timers.after(DRAIN_TIMEOUT, () -> socket.end(CloseReason.LEAVING));
        moveOn(socket, CloseReason.LEAVING);
    }

    private void welcomed(MemberSocket from, JsonObject welcome) {
        authentication.onWelcome();
        user.welcomed();
        if (!approval.isOwnCluster(from.address(), welcome)) {
            leave("it is a member of another cluster");
            return;
        }
        if (options.discovering() && isCurrent(from)) {
            rotation.replace(discovery.addresses(from.address(), welcome, authentication.hasCredential()));
        }
        if (!up) {
            useIfApproved(from, welcome);
        }
    }

    private void useIfApproved(MemberSocket socket, JsonObject welcome) {
        approval.approve(welcome).onComplete(verdict -> {
            if (isCurrent(socket) && verdict.succeeded()) {
                use(socket);
            } else if (isCurrent(socket)) {
                leave(String.valueOf(verdict.cause().getMessage()));
            }
        });
    }

    @Override
    public void ended(MemberSocket gone, CloseReason closeReason) {
        if (isCurrent(gone)) {
            moveOn(gone, closeReason);
        } else if (slowDials.remove(gone)) {
            lastCloseReason = Optional.of(closeReason);
            closeReason
                    .refusal(gone.address())
                    .filter(refused -> discovery.isGiven(gone.address()))
                    .ifPresent(this::onSlowRefusal);
        }
    }

    private void onSlowRefusal(OperationFailure refusal) {
        if (givesUpAfter(refusal)) {
            user.refused(refusal);
        } else {
            user.failed(ClientState.UNAUTHENTICATED, refusal);
        }
    }

    private boolean isCurrent(MemberSocket one) {
        return current.filter(socket -> socket == one).isPresent();
    }

    private void moveOn(MemberSocket gone, CloseReason closeReason) {
        boolean wasUp = up;
        slowDials.cancelTaking();
        announced = new Announcements(options.frame());
        up = false;
        offersSubprotocol &= !approval.trustsAll() || !closeReason.toString().contains("Invalid subprotocol");
        current = Optional.empty();
        lastCloseReason = Optional.of(closeReason);
        LOG.log(wasUp ? Level.INFO : Level.DEBUG, "{0}: {1}", gone.address(), closeReason);
        // A discovered address that refuses the handshake may belong to anyone, or reject the name.
        Optional<OperationFailure> refusal =
                closeReason.refusal(gone.address()).filter(refused -> wasUp || discovery.isGiven(gone.address()));
        if (refusal.isEmpty()) {
            authentication.onOtherFailure(rotation.triesPerRound(), ticker.nanoTime());
        } else if (givesUpAfter(refusal.get())) {
            user.refused(refusal.get());
            return;
        }
        if (refusal.isPresent()) {
            user.failed(ClientState.UNAUTHENTICATED, refusal.get());
        } else if (wasUp || !authentication.isRefused()) {
            user.failed(ClientState.CONNECTING, LockFailures.unavailable(gone.address() + ": " + closeReason));
        }
        if (wasUp && gone.age(ticker.nanoTime()).compareTo(STABLE_PERIOD) > 0) {
            rotation.restartRounds();
        }
        connectAfter(rotation.moveOn(wasUp && closeReason.isGoingAway()));
        if (wasUp) {
            reconnectSoonNanos = ticker.nanoTime();
            user.down(closeReason);
        }
    }

    private void connectAfter(Duration pause) {
        retryTimer = Optional.of(timers.after(Duration.ofMillis(Math.max(1, pause.toMillis())), () -> {
            retryTimer = Optional.empty();
            connect();
        }));
    }

    /** Ends a long pause for an urgent call, and tries all members: the cluster may be back. */
    void reconnectSoon(long nowNanos) {
        if (retryTimer.isPresent() && nowNanos - reconnectSoonNanos >= RECONNECT_SOON_INTERVAL.toNanos()) {
            reconnectSoonNanos = nowNanos;
            retryTimer.ifPresent(Timers.Timer::cancel);
            rotation.restartRounds();
            connectAfter(Duration.ZERO);
        }
    }

    private boolean givesUpAfter(OperationFailure refusal) {
        return authentication.givesUpAfter(refusal, rotation.triesPerRound(), ticker.nanoTime());
    }

    /** Records a response, and leaves a member that responds only with {@code unavailable}. */
    void onResponse(boolean unavailable) {
        long now = ticker.nanoTime();
        failover.onResponse(unavailable, now);
        if (up && failover.keepsRefusing(now) && rotation.hasOthers()) {
            leave("it keeps refusing requests");
        }
    }

    /** Probes a member whose responses are late, and leaves it if they are overdue; called periodically. */
    void checkResponses(Calls calls, long nowNanos) {
        boolean seemsPaused =
                current.filter(socket -> socket.seemsPausedAt(nowNanos)).isPresent();
        if (failover.isOverdue(calls, nowNanos)) {
            leave("it is not responding");
        } else if (rotation.hasOthers() && failover.risksLease(calls, seemsPaused, nowNanos)) {
            leave("a renewal is late");
        } else if (failover.takeProbe(calls, nowNanos)) {
            send(HealthProbe.REQUEST);
        }
    }

    /** Returns the round trip to the member; zero while it is not known, or if there is no other member. */
    Duration roundTrip(long nowNanos) {
        return up && rotation.hasOthers() ? current.orElseThrow().roundTrip(nowNanos) : Duration.ZERO;
    }

    /** Begins a search for the owner of the locks, if one can succeed. Runs {@code onFound} if that is another member. */
    Optional<OwnerSearch> searchOwner(Runnable onFound) {
        return announced().offers(WelcomeDocument.OWNER) && rotation.hasOthers()
                ? Optional.of(new OwnerSearch(
                        vertx.getOrCreateContext(), sockets, authentication.options(), announced.welcome(), onFound))
                : Optional.empty();
    }

    /** Switches to the socket that a search has found. No call may be in flight: a wait would lose its place. */
    void moveTo(MemberSocket socket, List<String> greetings) {
        switchTo(socket);
        socket.reportTo(this);
        greetings.forEach(text -> onMessage(socket, text));
        use(socket);
    }

    /** Leaves the current member for the next one. */
    void leave(String reason) {
        current.ifPresent(socket -> {
            if (up) {
                abandoned.keep(socket);
            } else {
                socket.cut();
            }
            moveOn(socket, CloseReason.broken(reason));
        });
    }

    /** Checks whether the member is silent; called periodically. */
    void tick(long nowNanos) {
        slowDials.cutIf(socket -> isSlowToOpen(socket, nowNanos));
        if (current.filter(socket -> up ? socket.isSilentAt(nowNanos) : isSlowToOpen(socket, nowNanos))
                .isPresent()) {
            leave(
                    !up && announced.isJoining()
                            ? "it has not joined its cluster"
                            : "silent for " + options.silence().toMillis() + " ms");
        }
    }

    private boolean isSlowToOpen(MemberSocket socket, long nowNanos) {
        // The first handshake of a JVM on a busy host takes seconds, and starting over gains little.
        Duration limit = options.silence().multipliedBy(rotation.hasOthers() ? 1 : 2);
        return socket.age(nowNanos).compareTo(limit) > 0;
    }

    /** Closes the connection for good. Completes when the socket is closed, or after a second. */
    Future<Void> close() {
        slowDials.cutAll();
        retryTimer.ifPresent(Timers.Timer::cancel);
        abandoned.cut();
        up = false;
        Future<Void> closing = current.map(MemberSocket::close).orElseGet(Future::succeededFuture);
        current = Optional.empty();
        return closing.eventually(sockets::close);
    }
}
