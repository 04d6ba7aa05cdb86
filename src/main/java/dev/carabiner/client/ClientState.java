package dev.carabiner.client;

import dev.carabiner.LockException;
import java.util.Optional;

/** How a client is connected. Whether its member can serve locks is a matter of {@link ClientHealth}. */
public enum ClientState {
    /** It has no member, and keeps trying. */
    CONNECTING,
    /** A member has refused its credential, and none has accepted it since. It keeps trying. */
    UNAUTHENTICATED,
    CONNECTED,
    /** It was closed, or has ended because its credential was refused for a minute. This is final. */
    CLOSED;

    /**
     * A new state of a client.
     *
     * @param error why it is not connected
     */
    public record Change(ClientState state, Optional<LockException> error) {}
}
