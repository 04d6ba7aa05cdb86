package dev.carabiner.internal.consensus.voters;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.PacketSender;
import dev.carabiner.internal.consensus.packets.VotingStatus;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.VoterIds;
import dev.carabiner.internal.consensus.storage.GenerationTracker;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tracks which other members are reachable, fresh, in another group, or have ended. */
public final class OtherMembers {
    private final String self;
    private final PeerConnections peers;
    private final MemberLiveness liveness = new MemberLiveness();
    /** The members that know of no group. */
    private final Map<String, Fresh> fresh = new HashMap<>();
    /** The members that have announced another group, and so have no seat in this one. */
    private final Set<String> inOtherGroup = new HashSet<>();

    /** The seats that voters have given up for good, by voter. */
    private final Map<String, Packet.Left> left = new HashMap<>();

    /** A durable member that has left its group and continues alone with the registers. */
    private Optional<String> loneSurvivor = Optional.empty();

    private final SameNameCheck sameNames;
    private final Survivors survivors;
    private OptionalLong voterSeenNanos = OptionalLong.empty();

    /** @param partner whether it may form a group with this member */
    private record Fresh(boolean partner, long receivedNanos) {}

    public OtherMembers(String self, PeerConnections peers, PacketSender sender) {
        this.self = self;
        this.peers = peers;
        this.sameNames = new SameNameCheck(self, peers, sender);
        this.survivors = new Survivors(self, peers, sender);
    }

    public SameNameCheck sameNames() {
        return sameNames;
    }

    public Survivors survivors() {
        return survivors;
    }

    public MemberLiveness liveness() {
        return liveness;
    }

    /** Records that a member is fresh, and whether it may form a group with this member. */
    public void onFresh(String id, boolean partner, long nowNanos) {
        fresh.put(id, new Fresh(partner, nowNanos));
        loneSurvivor = loneSurvivor.filter(known -> !known.equals(id));
    }

    /** Records a member's announcement. {@code own} has the generation of this member. */
    public void onAnnouncement(String id, Packet.Announcement announcement, GenerationTracker own, long nowNanos) {
        boolean foreign = own.isForeign(announcement.generation());
        fresh.remove(id);
        var _ = foreign ? inOtherGroup.add(id) : inOtherGroup.remove(id);
        boolean continuesAlone = (foreign || own.present().isEmpty())
                && VoterIds.isDurable(id)
                && announcement.generation().isContinuedAloneBy(id);
        loneSurvivor = continuesAlone ? Optional.of(id) : loneSurvivor.filter(known -> !known.equals(id));
        // A member of another group does not vote in this one.
        VotingStatus votingStatus = foreign ? VotingStatus.NON_VOTING : announcement.votingStatus();
        liveness.onAnnounced(
                id, votingStatus, !(announcement.unseated() && own.isPresent(announcement.generation())), nowNanos);
        sameNames.onAnnouncement(announcement, nowNanos);
        if (own.isPresent(announcement.generation())
                && announcement.generation().voters().contains(id)) {
            voterSeenNanos = OptionalLong.of(nowNanos);
        }
        if (!announcement.leader().isEmpty()) {
            survivors.forget(id);
        }
    }

    /** Returns the member that continues alone with the registers, unless its directory is lost. */
    public Optional<String> loneSurvivor() {
        return loneSurvivor.filter(id -> !isReplaced(id));
    }

    /** Call this on entering a generation, whose voters then have the registers. */
    public void forgetLoneSurvivor() {
        loneSurvivor = Optional.empty();
    }

    /** Whether another voter has announced the present generation within the last second. */
    public boolean hasReachableVoter(long nowNanos) {
        return voterSeenNanos.isPresent()
                && nowNanos - voterSeenNanos.getAsLong() < MemberLiveness.SILENCE_TIMEOUT.toNanos();
    }

    public void onDisconnected(String id, long nowNanos) {
        fresh.remove(id);
        survivors.forget(id);
        liveness.onDisconnected(id, nowNanos);
    }

    /** Returns the members that know of no group. */
    public Collection<String> fresh() {
        return fresh.keySet();
    }

