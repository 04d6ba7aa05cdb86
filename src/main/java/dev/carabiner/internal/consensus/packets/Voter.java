package dev.carabiner.internal.consensus.packets;

import io.microraft.RaftEndpoint;

/** A member, as MicroRaft knows it. The id is that of an incarnation, or of a data directory. */
public record Voter(String id) implements RaftEndpoint {
    @Override
    public Object getId() {
        return id;
    }
}
