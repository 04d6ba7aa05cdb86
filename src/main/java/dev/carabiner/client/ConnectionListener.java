package dev.carabiner.client;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.protocol.LeavingEvent;
import java.util.Optional;

/** Receives the events of a {@link Connection}, on the context of the link. */
interface ConnectionListener {
    /** A socket is open, and nothing has been sent over it yet. */
    void up();

    /** The client follows another cluster, which has none of its leases; {@link #up} follows. */
    void clusterChanged();

    /** A message has arrived. */
    void onMessage(ServerMessage message);

    /** The abandoned socket has brought a result after all. */
    default void onLateResult(ServerMessage.Result result) {}

    /** The member leaves. Returns the listener for the rest of its socket; {@link #down} follows. */
    MemberSocket.Listener leaving(LeavingEvent event);

    /** The client leaves its member. Returns the at-most-once calls in flight, if any; {@link #down} follows. */
    default Optional<DrainingSocket> abandoning() {
        return Optional.empty();
    }

    /** The socket is gone. Its calls get no response, and may have been carried out. */
    void down(CloseReason closeReason);

    /** The client has no usable socket, and keeps trying. */
    void failed(ClientState state, OperationFailure why);

    /** The client gives up its credential, and the connection must be closed. */
    void refused(OperationFailure refusal);

    /** An attempt to connect has thrown, as when a library lacks a class. Another one will follow. */
    void threw(Throwable cause);
}
