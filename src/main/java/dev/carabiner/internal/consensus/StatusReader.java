package dev.carabiner.internal.consensus;

import dev.carabiner.internal.consensus.group.ConsensusStatus;
import dev.carabiner.internal.consensus.group.Joining;
import dev.carabiner.internal.consensus.leader.Contenders;
import dev.carabiner.internal.consensus.seat.Seat;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.storage.GenerationTracker;
import dev.carabiner.internal.consensus.voters.OtherMembers;
import dev.carabiner.internal.consensus.voters.PeerConnections;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/** Gathers what one member knows into a {@link ConsensusStatus}. */
record StatusReader(
        String self,
        VoterPlan plan,
        PeerConnections peers,
        GenerationTracker generations,
        OtherMembers others,
        Contenders contenders,
        Joining joining) {

    ConsensusStatus read(Optional<Seat> seat, Optional<String> leader) {
        boolean hasLeader = leader.isPresent();
        List<String> survivors = others.survivors().ids();
        // Name no survivors for --begin-anew while this voter's own generation may still serve.
        boolean mayServe = hasLeader || (seat.isPresent() && !survivors.contains(self));
        return new ConsensusStatus(
                generations.present(),
                leader,
                voters((present, id) -> id.equals(self)
                        ? seat.isPresent()
                        : others.liveness().isReachable(id)
                                && !others.hasLeft(present, id)
                                && others.liveness().hasSeat(id)),
                voters((present, id) -> !hasLeader && others.isOut(present, id)),
                voters((present, id) -> contenders.slowVoters().isSlow(id)),
                voters((present, id) -> contenders.slowVoters().isStarved(id)),
                contenders.priorities(),
                others.partners().size() + 1,
                plan.neededToForm(peers.founderCount()),
                others.fresh().size() - others.partners().size(),
                joining.lastVoter(),
                mayServe ? List.of() : survivors);
    }

    private List<String> voters(BiPredicate<Generation, String> filter) {
        return generations.present().stream()
                .flatMap(present -> present.members().filter(id -> filter.test(present, id)))
                .toList();
    }
}
