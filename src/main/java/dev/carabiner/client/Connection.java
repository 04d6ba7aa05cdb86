package dev.carabiner.client;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.client.OwnCluster.Answer;
import dev.carabiner.internal.protocol.ClusterIdentity;
import dev.carabiner.internal.protocol.LeavingEvent;
import dev.carabiner.internal.protocol.WelcomeDocument;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Keeps one socket open at a time, to one member after another. It goes from {@link Connecting} through
 * {@link Greeting} to {@link Up}, and back when the socket ends or the member fails. Owned by the context
 * of the link.
 */
final class Connection implements Dialer.Successor {
    private static final System.Logger LOG = System.getLogger(Connection.class.getName());

    /** A member that leaves closes its socket before this time, unless its host has failed. */
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(15);

    /** How long the client waits for a welcome while another address is untried. The member may be joining. */
    private static final Duration WELCOME_TIMEOUT = Duration.ofSeconds(1);

    private sealed interface Phase {}

    /** The {@link Dialer} is dialing or pausing. */
    private record Connecting() implements Phase {}

    private sealed interface Open extends Phase {
        MemberSocket socket();

        MemberProfile announced();
    }

    /** The socket carries no call until the member has sent its welcome, and is approved. */
    private record Greeting(MemberSocket socket, MemberProfile announced, long openedNanos) implements Open {}

    /** The socket carries calls. A trusted member may still owe its welcome. */
    private record Up(MemberSocket socket, MemberProfile announced, FailoverPolicy failover, CredentialRenewal renewal)
            implements Open {}

    /** Before {@link #open}, and after {@link #close}. */
    private record Closed() implements Phase {}

    private final LinkLoop loop;
    private final ClientOptions options;
    private final AddressRotation rotation;
    private final ConnectionListener listener;
    private final Authentication authentication;
    private final Discovery discovery;
    private final OwnCluster own;
    private final MemberApproval approval;
    private final AbandonedSocket abandoned;
    private final Dialer dialer;

    private Phase phase = new Closed();

    /** How many members the client has left for a late welcome since it was last up. */
    private int lateWelcomes;

    /** Each {@code nowNanos} that the methods take must be a time of the ticker of {@code loop}. */
    Connection(
            LinkLoop loop,
            ClientOptions options,
            Credentials credentials,
            AddressRotation rotation,
            ConnectionListener listener) {
        this.loop = loop;
        this.options = options;
        this.rotation = rotation;
        this.listener = listener;
        this.authentication =
                new Authentication(options, credentials, loop.embedder().isPresent());
        this.discovery = new Discovery(Address.allOf(options));
        this.own = new OwnCluster(Address.allOf(options));
        this.approval = new MemberApproval(loop, options, discovery, own);
        this.abandoned = new AbandonedSocket(loop.timers(), listener);
        this.dialer = new Dialer(loop, options, rotation, authentication, approval, this, listener);
    }

    /** Begins to connect. */
    void open() {
        phase = new Connecting();
        dialer.start();
    }

    boolean isUp() {
        return phase instanceof Up;
    }

    /** What the member has announced; nothing unless the connection is up. */
    MemberProfile announced() {
        return phase instanceof Up up ? up.announced() : new MemberProfile(options.frame());
    }

    /** The member at the other end; empty unless the connection is up. */
    Optional<Address> member() {
        return phase instanceof Up up ? Optional.of(up.socket().address()) : Optional.empty();
    }

    /** How the last socket, or the last attempt to open one, ended; empty if none has ended yet. */
    Optional<CloseReason> lastCloseReason() {
        return dialer.lastCloseReason();
    }

    /** See {@link OwnCluster#wrongAddress}. */
    Optional<String> wrongAddress() {
        return own.wrongAddress();
    }

    /** Sends a message, if the connection is up. */
    void send(String text) {
        if (phase instanceof Up up) {
            up.socket().send(text);
        }
    }

    /** Records that the current socket has carried every call that an earlier one had carried. */
    void retriesSent() {
        if (isUp()) {
            abandoned.retriesSent();
        }
    }

    /** See {@link Dialer#reconnectSoon}. */
    void reconnectSoon(long nowNanos) {
        dialer.reconnectSoon(nowNanos);
    }

