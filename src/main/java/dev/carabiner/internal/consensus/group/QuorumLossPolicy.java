package dev.carabiner.internal.consensus.group;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.seat.Seat;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.VoterIds;
import dev.carabiner.internal.consensus.voters.OtherMembers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides whether a member's group can continue, and what the member should do if not. */
public final class QuorumLossPolicy {
    /** How long a group may be without a leader before a member turns to another group. */
    public static final Duration LEADERLESS_TIMEOUT = Duration.ofSeconds(2);
    /** How long the first generation may take until it has committed an entry. */
    private static final Duration FOUNDING_TIMEOUT = Duration.ofSeconds(5);
    /** How long a member without a seat stays in a leaderless group whose majority is gone. */
    private static final Duration DEATH_TIMEOUT = Duration.ofSeconds(10);

    private final String self;
    private final OtherMembers others;

    /** What a member does about its group. */
    public enum Decision {
        STAY,
        /** Leaves the group: it has never served, and never will. */
        LEAVE_UNSTARTED,
        /** Leaves the group: only its voters knew what it has committed, and they have ended. */
        ABANDON,
        /**
         * Starts a new group with the registers of this one. It is parked until others join. That is
         * for a voter beside a vacant seat, whose only peer has lost its directory or, in a stored
         * generation, never had one.
         */
        CONTINUE_ALONE
    }

    /**
     * The state of one member in its present generation.
     *
     * @param copy the registers of this generation, if its journal has them without a seat
     * @param enteredNanos when it entered the generation
     * @param leaderSeenNanos when it last knew of a leader
     */
    public record View(
            Generation present,
            Optional<Packet.Start> copy,
            Optional<Seat> seat,
            long enteredNanos,
            long leaderSeenNanos,
            long nowNanos) {
        boolean isLeaderless(Duration timeout) {
            return nowNanos - leaderSeenNanos >= timeout.toNanos();
        }
    }

    public QuorumLossPolicy(String self, OtherMembers others) {
        this.self = self;
        this.others = others;
    }

    public Decision decide(View view) {
        Generation present = view.present();
        long unseated = present.isFirst()
                ? present.members().filter(id -> isUnseated(view, id)).count()
                : 0;
        // A single voter never gives up here. It may have the registers of a former group, and be
        // late only because its disk is slow.
        boolean neverStarted = present.voters().size() > 1
                && view.seat().filter(ownSeat -> !ownSeat.mayHaveServed()).isPresent()
                && view.nowNanos() - view.enteredNanos() >= FOUNDING_TIMEOUT.toNanos();
        if (neverStarted || unseated >= present.majority()) {
            return Decision.LEAVE_UNSTARTED;
        }
        return view.isLeaderless(LEADERLESS_TIMEOUT.dividedBy(2)) ? withoutLeader(view) : Decision.STAY;
    }

    private Decision withoutLeader(View view) {
        Generation present = view.present();
        boolean seated = view.seat().isPresent();
        int rest = present.voters().size() - (seated ? 1 : 0);
        Predicate<String> isDead = id -> hasAbandoned(view, id) || others.isReplaced(id);
        if (seated && others.count(present, isDead) == rest && hasAllCommits(view)) {
            return Decision.CONTINUE_ALONE;
        }
        if (view.copy().isPresent() || awaited(present).findAny().isPresent()) {
            return Decision.STAY;
        }
        long gone = others.count(present, isDead.or(id -> others.isGone(present, id)));
        boolean over = gone == rest || (gone >= present.majority() && view.isLeaderless(DEATH_TIMEOUT));
        return !seated && over && !others.hasReachableVoter(view.nowNanos()) ? Decision.ABANDON : Decision.STAY;
    }

    /**
     * Whether a voter has given up its seat, and has no other group. If it has one, this member
     * should join that group, and not serve beside it.
     */
    private boolean hasAbandoned(View view, String id) {
        return others.fresh().contains(id) && (others.hasLeft(view.present(), id) || isUnseated(view, id));
    }

