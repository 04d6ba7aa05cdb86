package dev.carabiner.internal.gateway.limits;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Closes connections beyond a bound in the thread that accepts them. That thread is faster than the
 * event loop of the gateways, so a burst would otherwise take all descriptors on its way there.
 */
public final class AcceptLimit extends ChannelInboundHandlerAdapter {
    private final int bound;
    private final AtomicInteger open = new AtomicInteger();

    private AcceptLimit(int bound) {
        this.bound = bound;
    }

    /** Guards the port that has accepted this connection: Vert.x shows its channel in no other way. */
    public static void install(Channel connection, int bound) {
        if (connection.parent().pipeline().get(AcceptLimit.class) == null) {
            connection.parent().pipeline().addFirst(new AcceptLimit(bound));
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        Channel connection = (Channel) accepted;
        if (open.get() >= bound) {
            connection.unsafe().closeForcibly(); // It has no event loop yet.
            return;
        }
        open.incrementAndGet();
        // Its future takes no listener before it has an event loop.
        connection.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelUnregistered(ChannelHandlerContext closed) {
                open.decrementAndGet();
                closed.fireChannelUnregistered();
            }
        });
        context.fireChannelRead(connection);
    }
}
