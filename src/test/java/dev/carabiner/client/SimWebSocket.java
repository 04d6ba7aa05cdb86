package dev.carabiner.client;

import dev.carabiner.internal.gateway.ws.SimGateway;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimVertx;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ClientWebSocket;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.http.WebSocketFrame;
import io.vertx.core.internal.http.WebSocketInternal;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** What a {@link MemberSocket} needs of a socket of Vert.x, with a {@link SimGateway} at the other end. */
final class SimWebSocket implements SimGateway.Client {
    /** Stands for any frame that does not close the socket. */
    private static final WebSocketFrame SIGN_OF_LIFE = WebSocketFrame.pongFrame(Buffer.buffer());

    private final SimContext loop;
    private final Map<String, SimGateway> members;

    // Owned by the simulation, which has one thread.
    private final EmbeddedChannel channel = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
    private final Map<String, Object> handlers = new HashMap<>();
    private final Promise<Void> handshake = Promise.promise();
    private Optional<SimGateway.Socket> remote = Optional.empty();

    SimWebSocket(SimContext loop, Map<String, SimGateway> members) {
        this.loop = loop;
        this.members = members;
        channel.closeFuture().addListener(cut -> remote.ifPresent(SimGateway.Socket::cut));
    }

    ClientWebSocket asVertxSocket() {
        Class<?>[] types = {ClientWebSocket.class, WebSocketInternal.class};
        return (ClientWebSocket) Proxy.newProxyInstance(getClass().getClassLoader(), types, this::invoke);
    }

    private Object invoke(Object self, Method method, Object[] args) {
        switch (method.getName()) {
            case "connect" -> {
                SimGateway member = Objects.requireNonNull(members.get(((WebSocketConnectOptions) args[0]).getHost()));
                remote = Optional.of(member.dial(loop, this));
                return handshake.future().map(self);
            }
            case "channelHandlerContext" -> {
                return channel.pipeline().lastContext();
            }
            case "writeTextMessage" -> remote.orElseThrow().write((String) args[0]);
            case "close" -> {} // The client cuts the channel next.
            case "writePing" -> remote.orElseThrow().ping();
            default -> {
                assert method.getName().endsWith("Handler") : "not simulated: " + method;
                handlers.put(method.getName(), args[0]);
                return self;
            }
        }
        return Future.succeededFuture();
    }

    @Override
    public void onText(String text) {
        handshake.tryComplete();
        fire("frameHandler", SIGN_OF_LIFE);
        fire("textMessageHandler", text);
    }

    @Override
    public void onPong() {
        fire("frameHandler", SIGN_OF_LIFE);
        fire("pongHandler", Buffer.buffer());
    }

    @Override
    public void onReset() {
        fire("exceptionHandler", new IOException("Connection reset"));
    }

    private void fire(String handler, Object event) {
        SimVertx.handle(Objects.requireNonNull(handlers.get(handler)), event);
    }
}