    /** A member that the client has abandoned may be nearer than the healthy ones, and win each race. */
    @Override
    public boolean allowsOverlap() {
        return !abandoned.exists();
    }

    @Override
    public void opened(MemberSocket socket) {
        Greeting greeting = new Greeting(
                socket, new MemberProfile(options.frame()), loop.ticker().nanoTime());
        phase = greeting;
        if (approval.trusts(socket)) {
            use(greeting);
        }
    }

    private void use(Open open) {
        phase = up(open.socket(), open.announced());
        lateWelcomes = 0;
        authentication.onUp();
        LOG.log(Level.DEBUG, "connected to {0}", open.socket().address());
        listener.up();
    }

    private Up up(MemberSocket socket, MemberProfile announced) {
        long now = loop.ticker().nanoTime();
        CredentialRenewal renewal = new CredentialRenewal(socket, announced, authentication, now);
        return new Up(socket, announced, new FailoverPolicy(announced::hasWelcome), renewal);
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
        if (phase instanceof Open open && message instanceof ServerMessage.Event event) {
            onEvent(open, event);
        } else if (phase instanceof Up up) {
            if (message.respondsTo(CredentialRenewal.ID)) {
                up.renewal().onResponse(message);
            } else if (!message.respondsTo(HealthProbe.ID)) {
                listener.onMessage(message);
            } else if (up.failover().onProbeResponse(message)) {
                onResponse(true);
            }
        }
    }

    private void onEvent(Open open, ServerMessage.Event event) {
        if (Discovery.EVENTS.contains(event.name())) {
            onGreeting(open, event);
        } else if (event.name().equals(LeavingEvent.NAME)) {
            LeavingEvent.parse(event.data()).ifPresent(leaving -> drain(open.socket(), leaving));
        } else if (isUp() && event.name().equals(WelcomeDocument.MEMBERS)) {
            discover(open.socket().address(), event.data());
        } else if (isUp()) {
            listener.onMessage(event);
        }
    }

    private void onGreeting(Open open, ServerMessage.Event event) {
        open.announced().add(event);
        if (Boolean.FALSE.equals(event.data().getValue("authenticated"))) {
            if (open instanceof Greeting) {
                open.socket().end(CloseReason.NO_CREDENTIAL); // No welcome will come.
                return;
            }
            listener.failed(
                    ClientState.UNAUTHENTICATED,
                    new OperationFailure(
                            ErrorCode.UNAUTHENTICATED, open.socket().address() + " requires a credential"));
        }
        if (event.name().equals(Discovery.WELCOME)) {
            authentication.onWelcome();
            check(open, event.data());
        }
    }

    private void check(Open open, JsonObject welcome) {
        Answer member = new Answer(open.socket().address(), open.socket().ip(), ClusterIdentity.of(welcome));
        approval.approve(member, welcome, this::searchOwnCluster).onComplete(verdict -> {
            if (phase.equals(open) && verdict.succeeded()) {
                keepTo(member);
                discover(member.address(), welcome);
                if (open instanceof Greeting) {
                    use(open);
                }
            } else if (phase.equals(open)) {
                leave(String.valueOf(verdict.cause().getMessage()));
            }
        });
    }

    private ClusterSearch searchOwnCluster() {
        return new ClusterSearch(loop, dialer.sockets(), authentication.options(), own, rotation.all());
    }

    private void keepTo(Answer member) {
        if (own.isAnother(member.cluster())) {
            LOG.log(
                    Level.ERROR,
                    "this client now uses the cluster {0} instead of {1}; its leases are lost",
                    member.cluster(),
                    own.identity().orElseThrow());
            abandoned.cut(); // A late renewal there would hand out a lease of the old cluster.
            listener.clusterChanged();
        }
        own.keepTo(member);
    }

    private void discover(Address sender, JsonObject members) {
        own.addFamiliar(Discovery.listed(sender, members));
        if (options.discovering()) {
            rotation.replace(discovery.addresses(sender, members, authentication.hasCredential()));
        }
    }

    private void drain(MemberSocket socket, LeavingEvent leaving) {
        socket.reportTo(listener.leaving(leaving));
        loop.timers().after(DRAIN_TIMEOUT, () -> socket.end(CloseReason.LEAVING));
        ended(socket, CloseReason.LEAVING);
    }

