package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.PacketCodec;
import dev.carabiner.internal.consensus.state.VoterIds;
import io.vertx.core.buffer.Buffer;
import java.util.Optional;

/**
 * Looks for a running voter without a data directory while this member starts. From the first word
 * of one, it passes no packet on, so that the refused member does not give up its state for that group.
 */
final class MemoryVoterCheck {
    private Optional<String> found = Optional.empty();
    private boolean finished;

    /** Whether the consensus may receive this packet. */
    boolean passes(String from, Buffer packet) {
        if (!finished && !VoterIds.isDurable(from) && announcesOwnVote(from, packet)) {
            found = Optional.of(from);
        }
        return found.isEmpty();
    }

    /** Stops looking, and returns the id of such a voter. */
    Optional<String> finish() {
        finished = true;
        return found;
    }

    private static boolean announcesOwnVote(String from, Buffer packet) {
        try {
            return PacketCodec.decode(from, packet) instanceof Packet.Announcement announcement
                    && announcement.generation().voters().contains(from);
        } catch (IllegalArgumentException reportedByTheConsensus) {
            return false;
        }
    }
}
