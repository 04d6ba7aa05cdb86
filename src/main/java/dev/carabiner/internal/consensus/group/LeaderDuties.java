package dev.carabiner.internal.consensus.group;

import dev.carabiner.internal.consensus.calls.PendingOperations;
import dev.carabiner.internal.consensus.leader.Contenders;
import dev.carabiner.internal.consensus.leader.LeaderPlacement;
import dev.carabiner.internal.consensus.leader.Succession;
import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.PacketSender;
import dev.carabiner.internal.consensus.packets.VotingStatus;
import dev.carabiner.internal.consensus.seat.Seat;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.VoterIds;
import dev.carabiner.internal.consensus.voters.AbsentVoters;
import dev.carabiner.internal.consensus.voters.LivenessCheck;
import dev.carabiner.internal.consensus.voters.OtherMembers;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.internal.consensus.voters.VoterSelection;
import dev.carabiner.internal.ports.RingView;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The leader's periodic work. It seals the generation to replace voters, to hand over the
 * leadership, or to compact a quiet log. It steps down if it is slow, and drops the counter
 * sessions of members that are gone.
 */
public final class LeaderDuties {
    private static final Logger LOG = System.getLogger(LeaderDuties.class.getName());

    /** How often the leader drops the counter sessions of members that are gone. */
    private static final Duration SESSION_CLEANUP_INTERVAL = Duration.ofMinutes(1);

    private static final int SESSIONS_LIMIT = 1_000;

    /** How long a voter must reach more members: longer than two can disagree about a dead one. */
    private static final Duration REACH_DELAY = Duration.ofSeconds(2);

    /** How long a voter must be healthy, and better by priority or distance. */
    private static final Duration PREFERENCE_DELAY = Duration.ofSeconds(10);

    /** Below this round trip, a large table takes longer to claim than a handover spends on the network. */
    private static final Duration NEAR_LIMIT = Duration.ofMillis(50);

    private final String self;
    private final VoterPlan plan;
    private final OtherMembers others;
    private final PendingOperations operations;
    private final AbsentVoters absent;
    private final LivenessCheck livenessCheck;
    private final Contenders contenders;
    private final LeaderPlacement byReach = new LeaderPlacement(REACH_DELAY);
    private final LeaderPlacement byPreference = new LeaderPlacement(PREFERENCE_DELAY);
    private QuietLog quiet = new QuietLog(0);
    private long cleanedNanos;

    public LeaderDuties(
            String self,
            VoterPlan plan,
            OtherMembers others,
            AbsentVoters absent,
            PendingOperations operations,
            Contenders contenders,
            PacketSender sender) {
        this.contenders = contenders;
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
        quiet = new QuietLog(nowNanos);
        livenessCheck.end();
    }

    /** Seals the generation or drops sessions as needed, if this member leads. */
    public void tick(Optional<Seat> seat, long nowNanos) {
        seat.filter(Seat::isLeader).ifPresent(leading -> lead(leading, nowNanos));
    }

    private void lead(Seat seat, long nowNanos) {
        Generation present = seat.generation();
        boolean starved = contenders.slowVoters().isStarved(self);
        if (!(starved && contenders.areAllStarved(present))
                && contenders.slowVoters().shouldStepDown(present, nowNanos)) {
            LOG.log(
                    Level.WARNING,
                    starved
                            ? "registers: this member gives up the lead, because it lacks processor time"
                            : "registers: this member gives up the lead, because its disk is slow");
            contenders.onGaveWay();
            seat.stepDown();
            return;
        }
        livenessCheck.expire(nowNanos).forEach(id -> others.liveness().onPingMissed(id, nowNanos));
        List<VoterSelection.Candidate> members = others.candidates(nowNanos);
        boolean stops = others.liveness().votingStatusOf(self) == VotingStatus.STOPPING;
        nextVoters(present, members)
                .or(() -> Optional.of(present.voters())
                        .filter(same -> (stops && VoterSelection.quorumStays(present, members))
                                || absent.isOutdated(seat.registers())))
                .filter(voters -> livenessCheck.isComplete(reachableOthers(voters), nowNanos))
                .ifPresent(voters -> {
                    String preferredLeader = preferredLeader(seat, voters, stops);
                    var unused = operations.once(absent.seal(present, seat.registers(), voters, preferredLeader));
                });
        if (quiet.shouldCompact(seat.logBytes(), seat.registers()::bytes, nowNanos)
                && present.members().allMatch(this::isReachable)) {
            var unused = operations.once(new Operation.Seal(present.voters(), self));
        }
        if (nowNanos - cleanedNanos >= SESSION_CLEANUP_INTERVAL.toNanos()) {
            cleanedNanos = nowNanos;
            dropSessions(seat.registers().countingMembers());
        }
    }

