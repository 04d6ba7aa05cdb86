package dev.carabiner.internal.ports;

import io.vertx.core.buffer.Buffer;
import java.util.function.Consumer;

/**
 * Sends one-way messages between members. A port. Messages are addressed to a member's id. Each
 * incarnation of a member has a new id, so no message reaches its successor.
 *
 * <p>Messages to one member arrive in the order in which they were sent, for as long as the
 * connection to it lasts. When a connection ends, any number of the last messages may be lost, also
 * those that wait for a new connection. {@link #onClosed} notifies the sender. The receiver may
 * still handle an earlier message after that notification. A member that has too many messages
 * waiting for another loses further ones without notice.
 *
 * <p>The lock service relies on less: it also tolerates messages that are delayed, duplicated or
 * reordered, and a missing notification. The notification only makes it retry sooner.
 */
public interface MemberBus {
    /** Sends a message to one member, which may be this one. Never throws, never blocks. */
    void send(String memberId, Buffer message);

    /**
     * Whether a member may pass a message to itself as an object, in a task of its context. A
     * simulation wants the bytes, so that it can delay, duplicate and lose these messages too.
     */
    default boolean allowsShortcut() {
        return false;
    }

    /**
     * Calls {@code listener} with the id of a member whenever the connection to it has ended:
     * messages sent to it before may be lost. Called on the context on which messages arrive. An
     * attempt to connect that fails counts as a connection that has ended.
     */
    void onClosed(Consumer<String> listener);
}
