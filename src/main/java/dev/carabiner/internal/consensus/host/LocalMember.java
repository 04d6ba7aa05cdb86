package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.internal.mesh.Endpoint;
import dev.carabiner.internal.settings.ParsedOptions;
import java.util.Optional;

/**
 * The member for which a {@link ConsensusHost} runs.
 *
 * @param id of this incarnation
 * @param loopback whether only this host can reach the mesh
 */
record LocalMember(
        String id,
        String name,
        Optional<? extends DirectoryAccess> directory,
        boolean loopback,
        ParsedOptions options) {
    /** Returns the id of this member in the consensus. */
    String voterAt(Endpoint address) {
        return directory.map(own -> own.voter(name)).orElseGet(new Incarnation(id, address.toString())::toString);
    }

    VoterPlan plan() {
        return new VoterPlan(options.cluster().voters());
    }
}
