package dev.carabiner.internal.consensus.group;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.PacketSender;
import dev.carabiner.internal.consensus.seat.Seat;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Registers;
import dev.carabiner.internal.consensus.storage.GenerationTracker;
import dev.carabiner.internal.consensus.storage.Storage;
import dev.carabiner.internal.consensus.voters.OtherMembers;
import dev.carabiner.internal.consensus.voters.PeerConnections;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Optional;

/**
 * Decides when this member moves to another generation without having applied a seal: it has fallen
 * behind, has found another group, or its group has lost its quorum. The {@link Participant}
 * carries the decisions out.
 */
public record GenerationPolicy(
        String self,
        VoterPlan plan,
        PeerConnections peers,
        Storage storage,
        GenerationTracker generations,
        OtherMembers others,
        Joining joining,
        QuorumLossPolicy quorumLoss,
        RivalCheck rival,
        PacketSender sender,
        Participant member) {
    private static final Logger LOG = System.getLogger(GenerationPolicy.class.getName());

    /** This member in its group, with the steps that it can take. */
    public interface Participant {
        /** Returns its state in the present generation, which must exist. */
        QuorumLossPolicy.View view(long nowNanos);

        /** Fetches the registers of a later generation, and enters it when they have arrived. */
        void download(String source, Generation generation);

        /** Enters a later generation at once, without a seat and without the registers. */
        void follow(Packet.Announcement announcement);

        /** Leaves the group. The member may then join or form another one. */
        void leaveGroup(String reason);

        /** Leaves the group, and sets the journal aside: no other group gets its registers. */
        void abandonGroup(String reason);

        /** Ends the group that it leads for all members, by a seal without voters. */
        void dissolveGroup();

        /**
         * Starts a new group with these registers. Commits that only the other voters had are lost.
         *
         * @param forced whether an operator demands it, although commits are likely to be missing
         */
        void continueAlone(Registers registers, boolean forced);
    }

    /** Handles the announcement of any generation but the present one. */
    public void onOtherGeneration(String from, Packet.Announcement announcement, Optional<Seat> seat, long nowNanos) {
        Generation announced = announcement.generation();
        generations
                .renounce(announced, generations.isForeign(announced) || joining.hasMissed(announcement))
                .filter(left -> storage.save(generations))
                .ifPresent(left -> sender.send(from, left));
        boolean later = generations.isLater(announced);
        if (generations.present().isEmpty()) {
            // Any voter keeps this member from forming a group, even if this member cannot join it.
            if ((later || announced.voters().contains(from)) && joining.onAnnouncement(from, announcement) && later) {
                catchUp(from, announcement, seat);
            }
        } else if (generations.isForeign(announced)) {
            onForeignGroup(from, announcement, nowNanos);
        } else if (later) {
            catchUp(from, announcement, seat);
        }
    }

    /**
     * Moves to a later generation. A voter needs its registers. So does a member that may have to
     * vote soon, because voters are lacking.
     */
    private void catchUp(String from, Packet.Announcement announcement, Optional<Seat> seat) {
        Generation announced = announcement.generation();
        boolean whole = announced.members().count() >= plan.seats();
        // A former voter keeps its registers until the new generation commits, which may never
        // happen. A member with stored registers downloads the new ones, so that ForkCheck can
        // compare both.
        boolean needed = announced.voters().contains(self)
                || (seat.isPresent() && !announcement.committed())
                || storage.seat().isPresent()
                || storage.copy().isPresent();
        if (!whole || needed) {
            if (announcement.hasRegisters()) {
                member.download(from, announced);
            }
        } else if (generations.follow(announced)) {
            member.follow(announcement);
        }
    }

    /** One of two groups has to end. This member probes the other's leader before it yields. */
    private void onForeignGroup(String from, Packet.Announcement announcement, long nowNanos) {
        if (!announcement.committed() || announcement.leader().isEmpty()) {
            return;
        }
        joining.onGroupHeardOf();
        if (!announcement.leader().equals(from)) {
            peers.connect(announcement.leader());
        } else if (yieldsTo(announcement.generation(), nowNanos)) {
            rival.probe(from, announcement.generation(), nowNanos);
        }
    }

    /** Yields to another group if this reply proves that the other group has just committed. */
    public void onReply(String from, Packet.Reply reply, long nowNanos) {
        rival.onReply(from, reply, nowNanos)
                .filter(other -> yieldsTo(other, nowNanos))
                .ifPresent(other -> yieldTo(other, nowNanos));
    }

    private boolean yieldsTo(Generation other, long nowNanos) {
        return generations.isForeign(other) && storage.isHealthy() && quorumLoss.yieldsTo(other, member.view(nowNanos));
    }

    private void yieldTo(Generation other, long nowNanos) {
        if (member.view(nowNanos).seat().filter(Seat::isLeader).isPresent()) {
            LOG.log(
                    Level.ERROR,
                    "registers: two groups of this cluster have met; {0} is dissolved and its state is"
                            + " lost, because {1} has more voters or is older",
                    generations.present().orElseThrow(),
                    other);
            member.dissolveGroup();
        } else {
            member.abandonGroup("it has no leader, and " + other + " has one");
        }
    }

    /** Leaves a group that can never commit again, or starts a new one if it has every commit. */
    public void checkQuorum(long nowNanos) {
        QuorumLossPolicy.View view = member.view(nowNanos);
        switch (quorumLoss.decide(view)) {
            case STAY ->
                quorumLoss
                        .quorumLostReport(view)
                        .ifPresent(lost -> others.survivors().announce(lost, nowNanos));
            case LEAVE_UNSTARTED -> member.leaveGroup("it never started");
            case ABANDON -> member.abandonGroup("its voters are gone");
            case CONTINUE_ALONE ->
                member.continueAlone(view.seat().orElseThrow().withUnappliedEntries(), false);
        }
    }

    /** Handles an operator's {@code --begin-anew}. Returns why this member refuses, if it does. */
    public Optional<String> beginAnew(String voter, ConsensusStatus status, long nowNanos) {
        Optional<String> refusal = quorumLoss.refusalToBeginAnew(status, voter);
        if (refusal.isEmpty() && voter.equals(self)) {
            QuorumLossPolicy.View view = member.view(nowNanos);
            view.seat()
                    .map(Seat::withUnappliedEntries)
                    .or(() -> view.copy().map(Packet.Start::registers))
                    .ifPresent(registers -> member.continueAlone(registers, true));
        } else if (refusal.isEmpty()) {
            others.survivors()
                    .groupOf(voter)
                    .or(() -> generations.present().map(Generation::group))
                    .ifPresent(group -> sender.send(voter, new Packet.BeginAnew(group)));
        }
        return refusal;
    }
}
