package dev.carabiner.internal.consensus.group;

import dev.carabiner.internal.consensus.calls.PendingOperations;
import dev.carabiner.internal.consensus.leader.LeaderChanges;
import dev.carabiner.internal.consensus.packets.PacketSender;
import dev.carabiner.internal.consensus.packets.VotingStatus;
import dev.carabiner.internal.consensus.seat.Seat;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.voters.AbsentVoters;
import dev.carabiner.internal.consensus.voters.LivenessCheck;
import dev.carabiner.internal.consensus.voters.OtherMembers;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.internal.consensus.voters.VoterSelection;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The leader's periodic work. It seals the generation to replace voters or to compact a quiet log,
 * and drops the counter sessions of members that are gone. It leaves the question of who leads to
 * {@link LeaderChanges}.
 */
public final class LeaderDuties {
    private static final Duration SESSION_CLEANUP_INTERVAL = Duration.ofMinutes(1);

    private static final int SESSIONS_LIMIT = 1_000;

    private final String self;
    private final VoterPlan plan;
    private final OtherMembers others;
    private final PendingOperations operations;
    private final AbsentVoters absent;
    private final LivenessCheck livenessCheck;
    private final LeaderChanges leaderChanges;
    private IdleLogCompaction quiet = new IdleLogCompaction(0);
    private long cleanedNanos;

    public LeaderDuties(
            String self,
            VoterPlan plan,
            OtherMembers others,
            AbsentVoters absent,
            PendingOperations operations,
            LeaderChanges leaderChanges,
            PacketSender sender) {
        this.leaderChanges = leaderChanges;
        this.self = self;
        this.plan = plan;
        this.others = others;
        this.absent = absent;
        this.operations = operations;
        this.livenessCheck = new LivenessCheck(sender);
    }

    /** This member has become the leader. */
    public void onElected(long nowNanos) {
        cleanedNanos = nowNanos;
        quiet = new IdleLogCompaction(nowNanos);
        livenessCheck.end();
    }

    /** Seals the generation or drops sessions as needed, if this member leads. */
    public void tick(Optional<Seat> seat, long nowNanos) {
        seat.filter(Seat::isLeader).ifPresent(leading -> lead(leading, nowNanos));
    }

    private void lead(Seat seat, long nowNanos) {
        if (leaderChanges.stepDownIfSlow(seat, nowNanos)) {
            return;
        }
        Generation present = seat.generation();
        livenessCheck.expire(nowNanos).forEach(id -> others.liveness().onPingMissed(id, nowNanos));
        List<VoterSelection.Candidate> members = others.candidates(nowNanos);
        boolean stops = others.liveness().votingStatusOf(self) == VotingStatus.STOPPING;
        VoterSelection.next(present, members, plan)
                .or(() -> Optional.of(present.voters())
                        .filter(same -> (stops && VoterSelection.quorumStays(present, members))
                                || absent.isOutdated(seat.registers())))
                .or(() -> leaderChanges.votersByPriority(seat, members))
                .filter(voters -> livenessCheck.isComplete(reachableOthers(voters), nowNanos))
                .ifPresent(voters -> {
                    String preferredLeader = leaderChanges.preferredLeader(seat, voters);
                    var _ = operations.once(absent.seal(present, seat.registers(), voters, preferredLeader));
                });
        if (quiet.shouldCompact(seat.logBytes(), seat.registers()::bytes, nowNanos)
                && present.members().allMatch(this::isReachable)) {
            var _ = operations.once(new Operation.Seal(present.voters(), self));
        }
        if (nowNanos - cleanedNanos >= SESSION_CLEANUP_INTERVAL.toNanos()) {
            cleanedNanos = nowNanos;
            dropSessions(seat.registers().countingMembers());
        }
    }

    /** Whether a member may leave now: it has no seat, or it stops and a quorum stays. */
    public boolean allowsLeave(String member, Optional<Seat> seat, long nowNanos) {
        Optional<Generation> votesIn =
                seat.map(Seat::generation).filter(present -> present.voters().contains(member));
        if (votesIn.isEmpty()) {
            if (others.liveness().votingStatusOf(member) != VotingStatus.STOPPING) {
                others.liveness().onAnnounced(member, VotingStatus.LEAVING, true, nowNanos);
            }
            return seat.map(Seat::registers).filter(absent::isOutdated).isEmpty();
        }
        List<VoterSelection.Candidate> members = others.candidates(nowNanos);
        return others.liveness().votingStatusOf(member) == VotingStatus.STOPPING
                && VoterSelection.quorumStays(votesIn.get(), members)
                && VoterSelection.next(votesIn.get(), members, plan).isEmpty();
    }

    /** Handles a pong. A seal may have waited for it. */
    public void onPong(String id, long pongNumber, Optional<Seat> seat, long nowNanos) {
        if (livenessCheck.onPong(id, pongNumber, nowNanos)) {
            tick(seat, nowNanos);
        }
    }

    private boolean isReachable(String voter) {
        return voter.equals(self) || others.liveness().isReachable(voter);
    }

    private Set<String> reachableOthers(List<String> voters) {
        return voters.stream()
                .filter(id -> !id.equals(self) && others.liveness().isReachable(id))
                .collect(Collectors.toSet());
    }

    private void dropSessions(Collection<String> counting) {
        // A suspended member may still retry, so its session stays unless there are too many.
        counting.stream()
                .filter(member -> !others.liveness().isKnown(member))
                .filter(member -> counting.size() > SESSIONS_LIMIT || others.hasEnded(member))
                .forEach(member -> {
                    var _ = operations.once(new Operation.Forget(member));
                });
    }
}