    @Override
    public void ended(MemberSocket gone, CloseReason closeReason) {
        boolean wasUp = isUp();
        phase = new Connecting();
        approval.cancel();
        dialer.retry(gone, closeReason, wasUp);
        if (wasUp && !(phase instanceof Closed)) {
            listener.down(closeReason);
        }
    }

    /** Leaves the current member for the next one. */
    void leave(String reason) {
        if (phase instanceof Up up) {
            abandoned.keep(up.socket());
            ended(up.socket(), CloseReason.broken(reason));
        } else if (phase instanceof Greeting greeting) {
            greeting.socket().end(CloseReason.broken(reason));
        }
    }

    /** Records a response, and leaves a member that responds only with {@code unavailable}. */
    void onResponse(boolean unavailable) {
        if (phase instanceof Up up) {
            long now = loop.ticker().nanoTime();
            up.failover().onResponse(unavailable, now);
            if (up.failover().keepsRefusing(now) && rotation.hasOthers()) {
                leave("it keeps refusing requests");
            }
        }
    }

    /** Checks whether the member is silent, or the credential has changed; called periodically. */
    void tick(long nowNanos) {
        dialer.tick(nowNanos);
        if (phase instanceof Up up && up.socket().isSilentAt(nowNanos)) {
            leave(dialer.silence());
        } else if (phase instanceof Up up) {
            up.renewal().tick(nowNanos);
        } else if (phase instanceof Greeting greeting && isWelcomeLate(greeting, nowNanos)) {
            lateWelcomes++;
            leave(greeting.announced().isJoining() ? "it has not joined its cluster" : "it has sent no welcome");
        }
    }

    /** Passes each other member once if its welcome is late. After that, they may all be merely slow. */
    private boolean isWelcomeLate(Greeting greeting, long nowNanos) {
        Duration limit = lateWelcomes + 1 < rotation.triesPerRound()
                ? WELCOME_TIMEOUT
                : options.silence().multipliedBy(2);
        return !greeting.announced().hasWelcome() && nowNanos - greeting.openedNanos() > limit.toNanos();
    }

    /** Probes a member whose responses are late, and leaves it if they are overdue; called periodically. */
    void checkResponses(Calls calls, long nowNanos) {
        if (!(phase instanceof Up up)) {
            return;
        }
        if (up.failover().isOverdue(calls, nowNanos)) {
            leave("it is not responding");
        } else if (rotation.hasOthers()
                && up.failover().risksLease(calls, up.socket().seemsPausedAt(nowNanos), nowNanos)) {
            leave("a renewal is late");
        } else if (up.failover().takeProbe(calls, nowNanos)) {
            send(HealthProbe.REQUEST);
        }
    }

    /** Returns the round trip to the member; zero while it is not known, or if there is no other member. */
    Duration roundTrip(long nowNanos) {
        return phase instanceof Up up && rotation.hasOthers() ? up.socket().roundTrip(nowNanos) : Duration.ZERO;
    }

    /** Searches for the owner of the locks, if possible. Runs {@code onFound} if that is another member. */
    Optional<OwnerSearch> searchOwner(Runnable onFound) {
        return announced().offers(WelcomeDocument.OWNER) && rotation.hasOthers()
                ? Optional.of(new OwnerSearch(
                        loop.context(),
                        dialer.sockets(),
                        authentication.options(),
                        own,
                        announced().welcome(),
                        onFound))
                : Optional.empty();
    }

    /** Switches to the socket that a search has found. No call may be in flight: a wait would lose its place. */
    void moveTo(MemberSocket socket, List<String> greetings) {
        if (phase instanceof Open before) {
            before.socket().cut();
        }
        Up moved = up(socket, new MemberProfile(options.frame()));
        phase = moved;
        rotation.moveTo(socket.address(), socket.ip());
        socket.reportTo(this);
        greetings.forEach(text -> onMessage(socket, text));
        use(moved);
    }

    /** Closes the connection for good. Completes when the socket is closed, or after a second. */
    Future<Void> close() {
        Phase last = phase;
        phase = new Closed();
        dialer.close();
        approval.cancel();
        abandoned.cut();
        Future<Void> closing = last instanceof Open open ? open.socket().close() : Future.succeededFuture();
        return closing.eventually(dialer.sockets()::close);
    }
}
