package dev.carabiner.internal.consensus.voters;

import java.util.Optional;

/** Contacts that have found all others. Each may form a group, and none has ended. */
public interface OpenContacts extends PeerConnections {
    @Override
    default void connect(String id) {}

    @Override
    default boolean hasFinishedDiscovery() {
        return true;
    }

    @Override
    default boolean hasEnded(String id) {
        return false;
    }

    @Override
    default boolean isReplaced(String id) {
        return hasEnded(id);
    }

    @Override
    default int founderCount() {
        return 0;
    }

    @Override
    default boolean mayForm() {
        return true;
    }

    @Override
    default boolean isFounder(String id) {
        return true;
    }

    @Override
    default boolean isListed(String id) {
        return false;
    }

    @Override
    default Optional<Location> locationOf(String id) {
        return Optional.empty();
    }
}
