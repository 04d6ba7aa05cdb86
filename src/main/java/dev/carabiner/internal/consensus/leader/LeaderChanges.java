package dev.carabiner.internal.consensus.leader;

import dev.carabiner.internal.consensus.calls.PendingOperations;
import dev.carabiner.internal.consensus.leader.LeaderDecision.Action;
import dev.carabiner.internal.consensus.leader.LeaderDecision.Reason;
import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.VotingStatus;
import dev.carabiner.internal.consensus.seat.Seat;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.voters.MemberLiveness;
import dev.carabiner.internal.consensus.voters.VoterSelection;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;

/** Describes each {@link Occasion} to the {@link LeaderRules}, and carries out their decision. */
public final class LeaderChanges {
    private static final Logger LOG = System.getLogger(LeaderChanges.class.getName());

    private final String self;
    private final MemberLiveness liveness;
    private final Contenders contenders;
    private final PendingOperations operations;
    private final Advantages byReach = new Advantages();
    private final Advantages byPreference = new Advantages();

    public LeaderChanges(String self, MemberLiveness liveness, Contenders contenders, PendingOperations operations) {
        this.self = self;
        this.liveness = liveness;
        this.contenders = contenders;
        this.operations = operations;
    }

    /** Steps down if this member is slow and another would do better. Returns whether it did. */
    public boolean stepDownIfSlow(Seat leading, long nowNanos) {
        Generation present = leading.generation();
        SlowVoters slowVoters = contenders.slowVoters();
        contenders.recordStarvation(present);
        LeaderDecision decision = LeaderRules.decide(
                new Occasion.Tick(slowVoters.fitness(present, nowNanos), contenders.starvation(present)));
        if (decision.action() == Action.STAY) {
            return false;
        }
        LOG.log(
                Level.WARNING,
                decision.reason() == Reason.STARVED
                        ? "registers: this member gives up the lead, because it lacks processor time"
                        : "registers: this member gives up the lead, because its disk is slow");
        slowVoters.onSteppedDown(nowNanos);
        contenders.onGaveWay();
        leading.stepDown();
        return true;
    }

    /** Hands the lead to a voter that has been better placed for long enough. */
    public void onAnnouncement(Seat leading, String voter, Packet.Announcement announcement, long nowNanos) {
        boolean follows = announcement.votingStatus() == VotingStatus.ELIGIBLE && !announcement.unseated();
        boolean reachesMore = follows && announcement.reachableCount() > liveness.reachableCount();
        boolean isPreferred = contenders.isPreferred(voter, leading.generation()) && leading.isUpToDate(voter);
        byReach.onAnnouncement(voter, reachesMore, nowNanos);
        byPreference.onAnnouncement(voter, isPreferred, nowNanos);
        LeaderDecision decision = LeaderRules.decide(
                new Occasion.Comparison(voter, byReach.of(voter, nowNanos), byPreference.of(voter, nowNanos)));
        decision.successor().ifPresent(successor -> {
            Advantages decisive = decision.reason() == Reason.REACH ? byReach : byPreference;
            decisive.onHandover(nowNanos);
            handOver(leading, successor);
        });
    }

    /** This member begins to shut down. If it leads, it may hand over at once. */
    public void onStopping(Optional<Seat> seat) {
        contenders.onStopping();
        seat.filter(Seat::isLeader).ifPresent(leading -> {
            Generation present = leading.generation();
            List<String> rest = present.members()
                    .filter(id -> !id.equals(self) && leading.isUpToDate(id))
                    .toList();
            List<String> successors = Succession.order(contenders.among(rest));
            LeaderRules.decide(new Occasion.Shutdown(successors, present.majority(), handoverCost(leading)))
                    .successor()
                    .ifPresent(successor -> handOver(leading, successor));
        });
    }

    /** Returns the next voters, if a spare should vote for its priority. */
    public Optional<List<String>> votersByPriority(Seat leading, List<VoterSelection.Candidate> members) {
        List<String> voters = leading.generation().voters();
        return contenders.promotion(voters, leading::isUpToDate).flatMap(promotion -> promotion.next(voters, members));
    }

    /** Returns the preferred leader for a seal that names these voters; empty if there is none. */
    public String preferredLeader(Seat leading, List<String> voters) {
        boolean keepsSeat = voters.contains(self);
        boolean stopping = liveness.votingStatusOf(self) == VotingStatus.STOPPING;
        List<String> candidates =
                keepsSeat ? voters : voters.stream().filter(leading::isUpToDate).toList();
        LeaderDecision decision = LeaderRules.decide(
                new Occasion.NextGeneration(keepsSeat, stopping, bestSuccessor(candidates), handoverCost(leading)));
        return decision.action() == Action.STAY ? self : decision.successor().orElse("");
    }

    private void handOver(Seat leading, String successor) {
        var _ = operations.once(new Operation.Seal(leading.generation().voters(), successor));
    }

    private Occasion.HandoverCost handoverCost(Seat leading) {
        return new Occasion.HandoverCost(leading.registers().bytes(), contenders.toQuorum());
    }

    private Optional<String> bestSuccessor(List<String> voters) {
        return contenders.order(voters).stream()
                .filter(id ->
                        liveness.isReachable(id) && !liveness.votingStatusOf(id).isShuttingDown())
                .findFirst();
    }
}
