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
    private final Contacts contacts;
    private final MemberLiveness liveness = new MemberLiveness();
    /** The members that know of no group. */
    private final Map<String, Fresh> fresh = new HashMap<>();
    /** The members that have announced another group, and so have no seat in this one. */
    private final Set<String> elsewhere = new HashSet<>();

    /** The seats that voters have given up for good, by voter. */
    private final Map<String, Packet.Left> left = new HashMap<>();

    /** A durable member that has left its group and continues alone with the registers. */
    private Optional<String> carrier = Optional.empty();

    private final Namesakes namesakes;
    private final Survivors survivors;
    private OptionalLong voterNanos = OptionalLong.empty();

    /** @param partner whether it may form a group with this member */
    private record Fresh(boolean partner, long heardNanos) {}

    public OtherMembers(String self, Contacts contacts, PacketSender sender) {
        this.self = self;
        this.contacts = contacts;
        this.namesakes = new Namesakes(self, contacts, sender);
        this.survivors = new Survivors(self, contacts, sender);
    }

    public Namesakes namesakes() {
        return namesakes;
    }

    public Survivors survivors() {
        return survivors;
    }

    public MemberLiveness liveness() {
        return liveness;
    }

    /** Records that a member is fresh, and whether it may form a group with this member. */
    public void isFresh(String id, boolean partner, long nowNanos) {
        fresh.put(id, new Fresh(partner, nowNanos));
        carrier = carrier.filter(known -> !known.equals(id));
    }

    /** Records a member's announcement. {@code own} has the generation of this member. */
    public void hears(String id, Packet.Announcement news, GenerationTracker own, long nowNanos) {
        boolean foreign = own.isForeign(news.generation());
        fresh.remove(id);
        boolean unused = foreign ? elsewhere.add(id) : elsewhere.remove(id);
        boolean carries = (foreign || own.present().isEmpty())
                && VoterIds.isDurable(id)
                && news.generation().isContinuedAloneBy(id);
        carrier = carries ? Optional.of(id) : carrier.filter(known -> !known.equals(id));
        // A member of another group does not vote in this one.
        VotingStatus intent = foreign ? VotingStatus.NON_VOTING : news.votingStatus();
        liveness.heard(id, intent, !(news.unseated() && own.isPresent(news.generation())), nowNanos);
        namesakes.hears(news, nowNanos);
        if (own.isPresent(news.generation()) && news.generation().voters().contains(id)) {
            voterNanos = OptionalLong.of(nowNanos);
        }
        if (!news.leader().isEmpty()) {
            survivors.forget(id);
        }
    }

    /** Returns the member that continues alone with the registers, unless its directory is lost. */
    public Optional<String> carrier() {
        return carrier.filter(id -> !isReplaced(id));
    }

    /** Call this on entering a generation, whose voters then have the registers. */
    public void forgetCarrier() {
        carrier = Optional.empty();
    }

    /** Whether another voter has announced the present generation within the last second. */
    public boolean hearsVoter(long nowNanos) {
        return voterNanos.isPresent() && nowNanos - voterNanos.getAsLong() < MemberLiveness.SILENCE_TIMEOUT.toNanos();
    }

    public void closed(String id, long nowNanos) {
        fresh.remove(id);
        survivors.forget(id);
        liveness.closed(id, nowNanos);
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
    public void heardLeft(String id, Packet.Left said) {
        left.put(id, said);
    }

    /** Whether a voter has declared that it will never have a seat in this generation again. */
    public boolean hasLeft(Generation generation, String id) {
        Packet.Left said = left.get(id);
        return said != null && said.group().equals(generation.group()) && said.reached() >= generation.number();
    }

    /** Forgets the state that concerns the group that this member leaves. */
    public void leaveGroup() {
        elsewhere.clear();
        survivors.forget(self);
        liveness.clear();
    }

    /** Returns all members that the leader can choose voters from, and all present voters. */
    public List<VoterSelection.Candidate> candidates(long nowNanos) {
        boolean open = contacts.founders() == 0;
        return liveness.candidates(nowNanos, id -> open || contacts.isFounder(id));
    }

    /**
     * Updates which members are reachable, and drops stale records.
     *
     * @param voters of the present generation
     * @return how long this member has stalled, in nanoseconds; 0 if it has not
     */
    public long look(List<String> voters, long nowNanos) {
        long stalledNanos = liveness.look(voters, nowNanos);
        liveness.locate(contacts);
        List<String> watched =
                Stream.concat(voters.stream(), carrier.stream()).distinct().toList();
        namesakes.look(watched, nowNanos);
        survivors.look(nowNanos);
        left.keySet().retainAll(voters);
        long silence = MemberLiveness.SILENCE_TIMEOUT.toNanos();
        fresh.values().removeIf(each -> nowNanos - each.heardNanos() >= silence);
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
        return namesakes.isReplaced(id) || (!VoterIds.isDurable(id) && contacts.isReplaced(id));
    }

    /** Whether a packet can be sent or queued. None is queued for a disconnected durable member. */
    public boolean takesPackets(String id) {
        return !VoterIds.isDurable(id) || contacts.isHere(id);
    }

    public boolean hasEnded(String id) {
        return namesakes.isReplaced(id) || (!VoterIds.isDurable(id) && contacts.hasEnded(id));
    }

    /** Whether it is proven that a voter will never take part in this generation again. */
    public boolean isOut(Generation generation, String id) {
        return hasLeft(generation, id) || isReplaced(id);
    }

    /** Whether a voter takes no part in this generation any more, as far as this member knows. */
    public boolean isGone(Generation generation, String id) {
        return hasLeft(generation, id) || hasEnded(id) || elsewhere.contains(id);
    }

    /**
     * Returns the members that may still need the registers: all that have not announced that they
     * leave, including silent ones and those that have only just connected.
     */
    public Stream<String> staying() {
        return Stream.concat(liveness.staying(), contacts.connected().stream().filter(id -> !liveness.isKnown(id)));
    }

    /** Counts the other seats of a generation that are vacant, or whose voter matches. */
    public long count(Generation generation, Predicate<String> isSo) {
        return generation.voters().stream()
                .filter(id -> !id.equals(self) && (Generation.isVacant(id) || isSo.test(id)))
                .count();
    }

    /** Whether a majority of the voters has ended or left, so that the rest can never commit. */
    public boolean isLost(Generation generation) {
        return count(generation, id -> hasLeft(generation, id) || hasEnded(id)) >= generation.majority();
    }
}
