package dev.carabiner.internal.mesh;

import io.vertx.core.buffer.Buffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;

/**
 * The unsent messages for one peer: a queue for each kind of {@link Traffic}, the most urgent
 * first. Each queue has a bound in number and in bytes.
 */
final class SendQueue {
    private final Map<Traffic, Backlog> backlogs = new EnumMap<>(Traffic.class);
    private long bytes;

    private static final class Backlog {
        private final Deque<Buffer> messages = new ArrayDeque<>();
        private long bytes;
        /** How much of the first message is sent already. */
        private int sent;
    }

    SendQueue() {
        for (Traffic traffic : Traffic.values()) {
            backlogs.put(traffic, new Backlog());
        }
    }

    /** Adds a message. Returns false, and adds nothing, if the queue for its kind is full. */
    boolean add(Traffic traffic, Buffer message) {
        Backlog backlog = backlog(traffic);
        if (backlog.messages.size() >= traffic.maxMessages() || backlog.bytes + message.length() > traffic.maxBytes()) {
            return false;
        }
        backlog.messages.add(message);
        backlog.bytes += message.length();
        bytes += Frames.HEADER_BYTES + message.length();
        return true;
    }

    boolean isEmpty() {
        return bytes == 0;
    }

    /** Returns the size of all messages that are not fully sent, each with one frame header. */
    long bytes() {
        return bytes;
    }

    /**
     * Removes the most urgent frames, and appends them to {@code out}, until it has at least this
     * many bytes or nothing is left.
     */
    void takeInto(Buffer out, int wanted) {
        for (Traffic traffic : Traffic.values()) {
            Backlog backlog = backlog(traffic);
            while (out.length() < wanted && !backlog.messages.isEmpty()) {
                takeFrame(backlog, traffic.kind(), out);
            }
        }
    }

    private void takeFrame(Backlog backlog, int kind, Buffer out) {
        Buffer message = backlog.messages.getFirst();
        int left = message.length() - backlog.sent;
        int length = Math.min(left, Frames.MAX_CONTENT);
        Frames.append(out, length < left ? kind | Frames.MORE : kind, message, backlog.sent, length);
        backlog.sent += length;
        if (length == left) {
            backlog.messages.removeFirst();
            backlog.bytes -= message.length();
            bytes -= Frames.HEADER_BYTES + message.length();
            backlog.sent = 0;
        }
    }

    private Backlog backlog(Traffic traffic) {
        Backlog backlog = backlogs.get(traffic);
        if (backlog == null) {
            throw new AssertionError(traffic);
        }
        return backlog;
    }
}
