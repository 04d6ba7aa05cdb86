package dev.carabiner.internal.gateway.limits;

import dev.carabiner.internal.vertx.Channels;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.vertx.core.http.HttpServerRequest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the memory of what one connection has sent, and reports it to the {@link RequestBudget}.
 * It counts in the pipeline of Netty, because Vert.x shows neither half of a header or frame, nor
 * what it has queued behind a pause. Owned by the event loop of the connection.
 */
public final class ReceivedBytes extends ChannelDuplexHandler {
    /** What a connection may hold outside the budget, so that ordinary ones are never evicted. */
    private static final int FREE_BYTES = 8 << 10;

    /** Buffers grow by doubling. */
    private static final int GROWTH = 2;

    private static final int REQUEST_OVERHEAD_BYTES = 1_000;
    private static final int FIELD_OVERHEAD_BYTES = 60;
    private static final int FRAME_OVERHEAD_BYTES = 60;

    private final RequestBudget budget;
    private final Channel channel;

    /** The bytes of each request that has no response yet. */
    private final Deque<Long> requests = new ArrayDeque<>(1);

    private long decoded;
    private long undecoded;
    /** The most undecoded bytes since there were none: one byte keeps the whole buffer of frames. */
    private long buffered;
    /** The lines that the decoder has not passed on. It makes objects of each header at once. */
    private long lines;

    private boolean isSocket;
    private boolean wasAnswered;
    /** What a socket has taken, but not parsed. */
    private long kept;
    /** The buffer for headers keeps its greatest size. */
    private long longestHead;

    private @Nullable Runnable eviction;

    private ReceivedBytes(RequestBudget budget, Channel channel) {
        this.budget = budget;
        this.channel = channel;
    }

    /** Begins to count for a connection that has read nothing yet, and has no handler of TLS yet. */
    public static ReceivedBytes install(ChannelHandlerContext vertx, RequestBudget budget) {
        ReceivedBytes received = new ReceivedBytes(budget, vertx.channel());
        vertx.pipeline().addBefore(vertx.name(), null, received).addFirst(received.new BeforeDecoder());
        vertx.channel().closeFuture().addListener(closed -> budget.set(received, 0));
        return received;
    }

    /** Returns the count of a connection; empty in the server of an application. */
    public static Optional<ReceivedBytes> of(Channel channel) {
        return Optional.ofNullable(channel.pipeline().get(ReceivedBytes.class));
    }

    /** Whether the connection has had no response yet. */
    public boolean isNew() {
        return !wasAnswered;
    }

    /** Whether the connection holds too little to count. */
    public boolean isLight() {
        return counted() <= 0;
    }

    /** Sets what frees the memory of this connection at once. Null, the default, resets it. */
    public void onEviction(@Nullable Runnable action) {
        eviction = action;
    }

    /** Drops the headers of a handshake, which Vert.x would keep for the life of its socket. */
    public void dropHeaders(HttpServerRequest handshake) {
        handshake.headers().clear();
        longestHead = handshake.uri().length();
        report();
    }

    /** Notes that a socket has taken a frame, and how many bytes of fragments and unread messages it keeps. */
    public void frameTaken(int payloadBytes, int keptBytes) {
        decoded -= payloadBytes + FRAME_OVERHEAD_BYTES;
        kept = keptBytes;
        if (keptBytes == 0) {
            budget.set(this, 0); // A whole message moves the connection to the end of the order.
        }
        report();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        undecoded = message instanceof WebSocketFrame frame ? undecoded - wireBytes(frame) : 0;
        if (message instanceof HttpRequest request) {
            long head = request.uri().length();
            lines -= 2; // The request line, and the blank one.
            for (var fields = request.headers().iteratorCharSequence(); fields.hasNext(); lines--) {
                var field = fields.next();
                head += field.getKey().length() + field.getValue().length() + FIELD_OVERHEAD_BYTES;
            }
            longestHead = Math.max(longestHead, head);
            requests.add(0L);
            addToRequest(REQUEST_OVERHEAD_BYTES + head / GROWTH);
        }
        if (message instanceof HttpContent part) {
            lines -= lines(part.content());
            addToRequest(part.content().readableBytes());
        } else if (message instanceof WebSocketFrame frame) {
            decoded += frame.content().readableBytes() + FRAME_OVERHEAD_BYTES;
        }
        context.fireChannelRead(message);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        HttpResponseStatus status = message instanceof HttpResponse response ? response.status() : null;
        isSocket |= HttpResponseStatus.SWITCHING_PROTOCOLS.equals(status);
        if (message instanceof LastHttpContent && !HttpResponseStatus.CONTINUE.equals(status) && !requests.isEmpty()) {
            decoded -= requests.remove();
            wasAnswered = true;
            budget.set(this, 0); // So does a response.
            report();
        }
        var _ = context.write(message, promise);
    }

    Channel channel() {
        return channel;
    }

    void evict() {
        if (eviction == null) {
            Channels.cut(channel);
        } else {
            eviction.run();
        }
    }

    /** With its header and mask: see RFC 6455, section 5.2. */
    private static int wireBytes(WebSocketFrame frame) {
        int payload = frame.content().readableBytes();
        return payload + (payload < 126 ? 6 : payload < 65_536 ? 8 : 14);
    }

    private void addToRequest(long bytes) {
        if (!requests.isEmpty()) { // Vert.x drops the rest of a request that has its response.
            requests.add(requests.removeLast() + bytes);
            decoded += bytes;
        }
    }

    private static long lines(ByteBuf bytes) {
        long lines = 0;
        for (int at = bytes.readerIndex(); (at = bytes.indexOf(at, bytes.writerIndex(), (byte) '\n') + 1) > 0; ) {
            lines++;
        }
        return lines;
    }

    private void report() {
        if (channel.isOpen()) {
            budget.set(this, counted());
        }
    }

    private long counted() {
        return GROWTH * (buffered + lines * FIELD_OVERHEAD_BYTES + decoded + kept + longestHead) - FREE_BYTES;
    }

    private final class BeforeDecoder extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            undecoded += bytes.readableBytes();
            lines += isSocket ? 0 : lines(bytes);
            long most = Math.max(buffered, undecoded);
            buffered = 0;
            context.fireChannelRead(message);
            buffered = isSocket && undecoded != 0 ? most : undecoded;
            report();
            budget.enforce();
        }
    }
}