    /** Returns the other durable voters that may still have the registers. */
    private Stream<String> awaited(Generation present) {
        return present.members()
                .filter(id -> VoterIds.isDurable(id) && !id.equals(self))
                .filter(id ->
                        !others.isGone(present, id) || others.loneSurvivor().equals(Optional.of(id)));
    }

    /**
     * Returns the packet to broadcast if only an operator can help this member: it has the
     * registers, and their generation can never commit again.
     */
    public Optional<Packet.QuorumLost> quorumLostReport(View view) {
        Generation present = view.present();
        if (!view.isLeaderless(LEADERLESS_TIMEOUT) || !isProvenLost(present)) {
            return Optional.empty();
        }
        return view.copy().isPresent()
                ? Optional.of(new Packet.QuorumLost(present.group(), present.number(), 0, 0))
                : view.seat()
                        .filter(Seat::mayHaveServed)
                        .map(seat -> seat.logEnd().asQuorumLost());
    }

    private boolean isProvenLost(Generation present) {
        // A refused connection is no proof here: behind a firewall, the others would continue too.
        return others.count(present, id -> others.isOut(present, id)) >= present.majority();
    }

    /** Whether this member yields to another group, provided that the other group can commit. */
    public boolean yieldsTo(Generation other, View view) {
        Generation present = view.present();
        boolean outlasted = other.winsOver(present);
        if (view.seat().flatMap(Seat::leader).isPresent()) {
            return outlasted && view.seat().filter(Seat::isLeader).isPresent();
        }
        // No member yields to an empty group while a directory may come back.
        // Voters that reach all such directories decide together, and the other members follow
        // them.
        if (other.wasFormedEmptyAfter(present)
                && awaited(present)
                        .anyMatch(id ->
                                view.seat().isEmpty() || !others.liveness().isReachable(id))) {
            return false;
        }
        return others.count(present, id -> others.isGone(present, id)) >= present.majority()
                || (view.isLeaderless(LEADERLESS_TIMEOUT)
                        && (outlasted || view.seat().isEmpty()));
    }

    /** Returns why an operator may not begin anew from this voter's registers; empty if allowed. */
    public Optional<String> refusalToBeginAnew(ConsensusStatus status, String voter) {
        if (status.leader().isPresent()) {
            return Optional.of("the voters have a leader (expected: a cluster that has lost its quorum)");
        }
        if (!voter.equals(self) && status.survivors().contains(voter)) {
            return Optional.empty();
        }
        if (status.generation().filter(this::isProvenLost).isEmpty()) {
            return Optional.of("the missing voters may still be running (expected: proof that a majority of the voters"
                    + " is gone; start those members again, at their addresses or under their names in cluster.join)");
        }
        return status.present().contains(voter) || status.survivors().contains(voter)
                ? Optional.empty()
                : Optional.of("that voter is not responding (expected: a voter that is still running)");
    }

    private boolean isUnseated(View view, String id) {
        return others.isUnseated(view.present(), id);
    }

    /**
     * Whether this member's seat has every committed entry: no quorum was possible without it, and
     * no later generation can have continued without it.
     */
    private boolean hasAllCommits(View view) {
        Generation present = view.present();
        return present.members().filter(id -> !isUnseated(view, id)).count() <= present.majority()
                && view.seat().stream()
                        .flatMap(Seat::possibleSuccessors)
                        .allMatch(voters -> neverHadQuorum(present, voters));
    }

    private boolean neverHadQuorum(Generation present, List<String> voters) {
        // It is not enough that the others have ended. If they were a majority, they may have
        // sealed to further voters before that.
        List<String> rest = voters.stream()
                .filter(id -> !id.equals(self) && !Generation.isVacant(id))
                .toList();
        return rest.size() <= voters.size() / 2 && rest.stream().allMatch(id -> others.isOut(present, id));
    }
}
