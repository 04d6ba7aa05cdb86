package dev.carabiner.internal.consensus.voters;

import dev.carabiner.internal.consensus.packets.VotingStatus;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.GroupRegisters;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.Registers;
import dev.carabiner.internal.consensus.state.VoterIds;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Remembers the durable voters that a shrinking group drops, and gives them the seats that would be
 * vacant when it grows again. After a crash of the same members, they would have kept their seats.
 *
 * <p>This is as safe as any other seal. Such a voter has never had a seat in the new generation, so
 * it has nothing there to forget, and it votes only after it has downloaded the registers.
 */
public record AbsentVoters(VoterPlan plan, OtherMembers others) {
    /** Returns the seal that leads from the present generation to one with the chosen voters. */
    public Operation.Seal seal(Generation present, Registers registers, List<String> chosen, String preferredLeader) {
        boolean shrunk = chosen.size() < plan.seats();
        List<String> stored = GroupRegisters.absentVoters(registers);
        List<String> absent = Stream.concat(shrunk ? present.members() : Stream.empty(), stored.stream())
                .filter(id -> VoterIds.isDurable(id) && !chosen.contains(id) && mayReturn(id))
                .distinct()
                .toList();
        List<String> voters = Stream.concat(chosen.stream().filter(id -> !Generation.isVacant(id)), absent.stream())
                .limit(chosen.size())
                .toList();
        return new Operation.Seal(
                Generation.withVacant(voters, chosen.size()),
                preferredLeader,
                Optional.of(shrunk ? absent : List.<String>of()).filter(next -> !next.equals(stored)),
                Optional.empty());
    }

    /** Whether one of the absent voters will not return, so that a seal should forget it. */
    public boolean isOutdated(Registers registers) {
        return !GroupRegisters.absentVoters(registers).stream().allMatch(this::mayReturn);
    }

    /** False of a voter that is drained, must not vote, or has lost its directory. */
    private boolean mayReturn(String voter) {
        VotingStatus status = others.liveness().votingStatusOf(voter);
        return status != VotingStatus.LEAVING && status != VotingStatus.NON_VOTING && !others.isNameTaken(voter);
    }
}
