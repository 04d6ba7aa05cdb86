package dev.carabiner.internal.consensus.group;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.PacketSender;
import dev.carabiner.internal.consensus.state.Generation;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Forms a group among fresh members. Each sends a promise to the member with the lowest id. With
 * enough promises, that member proposes the first generation. The generation starts only when
 * enough members have accepted the proposal, because a promise may have been recalled meanwhile.
 *
 * <p>A member gives at most one promise at a time, and joins no other group until it is returned.
 * So of two groups that form at the same time, only one can get enough members.
 */
final class Forming {
    static final Duration PROPOSAL_TIMEOUT = Duration.ofSeconds(2);
    /** How long a member that has accepted a proposal waits for the generation to start. */
    static final Duration BEGIN_TIMEOUT = Duration.ofSeconds(5);

    private final String self;
    private final PacketSender sender;
    /** The promises that this member holds, by member, with their numbers. */
    private final Map<String, Long> heldPromises = new HashMap<>();

    private Optional<OwnPromise> ownPromise = Optional.empty();
    private Optional<Proposal> proposal = Optional.empty();
    private long lastNumber;

    /** The promise that this member has given, and the group whose proposal it has accepted. */
    private record OwnPromise(String to, long number, Optional<String> group, long sinceNanos) {}

    private record Proposal(Generation generation, int needed, Set<String> accepted, long sinceNanos) {}

    Forming(String self, PacketSender sender) {
        this.self = self;
        this.sender = sender;
    }

    /** Whether this member has neither an open promise nor a proposal, and so may join a group. */
    boolean isFree() {
        return ownPromise.isEmpty() && proposal.isEmpty();
    }

    boolean hasPromised(String id) {
        return ownPromise.filter(mine -> mine.to().equals(id)).isPresent();
    }

    /**
     * Gives a promise, recalls it, or proposes a group, whichever is due.
     *
     * @param others all connected fresh members that may take part
     * @param needed how many members forming needs
     * @param seats how many of them vote
     * @param ready whether this member may propose a group now
     */
    void tick(Collection<String> others, int needed, int seats, boolean ready, long nowNanos, long wallMillis) {
        String lowest = Stream.concat(Stream.of(self), others.stream())
                .min(String::compareTo)
                .orElseThrow();
        if (proposal.isPresent()) {
            return;
        }
        if (ownPromise.isPresent()) {
            if (!ownPromise.get().to().equals(lowest)) {
                recallPromise();
            }
        } else if (!lowest.equals(self)) {
            returnAll();
            promise(lowest, nowNanos);
        } else if (ready && heldPromises.size() + 1 >= needed) {
            propose(needed, seats, nowNanos, wallMillis);
        }
    }

    /** Drops timed-out proposals. Call this before {@link #tick}, even while forming is barred. */
    void expire(long nowNanos) {
        ownPromise = ownPromise.filter(
                mine -> mine.group().isEmpty() || nowNanos - mine.sinceNanos() < BEGIN_TIMEOUT.toNanos());
        if (proposal.filter(made -> nowNanos - made.sinceNanos() >= PROPOSAL_TIMEOUT.toNanos())
                .isPresent()) {
            proposal = Optional.empty();
            returnAll();
        }
    }

    private void promise(String to, long nowNanos) {
        ownPromise = Optional.of(new OwnPromise(to, ++lastNumber, Optional.empty(), nowNanos));
        sender.send(to, new Packet.Promise(lastNumber));
    }

    /** Recalls this member's promise, unless it has accepted a proposal already. */
    void recallPromise() {
        ownPromise
                .filter(mine -> mine.group().isEmpty())
                .ifPresent(mine -> sender.send(mine.to(), new Packet.PromiseRecalled(mine.number())));
    }

    private void returnAll() {
        heldPromises.forEach((id, number) -> sender.send(id, new Packet.PromiseReturned(number)));
        heldPromises.clear();
    }

    private void propose(int needed, int seats, long nowNanos, long wallMillis) {
        List<String> voters = Stream.concat(Stream.of(self), new TreeSet<>(heldPromises.keySet()).stream())
                .limit(seats)
                .toList();
        Generation first = Generation.first(wallMillis, self, voters);
        proposal = Optional.of(new Proposal(first, needed, new HashSet<>(Set.of(self)), nowNanos));
        heldPromises.forEach((id, number) -> sender.send(id, new Packet.Proposal(number, first.group())));
    }

    /** Holds another member's promise, or returns it if this member is not free. */
    void onPromise(String from, long number) {
        if (proposal.isPresent() || ownPromise.isPresent()) {
            sender.send(from, new Packet.PromiseReturned(number));
        } else {
            heldPromises.put(from, number);
        }
    }

    /** Returns a recalled promise, unless this member has made a proposal with it. */
    void onRecalled(String from, long number) {
        if (proposal.isEmpty() && heldPromises.remove(from, number)) {
            sender.send(from, new Packet.PromiseReturned(number));
        } else if (!heldPromises.containsKey(from)) {
            sender.send(from, new Packet.PromiseReturned(number));
        }
    }

    void onReturned(String from, long number) {
        ownPromise = ownPromise.filter(mine -> !mine.to().equals(from) || mine.number() != number);
    }

    /** Accepts a proposal, if it comes from the holder of this member's promise. */
    void onProposal(String from, long number, String group, long nowNanos) {
        ownPromise
                .filter(mine -> mine.to().equals(from)
                        && mine.number() == number
                        && mine.group().isEmpty())
                .ifPresent(mine -> {
                    ownPromise = Optional.of(new OwnPromise(from, number, Optional.of(group), nowNanos));
                    sender.send(from, new Packet.ProposalAccepted(group));
                });
    }

    /** Counts an acceptance. Returns the generation to start now; empty if more are needed. */
    Optional<Generation> onAccepted(String from, String group) {
        Optional<Proposal> made =
                proposal.filter(mine -> mine.generation().group().equals(group) && heldPromises.containsKey(from));
        made.ifPresent(mine -> mine.accepted().add(from));
        return begin(made);
    }

    /** Returns the generation to start now, if the proposal needs no other member; else empty. */
    Optional<Generation> alone() {
        return begin(proposal);
    }

    private Optional<Generation> begin(Optional<Proposal> made) {
        Optional<Generation> begun =
                made.filter(mine -> mine.accepted().size() >= mine.needed()).map(Proposal::generation);
        begun.ifPresent(generation -> {
            heldPromises.forEach((id, number) -> {
                if (!generation.voters().contains(id)) {
                    sender.send(id, new Packet.PromiseReturned(number));
                }
            });
            heldPromises.clear();
            proposal = Optional.empty();
        });
        return begun;
    }

    /** Whether this member has accepted the proposal for this group, and waits for its start. */
    boolean awaits(String from, String group) {
        return ownPromise
                .filter(mine -> mine.to().equals(from))
                .flatMap(OwnPromise::group)
                .filter(group::equals)
                .isPresent();
    }

    void onJoined() {
        ownPromise = Optional.empty();
        proposal = Optional.empty();
        returnAll();
    }

    /** Promises and acceptances end with the connection on which they were sent. */
    void onDisconnected(String peer) {
        heldPromises.remove(peer);
        proposal.ifPresent(mine -> mine.accepted().remove(peer));
        ownPromise = ownPromise.filter(mine -> !mine.to().equals(peer));
    }
}
