package dev.carabiner.internal.gateway.ws;

import dev.carabiner.internal.vertx.Channels;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;

/**
 * Detects that the server of a socket is closing, before Vert.x sends its close frame. The client
 * echoes that frame, which would look as if the client had closed the socket. The socket's shutdown
 * handler is no help, because Vert.x calls it for a close by either side.
 */
final class ServerShutdown extends ChannelInboundHandlerAdapter {
    private final Runnable action;

    private ServerShutdown(Runnable action) {
        this.action = action;
    }

    /** @param action runs on the event loop of the channel */
    static void install(Channel channel, Runnable action) {
        ChannelPipeline pipeline = channel.pipeline();
        // The last handler is that of Vert.x.
        pipeline.addBefore(pipeline.lastContext().name(), null, new ServerShutdown(action));
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (Channels.isShutdown(event)) {
            action.run();
        }
        context.fireUserEventTriggered(event);
    }
}
