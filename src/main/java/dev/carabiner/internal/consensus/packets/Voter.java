package dev.carabiner.internal.consensus.packets;

import io.microraft.RaftEndpoint;

/**
 * A member, as MicroRaft knows it.
 *
 * @param id of one life of the member, or of its data directory
 */
public record Voter(String id) implements RaftEndpoint {
    @Override
    public Object getId() {
        return id;
    }
}
