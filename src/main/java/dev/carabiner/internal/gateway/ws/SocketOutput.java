package dev.carabiner.internal.gateway.ws;

import dev.carabiner.internal.gateway.limits.UnsentBytes;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ServerWebSocket;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;

/**
 * Writes to one socket, and tracks whether the client keeps up. While the write queue is full, the
 * socket is not read, so a client that sends requests without reading the responses slows itself
 * down. The queue counts against the budget of all connections. Owned by the event loop of its
 * socket.
 */
final class SocketOutput {
    /** The size of the write queue above which reading pauses, until half of this size is left. */
    private static final int PAUSE_LIMIT = 64 << 10;
    /**
     * The size of the write queue above which the next message closes the connection. It is far
     * above the size that pauses reading, because events and the responses to earlier requests are
     * still added to a full queue.
     */
    private static final long CLOSE_LIMIT = 8 << 20;

    private final ServerWebSocket socket;
    private final Channel channel;
    private final ReadBackpressure backpressure;
    private final Runnable onRoom;
    private final UnsentBytes unsent;
    private final int pieceLimit;
    /** The unsent bytes. Vert.x checks its own limit only after it has handled a whole read. */
    private long queued;

    private boolean full;
    /**
     * Set while the socket's own queue is full. Pongs go there without being counted in
     * {@code queued}.
     */
    private boolean congested;

    private long fullSinceNanos;
    private boolean broken;
    /** Set between the fragments of a message, where no other message may be written. */
    private boolean splitting;

    /**
     * @param channel the channel of the socket
     * @param backpressure is held while the queue is full
     * @param onRoom runs when the queue is no longer full
     * @param evict closes the socket as one of the slowest readers; runs on any thread
     */
    SocketOutput(
            ServerWebSocket socket,
            Channel channel,
            SocketLimits limits,
            ReadBackpressure backpressure,
            Runnable onRoom,
            Runnable evict) {
        this.socket = socket;
        this.channel = channel;
        this.backpressure = backpressure;
        this.onRoom = onRoom;
        this.unsent = limits.responses().open(evict);
        this.pieceLimit = Math.min(limits.maxFrame(), UnsentBytes.PIECE_LIMIT);
    }

    /** Queues a message. Returns false, and queues nothing, if too much is queued already. */
    boolean offer(String message) {
        if (socket.isClosed()) {
            return true; // The client is gone, so it cannot be slow.
        }
        if (queued > CLOSE_LIMIT) {
            return false;
        }
        int size = ByteBufUtil.utf8Bytes(message);
        if (size <= pieceLimit) {
            count(socket.writeTextMessage(message), size);
        } else {
            splitting = true;
            TextPieces.split(message, pieceLimit, (piece, bytes) -> count(socket.writeFrame(piece), bytes));
            splitting = false;
            resumeIfDrained();
        }
        if (!full && queued > PAUSE_LIMIT) {
            full = true;
            fullSinceNanos = congested ? fullSinceNanos : System.nanoTime();
            backpressure.hold(ReadBackpressure.Reason.RESPONSES_UNREAD);
        }
        return true;
    }

    private void count(Future<Void> write, int size) {
        queued += size;
        unsent.queued(size);
        write.onComplete(done -> onWritten(size)).onFailure(this::onWriteFailure);
    }

    private void onWritten(int size) {
        queued -= size;
        unsent.written(size);
        resumeIfDrained();
    }

    private void resumeIfDrained() {
        if (full && !splitting && queued <= PAUSE_LIMIT / 2) {
            full = false;
            backpressure.release(ReadBackpressure.Reason.RESPONSES_UNREAD);
            onRoom.run();
        }
    }

    /**
     * Handles a ping from the client. Vert.x sends each pong by itself, even if the client reads
     * none. So reading pauses as soon as the pongs back up, which slows a flood of pings.
     */
    void onPing() {
        if (!congested && socket.writeQueueFull()) {
            congested = true;
            fullSinceNanos = full ? fullSinceNanos : System.nanoTime();
            backpressure.hold(ReadBackpressure.Reason.PONGS_UNREAD);
            socket.drainHandler(drained -> {
                forgetPongs();
                backpressure.release(ReadBackpressure.Reason.PONGS_UNREAD);
            });
            unsent.queued(PAUSE_LIMIT); // About as much as a full channel holds.
        }
    }

    private void forgetPongs() {
        if (congested) {
            congested = false;
            unsent.written(PAUSE_LIMIT);
        }
    }

    /** Tells the budget of writes that linger. Called several times a second. */
    void reportUnsent() {
        unsent.report();
    }

    /** Notes that the connection is gone. Its pending writes fail by themselves. */
    void onClosed() {
        forgetPongs();
    }

    void ping() {
        if (!socket.isClosed()) {
            socket.writePing(Buffer.buffer()).onFailure(this::onWriteFailure);
        }
    }

    boolean isStuck(Duration timeout, long nowNanos) {
        return (full || congested) && nowNanos - fullSinceNanos > timeout.toNanos();
    }

    /** Whether a write failed because the connection broke, and not because it was closed. */
    boolean isBroken() {
        return broken;
    }

    /** Sends a close frame after everything that is queued. */
    void sendClose(short code, String reason) {
        if (!socket.isClosed()) {
            socket.close(code, reason).onFailure(gone -> {});
            // After a corrupted frame, Vert.x closes the channel as soon as this method returns.
            // Only flushed bytes are still sent then.
            channel.flush();
        }
    }

    /**
     * Closes the channel at once. The socket's own close waits until its frame is written, which
     * takes forever if the client does not read. A close through the last handler, which belongs to
     * Vert.x, waits too.
     */
    void closeChannel() {
        channel.pipeline().lastContext().close().addListener(closed -> {});
    }

    /**
     * Records a broken connection. A write that fails because the channel was already closed does
     * not count; any other I/O error does.
     */
    private void onWriteFailure(Throwable cause) {
        broken |= cause instanceof IOException && !(cause instanceof ClosedChannelException);
    }
}