    private Optional<List<String>> nextVoters(Generation present, List<VoterSelection.Candidate> members) {
        Set<String> out = present.members()
                .filter(id -> VoterIds.isDurable(id) && others.isOut(present, id))
                .collect(Collectors.toSet());
        return VoterSelection.next(present, members, out, plan);
    }

    private String preferredLeader(Seat leading, List<String> voters, boolean stops) {
        if (voters.contains(self)) {
            return stops ? successor(voters) : self;
        }
        // Any other leader that leaves has already looked for a successor, in onStopping.
        return leadsToTheEnd(leading)
                ? successor(voters.stream().filter(leading::isUpToDate).toList())
                : "";
    }

    private String successor(List<String> voters) {
        return contenders.order(voters).stream()
                .filter(id ->
                        isReachable(id) && !others.liveness().votingStatusOf(id).isShuttingDown())
                .findFirst()
                .orElse("");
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
                && nextVoters(votesIn.get(), members).isEmpty();
    }

    /**
     * Hands the lead to a voter that is better placed. Reach comes first: a member that does not
     * reach the leader cannot use the registers, even if it reaches all others.
     */
    public void onAnnouncement(Seat leading, String voter, Packet.Announcement announcement, long nowNanos) {
        boolean follows = announcement.votingStatus() == VotingStatus.ELIGIBLE && !announcement.unseated();
        boolean reachesMore =
                follows && announcement.reachableCount() > others.liveness().reachableCount();
        boolean isPreferred = contenders.isPreferred(voter, leading.generation());
        if (byReach.shouldLead(voter, reachesMore, nowNanos)
                || byPreference.shouldLead(voter, isPreferred && leading.isUpToDate(voter), nowNanos)) {
            handOver(leading, voter);
        }
    }

    /**
     * Hands the lead over as the first step of a shutdown, so that the shards move once, to the new
     * leader. The exception is {@link #leadsToTheEnd}.
     */
    public void onStopping(Optional<Seat> seat) {
        contenders.onStopping();
        seat.filter(Seat::isLeader).ifPresent(leading -> {
            List<String> rest = leading.generation()
                    .members()
                    .filter(id -> !id.equals(self) && leading.isUpToDate(id))
                    .toList();
            List<String> successors = Succession.order(contenders.among(rest));
            if (successors.size() >= leading.generation().majority() && !leadsToTheEnd(leading)) {
                handOver(leading, successors.get(0));
            }
        });
    }

    /**
     * The shards of a large table do not follow the lead, and a successor that is busy with claiming them
     * would delay every commit. But to move shards and lead one after the other takes more round trips.
     */
    private boolean leadsToTheEnd(Seat leading) {
        return leading.registers().bytes() >= RingView.LARGE_TABLE_BYTES
                && contenders.toQuorum().compareTo(NEAR_LIMIT) < 0;
    }

    private void handOver(Seat leading, String successor) {
        var unused = operations.once(new Operation.Seal(leading.generation().voters(), successor));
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
                    var unused = operations.once(new Operation.Forget(member));
                });
    }
}
