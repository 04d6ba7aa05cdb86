package dev.carabiner.client;

import dev.carabiner.internal.base.timing.PeerSilence;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.vertx.Channels;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ClientWebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.http.WebSocketFrame;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One WebSocket to one member, from the lookup of its host. Owned by the link's event loop. */
final class MemberSocket {
    private static final short DONE = 1000;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);
    private static final int MEASURING_PINGS = 5;

    private final Address address;
    private final ClientWebSocket socket;
    private final Ticker ticker;

    private final PeerSilence silence;
    private final long begunNanos;

    private Listener listener;
    private String dialed = "";
    private boolean expectsWelcome;
    private Optional<String> credential = Optional.empty();
    private boolean open;
    private boolean over;

    private OptionalLong pingedNanos = OptionalLong.empty();
    private final List<Duration> roundTrips = new ArrayList<>();

    /** Receives the events of a socket. No event follows {@link #ended}. */
    interface Listener {
        /** The handshake is done. */
        void opened(MemberSocket socket);

        void onMessage(MemberSocket socket, String text);

        /** The socket has ended, or could not be opened. Called once. */
        void ended(MemberSocket socket, CloseReason closeReason);
    }

    private MemberSocket(Address address, ClientWebSocket socket, Duration silence, Ticker ticker, Listener listener) {
        long nowNanos = ticker.nanoTime();
        this.address = address;
        this.socket = socket;
        this.ticker = ticker;
        this.silence = new PeerSilence(silence.multipliedBy(2).dividedBy(5), silence, nowNanos);
        this.listener = listener;
        this.begunNanos = nowNanos;
    }

    /** Creates a socket, whose handshake timeout starts now. Call it on the link's event loop. */
    static MemberSocket begin(
            WebSocketClient client, Address address, ClientOptions options, Ticker ticker, Listener listener) {
        ClientWebSocket socket = client.webSocket();
        MemberSocket member = new MemberSocket(address, socket, options.silence(), ticker, listener);
        // Set before the handshake, so that messages right behind it are not missed.
        socket.textMessageHandler(text -> member.onText(text));
        socket.binaryMessageHandler(bytes -> member.end(CloseReason.broken("sent binary data")));
        socket.frameHandler(member::onFrame);
        socket.pongHandler(pong -> member.onPong());
        socket.exceptionHandler(broken -> member.end(CloseReason.of(broken)));
        socket.closeHandler(closed -> member.onClosed());
        return member;
    }

    /** Begins the handshake with this IP address of the host. */
    void connect(String ip, ClientOptions options, List<String> subprotocols) {
        dialed = ip;
        expectsWelcome = !subprotocols.isEmpty();
        credential = options.credential();
        WebSocketConnectOptions handshake = handshake(ip, options);
        subprotocols.forEach(handshake::addSubProtocol);
        socket.connect(handshake).onComplete(done -> {
            if (done.failed()) {
                onRefused(done.cause());
            } else {
                onOpen();
            }
        });
    }

    private WebSocketConnectOptions handshake(String ip, ClientOptions options) {
        WebSocketConnectOptions handshake = new WebSocketConnectOptions();
        handshake.setHost(ip);
        handshake.setPort(address.port());
        handshake.setSsl(address.tls());
        // Nothing else can close a connection whose handshake is pending, and Vert.x allows 50 to an
        // address. This is later than the dialer gives up, so that it names the reason.
        handshake.setIdleTimeout(options.silence().multipliedBy(3).toMillis());
        // Absolute, or Vert.x would put an IPv6 address into it without brackets.
        handshake.setURI(new Address(ip, address.port(), address.tls(), address.path()).toString());
        handshake.putHeader("Host", address.authority().replaceFirst(address.tls() ? ":443$" : ":80$", ""));
        // A page in a browser has an origin; this client has none. The one that Vert.x would send
        // is the address it connects to. Behind a proxy that is not the Host that the member sees.
        handshake.setAllowOriginHeader(false);
        options.credential().ifPresent(token -> handshake.putHeader("Authorization", "Bearer " + token));
        return handshake;
    }

    void reportTo(Listener next) {
        listener = next;
    }

    /** The IP address that was dialed. */
    String ip() {
        return dialed;
    }

    /** Whether the handshake has offered the subprotocol. */
    boolean expectsWelcome() {
        return expectsWelcome;
    }

    /** The credential of the handshake. */
    Optional<String> credential() {
        return credential;
    }

    Address address() {
        return address;
    }

    /** The age of this connection, including the handshake. */
    Duration age(long nowNanos) {
        return Duration.ofNanos(nowNanos - begunNanos);
    }

    private void onOpen() {
        if (open) {
            return;
        }
        open = true;
        if (over) {
            cutChannel(); // The client gave it up during the handshake.
            return;
        }
        silence.onReceived(ticker.nanoTime());
        Channels.joinWrites(Channels.of(socket).channel());
        listener.opened(this);
    }

    private void onFrame(WebSocketFrame frame) {
        silence.onReceived(ticker.nanoTime());
        if (frame.isClose() && !over) {
            // Reported now, not when the connection closes: that is up to the member, and takes
            // another round trip.
            over = true;
            listener.ended(this, closeReason(frame.closeStatusCode(), frame.closeReason()));
        }
    }

    private static CloseReason closeReason(@Nullable Short code, @Nullable String reason) {
        return new CloseReason(
                code == null ? CloseReason.NO_CODE : code, reason == null ? "closed" : CloseReason.printable(reason));
    }

    private void onText(String text) {
        onOpen(); // A message right behind the handshake may arrive before the handshake is reported.
        if (!over) {
            listener.onMessage(this, text);
        }
    }

    private void onRefused(Throwable cause) {
        if (cause instanceof IllegalStateException) {
            try {
                onClosed(); // The member closed right after the handshake, when it was too late to set handlers.
                return;
            } catch (IllegalStateException neverOpen) {
                // The code below reports the cause.
            }
        }
        end(address.tls() ? CloseReason.ofTls(cause) : CloseReason.of(cause));
    }

    private void onClosed() {
        end(closeReason(socket.closeStatusCode(), socket.closeReason()));
    }

    void end(CloseReason closeReason) {
        if (!over) {
            over = true;
            cutChannel(); // The connection may still be open, for instance if the member broke the protocol.
            listener.ended(this, closeReason);
        }
    }

    void send(String text) {
        if (!over) {
            // A write fails only with the connection, whose end is reported separately.
            socket.writeTextMessage(text).onFailure(broken -> {});
        }
    }

    /**
     * Sends a ping if the member has been quiet, and returns whether it has been silent for too
     * long. A member that was not pinged, or was pinged only a moment ago, does not count as
     * silent: then this process itself was paused.
     */
    boolean isSilentAt(long nowNanos) {
        if (!over && silence.takePing(nowNanos)) {
            ping(nowNanos);
        }
        return silence.isGone(nowNanos);
    }

    /** Whether a ping has had no response for a fifth of the silence that the options allow. */
    boolean seemsPausedAt(long nowNanos) {
        return silence.isSuspect(nowNanos);
    }

    /** Returns the shortest of a few round trips. The first calls measure them, and return zero. */
    Duration roundTrip(long nowNanos) {
        if (roundTrips.size() == MEASURING_PINGS) {
            return Collections.min(roundTrips);
        }
        if (!over && pingedNanos.isEmpty()) {
            ping(nowNanos);
        }
        return Duration.ZERO;
    }

    private void ping(long nowNanos) {
        pingedNanos = OptionalLong.of(pingedNanos.orElse(nowNanos));
        socket.writePing(Buffer.buffer()).onFailure(broken -> {});
    }

    private void onPong() {
        if (pingedNanos.isPresent() && roundTrips.size() < MEASURING_PINGS) {
            roundTrips.add(Duration.ofNanos(ticker.nanoTime() - pingedNanos.getAsLong()));
        }
        pingedNanos = OptionalLong.empty();
    }

    /**
     * Closes the socket with a close frame; the member releases leases with
     * {@code onClose: release}.
     *
     * @return completes when the connection is closed, or after a second
     */
    Future<Void> close() {
        if (!open || over) {
            cut();
            return Future.succeededFuture();
        }
        over = true;
        return socket.close(DONE, "done")
                .timeout(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .otherwiseEmpty()
                .onSuccess(closed -> cutChannel());
    }

    /**
     * Breaks the connection. The member takes this for a network failure, not for a client that is
     * done, so leases with {@code onClose: release} remain.
     */
    void cut() {
        if (!over) {
            over = true;
            cutChannel();
        }
    }

    private void cutChannel() {
        if (!open) {
            return;
        }
        ChannelHandlerContext connection = Channels.of(socket);
        if (connection.channel().isOpen()) {
            // With this option, closing sends a reset instead of an end of stream, which the member
            // would take for an orderly end. The close starts at this handler of the pipeline: from
            // the end of the pipeline, it would become a close frame.
            connection.channel().config().setOption(ChannelOption.SO_LINGER, 0);
            connection.close().addListener(closed -> {});
        }
    }
}
