package dev.carabiner.internal.keyed;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The messages of one key that are not settled: those that were sent, all to one member, and those
 * that wait for them. A lane creates a backlog only if the key has messages in flight when the lane
 * sorts them by key, as at a change of the ring. The backlog ends with its last message. Only the
 * context of the lane changes it.
 */
final class KeyBacklog<R> {
    final Id id;
    /** The member to which the messages in {@link #sent} went. */
    String target;

    final InFlightMessages<R> sent = new InFlightMessages<>();
    /** Whether the lane is now sending the messages that waited. */
    boolean flushing;

    private final Deque<InFlightMessage<R>> waiting = new ArrayDeque<>(0);

    record Id(String address, String key) {}

    KeyBacklog(Id id, String target) {
        this.id = id;
        this.target = target;
    }

    boolean hasWaiting() {
        return !waiting.isEmpty();
    }

    void park(InFlightMessage<R> call) {
        waiting.add(call);
    }

    /** Returns the oldest message that waits; there must be one. */
    InFlightMessage<R> head() {
        return waiting.element();
    }

    void dropHead() {
        waiting.remove();
    }

    /** Removes a message from those that wait; returns whether it was among them. */
    boolean unpark(InFlightMessage<R> call) {
        return waiting.remove(call);
    }

    /** Adds a message that is being sent, or was sent. */
    void add(InFlightMessage<R> call) {
        call.backlog = this;
        sent.add(call);
    }
}
