package dev.carabiner.internal.ports;

import io.vertx.core.buffer.Buffer;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Carries messages between members that are large or can wait. A port. Urgent messages overtake
 * them: see {@link MemberBus}.
 *
 * <p>Messages to one member arrive in the order in which they were sent, for as long as the
 * connection to it lasts. The sender is notified of each message that is refused, and of each
 * connection that ends.
 *
 * <p>Everything happens on one context: {@link #execute} runs a task there, from any thread. It
 * throws a {@link java.util.concurrent.RejectedExecutionException} if the Vert.x of this member is
 * closed. The other methods must be called there.
 */
public interface BulkBus extends Executor {
    /** Receives messages and the ends of connections. Called on the context of the bus. */
    interface Receiver {
        /**
         * Receives a message, which shares its memory with the messages that arrived with it.
         *
         * @param from the id of the sender
         */
        void message(String from, Buffer message);

        /** The connection to a member has ended: messages that were sent to it may be lost. */
        void closed(String memberId);

        /**
         * No connection to a member could be made: the messages that waited for it were not sent.
         */
        void unreachable(String memberId);
    }

    /** Sets the receiver. */
    void receive(Receiver receiver);

    /**
     * Sends a message to another member. The message waits for the first connection to that member,
     * but not for a reconnect.
     *
     * @return the reason if the message is refused; it is not sent then
     */
    Optional<String> send(String memberId, Buffer message);
}