    /** Returns those of them that may form one with this member. */
    public List<String> partners() {
        return fresh.entrySet().stream()
                .filter(each -> each.getValue().partner())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Records that a member has given up its seats in a group. */
    public void onLeft(String id, Packet.Left declared) {
        left.put(id, declared);
    }

    /** Whether a voter has declared that it will never have a seat in this generation again. */
    public boolean hasLeft(Generation generation, String id) {
        Packet.Left declared = left.get(id);
        return declared != null
                && declared.group().equals(generation.group())
                && declared.reached() >= generation.number();
    }

    /** Forgets the state that concerns the group that this member leaves. */
    public void leaveGroup() {
        inOtherGroup.clear();
        survivors.forget(self);
        liveness.clear();
    }

    /** Returns all members that the leader can choose voters from, and all present voters. */
    public List<VoterSelection.Candidate> candidates(long nowNanos) {
        boolean open = peers.founderCount() == 0;
        return liveness.candidates(nowNanos, id -> open || peers.isFounder(id));
    }

    /**
     * Updates which members are reachable, and drops stale records.
     *
     * @param voters of the present generation
     * @return how long this member has stalled, in nanoseconds; 0 if it has not
     */
    public long tick(List<String> voters, long nowNanos) {
        long stalledNanos = liveness.tick(voters, nowNanos);
        liveness.locate(peers);
        List<String> watched =
                Stream.concat(voters.stream(), loneSurvivor.stream()).distinct().toList();
        sameNames.tick(watched, nowNanos);
        survivors.expire(nowNanos);
        left.keySet().retainAll(voters);
        long silence = MemberLiveness.SILENCE_TIMEOUT.toNanos();
        fresh.values().removeIf(each -> nowNanos - each.receivedNanos() >= silence);
        return stalledNanos;
    }

    /** Whether a voter of a first generation has not helped it to serve, and never will. */
    public boolean isUnseated(Generation present, String id) {
        return present.isFirst()
                && hasLeft(present, id)
                && !Objects.requireNonNull(left.get(id)).served();
    }

    /**
     * Whether another incarnation has taken the place of this one, at its address or under its
     * name. A durable member may come back anywhere and at any time, so only its name counts.
     */
    public boolean isReplaced(String id) {
        return sameNames.isReplaced(id) || peers.isReplaced(id);
    }

    /** Whether another member runs under the name of a durable member, which need not vote. */
    boolean isNameTaken(String durable) {
        return isReplaced(durable)
                || peers.connected().stream()
                        .anyMatch(id -> !id.equals(durable)
                                && peers.locationOf(id).map(Location::name).equals(VoterIds.nameOf(durable)));
    }

    /** Whether a packet can be sent or queued. None is queued for a disconnected durable member. */
    public boolean canSendTo(String id) {
        return !VoterIds.isDurable(id) || peers.isSelfOrConnected(id);
    }

    public boolean hasEnded(String id) {
        return sameNames.isReplaced(id) || peers.hasEnded(id);
    }

    /** Whether it is proven that a voter will never take part in this generation again. */
    public boolean isOut(Generation generation, String id) {
        return hasLeft(generation, id) || isReplaced(id);
    }

    /** Whether a voter takes no part in this generation any more, as far as this member knows. */
    public boolean isGone(Generation generation, String id) {
        return hasLeft(generation, id) || hasEnded(id) || inOtherGroup.contains(id);
    }

    /**
     * Returns the members that may still need the registers: all that have not announced that they
     * leave, including silent ones and those that have only just connected.
     */
    public Stream<String> staying() {
        return Stream.concat(liveness.staying(), peers.connected().stream().filter(id -> !liveness.isKnown(id)));
    }

    /** Counts the other seats of a generation that are vacant, or whose voter matches. */
    public long count(Generation generation, Predicate<String> filter) {
        return generation.voters().stream()
                .filter(id -> !id.equals(self) && (Generation.isVacant(id) || filter.test(id)))
                .count();
    }

    /** Whether a majority of the voters has ended or left, so that the rest can never commit. */
    public boolean isLost(Generation generation) {
        return count(generation, id -> hasLeft(generation, id) || hasEnded(id)) >= generation.majority();
    }
}
