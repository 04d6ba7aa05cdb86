package dev.carabiner.internal.vertx;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.WebSocketBase;
import io.vertx.core.http.impl.HttpServerConnection;
import io.vertx.core.internal.http.WebSocketInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.impl.ShutdownEvent;

/** The Netty channels beneath the connections of Vert.x, at the place of their handler. */
public final class Channels {
    private Channels() {}

    /** Returns the channel of a TCP connection. */
    public static ChannelHandlerContext of(NetSocket socket) {
        return ((NetSocketInternal) socket).channelHandlerContext();
    }

    /** Returns the channel of a WebSocket. */
    public static ChannelHandlerContext of(WebSocketBase socket) {
        return ((WebSocketInternal) socket).channelHandlerContext();
    }

    /** Returns the channel of a connection that a server has accepted. */
    public static ChannelHandlerContext of(HttpConnection connection) {
        return ((HttpServerConnection) connection).channelHandlerContext();
    }

    /** Sets how many unread bytes of a connection the operating system keeps. */
    public static void setSocketBuffer(HttpConnection connection, int bytes) {
        Channel channel = of(connection).channel();
        if (channel.isOpen()) {
            channel.config().setOption(ChannelOption.SO_RCVBUF, bytes);
        }
    }

    /**
     * Lets all messages of one iteration of the event loop share one system call. Vert.x does so
     * only for those that are written while it reads.
     */
    public static void joinWrites(Channel channel) {
        ChannelHandlerContext handler = channel.pipeline().lastContext();
        if (handler != null) { // A channel that has closed has none.
            handler.pipeline()
                    .addBefore(
                            handler.name(),
                            null,
                            new FlushConsolidationHandler(
                                    FlushConsolidationHandler.DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES, true));
        }
    }

    /**
     * Ends a connection at once with a reset, and so frees all that it has not sent, also in the
     * operating system. It bypasses all handlers: that of TLS would first wait seconds to send its
     * alert. May be called on any thread.
     */
    public static void cut(Channel channel) {
        Runnable cut = () -> {
            ChannelHandlerContext first = channel.pipeline().firstContext();
            if (channel.isOpen() && first != null) {
                channel.config().setOption(ChannelOption.SO_LINGER, 0);
                first.close().addListener(closed -> {});
            }
        };
        if (channel.eventLoop().inEventLoop()) {
            cut.run();
        } else {
            channel.eventLoop().execute(cut);
        }
    }

    /** Whether an event in the pipeline of a channel says that its server or client shuts down. */
    public static boolean isShutdown(Object event) {
        return event instanceof ShutdownEvent;
    }
}
