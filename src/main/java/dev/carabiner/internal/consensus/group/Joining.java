package dev.carabiner.internal.consensus.group;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.PacketSender;
import dev.carabiner.internal.consensus.packets.VotingStatus;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Registers;
import dev.carabiner.internal.consensus.state.VoterIds;
import dev.carabiner.internal.consensus.storage.GenerationTracker;
import dev.carabiner.internal.consensus.voters.OtherMembers;
import dev.carabiner.internal.consensus.voters.PeerConnections;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.internal.ports.Ticker;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Brings a fresh member into a group: it joins an existing one, or forms one with other durable
 * members.
 */
public final class Joining {
    private static final Logger LOG = System.getLogger(Joining.class.getName());

    /** The most connected members that a fresh member lists in a {@link Packet.Fresh}. */
    private static final int INTRODUCTION_LIMIT = 100;
    /** How long a member forms no group after an announcement. Joining may take that long. */
    private static final Duration FORMING_DELAY = Duration.ofSeconds(2);

    /** How long a member that has just connected may take to announce its group. */
    private static final Duration ANNOUNCEMENT_TIMEOUT = Duration.ofSeconds(2);

    private final String self;
    private final VoterPlan plan;
    private final PeerConnections peers;
    private final OtherMembers others;
    private final Ticker ticker;
    private final PacketSender sender;
    private final Consumer<Packet.Start> starter;
    private final Forming forming;
    /** When this member, while fresh, first saw each of its connections. */
    private final Map<String, Long> connectedNanos = new HashMap<>();

    /** Whether an operator has allowed this member to form the first group alone. */
    private boolean formsAlone;
    /** A voter that may keep the registers of the lost group that was announced last. */
    private Optional<String> lastVoter = Optional.empty();
    /** The generation that this member has agreed to join, and whose registers it accepts. */
    private Optional<Generation> joinable = Optional.empty();
    /** When the last announcement arrived that keeps this member from forming a group. */
    private Optional<Long> announcedNanos = Optional.empty();

    /** @param starter takes this member into the first generation of a new group */
    public Joining(
            String self,
            VoterPlan plan,
            PeerConnections peers,
            OtherMembers others,
            Ticker ticker,
            PacketSender sender,
            Consumer<Packet.Start> starter) {
        this.self = self;
        this.plan = plan;
        this.peers = peers;
        this.others = others;
        this.ticker = ticker;
        this.sender = sender;
        this.starter = starter;
        this.forming = new Forming(self, sender);
    }

    /**
     * Handles a packet about joining or forming.
     *
     * @param present the generation that this member takes part in, if it does already
     */
    public void receive(String from, Packet packet, Optional<Generation> present) {
        long now = ticker.nanoTime();
        if (packet instanceof Packet.Fresh fresh) {
            // A voter that knows of no group has lost its seat, and needs a new one.
            boolean unseated =
                    present.filter(known -> known.voters().contains(from)).isPresent();
            // A later generation has given it a seat already. Another seal would restart its
            // download.
            boolean loading = present.filter(known -> known.isAtLeast(fresh.lastLeftGroup(), fresh.reached() + 1))
                    .isPresent();
            // Any other fresh member becomes a candidate only once it announces this group.
            others.liveness()
                    .onAnnounced(
                            from,
                            unseated ? VotingStatus.ELIGIBLE : VotingStatus.NON_VOTING,
                            !unseated || loading,
                            now);
            fresh.others().stream().filter(id -> !id.equals(self)).forEach(peers::connect);
            boolean partner =
                    VoterIds.isDurable(from) && fresh.mayForm() && fresh.founderCount() == peers.founderCount();
            others.onFresh(from, partner, now);
        } else if (packet instanceof Packet.Promise promise && VoterIds.isDurable(from)) {
            forming.onPromise(from, promise.number());
        } else if (packet instanceof Packet.PromiseRecalled recall) {
            forming.onRecalled(from, recall.number());
        } else if (packet instanceof Packet.PromiseReturned returned) {
            forming.onReturned(from, returned.number());
        } else if (packet instanceof Packet.Proposal proposal && !knowsOfGroup() && !awaitsAnnouncement()) {
            forming.onProposal(from, proposal.number(), proposal.group(), now);
        } else if (packet instanceof Packet.ProposalAccepted accepted && !knowsOfGroup()) {
            forming.onAccepted(from, accepted.group()).ifPresent(this::bootstrap);
        }
    }

    /** Handles an announcement while this member is fresh. Returns whether it can join now. */
    public boolean onAnnouncement(String from, Packet.Announcement announcement) {
        Generation announced = announcement.generation();
        if (isStillForming(announcement)) {
            return false;
        }
        if (announcement.leader().isEmpty() && others.isLost(announced)) {
            // Only an operator may let an empty group replace the last copy of the registers.
            boolean keeps = announced.voters().contains(from)
                    ? !announcement.unseated()
                    : VoterIds.isDurable(from) && announcement.hasRegisters();
            // The sender stays in its generation for as long as a durable voter may come back.
            Optional<String> keeper = keeps
                    ? Optional.of(from)
                    : announced
                            .members()
                            .filter(id -> VoterIds.isDurable(id) && !others.isOut(announced, id))
                            .findFirst();
            if (keeper.isPresent()) {
                lastVoter = keeper;
                announcedNanos = Optional.of(ticker.nanoTime());
                forming.recallPromise();
            }
            return false;
        }
        onGroupHeardOf();
        if (!forming.isFree()) {
            forming.recallPromise();
            return false;
        }
        joinable = Optional.of(announced);
        return true;
    }

    /**
     * Keeps this member from forming a group for a while, because it has heard of one to join. The
     * delay holds even if this member then leaves its own group, or loses the connection.
     */
    public void onGroupHeardOf() {
        lastVoter = Optional.empty();
        announcedNanos = Optional.of(ticker.nanoTime());
    }

    private static boolean isStillForming(Packet.Announcement announcement) {
        return !announcement.committed() && announcement.generation().isFirst();
    }

    /** Whether the announced group forms without this member, even if it names it as a voter. */
    public boolean hasMissed(Packet.Announcement announcement) {
        return isStillForming(announcement)
                && !forming.hasPromised(announcement.generation().voters().get(0));
    }

    /** Whether this member knows of a group beside which it must not form another one. */
    private boolean knowsOfGroup() {
        return others.loneSurvivor().isPresent()
                || announcedNanos
                        .filter(at -> ticker.nanoTime() - at < FORMING_DELAY.toNanos())
                        .isPresent();
    }

    /** Whether this fresh member may join the group whose registers have arrived. */
    public boolean accepts(String from, String group) {
        return forming.awaits(from, group)
                || (forming.isFree()
                        && joinable.filter(known -> known.group().equals(group)).isPresent());
    }

    /** Continues forming a group, if this member may, and announces that it is fresh. */
    public void tick(VotingStatus votingStatus, GenerationTracker generations) {
        forming.expire(ticker.nanoTime());
        int founders = peers.founderCount();
        Predicate<String> isFounder = id -> founders == 0 || peers.isFounder(id);
        Collection<String> connected = peers.connected();
        connected.forEach(id -> connectedNanos.putIfAbsent(id, ticker.nanoTime()));
        boolean entitled = formsAlone || (peers.mayForm() && isFounder.test(self));
        boolean mayForm = votingStatus == VotingStatus.ELIGIBLE && entitled && !knowsOfGroup();
        if (mayForm) {
            form(founders, connected, isFounder);
        }
        Packet.Fresh fresh = new Packet.Fresh(
                mayForm,
                founders,
                connected.stream().limit(INTRODUCTION_LIMIT).toList(),
                generations.lastLeftGroup(),
                generations.reached(generations.lastLeftGroup()));
        connected.forEach(id -> sender.send(id, fresh));
    }

    private void form(int founders, Collection<String> connected, Predicate<String> isFounder) {
        List<String> partners = others.partners().stream()
                .filter(id -> connected.contains(id) && isFounder.test(id))
                .toList();
        // A member that forms a group alone must be sure that all connected members are fresh.
        boolean alone = formsAlone || plan.seats() == 1;
        boolean sure =
                peers.hasFinishedDiscovery() && (alone ? others.fresh().containsAll(connected) : !awaitsAnnouncement());
        forming.tick(
                formsAlone ? List.of() : partners,
                alone ? 1 : plan.neededToForm(founders),
                alone ? 1 : plan.seats(),
                sure,
                ticker.nanoTime(),
                ticker.wallMillis());
        forming.alone().ifPresent(this::bootstrap);
    }

    /** A voter announces its group only at its next tick, and forming can be quicker. */
    private boolean awaitsAnnouncement() {
        long now = ticker.nanoTime();
        return peers.connected().stream()
                .anyMatch(id -> !others.fresh().contains(id)
                        && now - connectedNanos.getOrDefault(id, now) < ANNOUNCEMENT_TIMEOUT.toNanos());
    }

    /** Starts the first generation of a new group, with empty registers, at all its voters. */
    private void bootstrap(Generation first) {
        LOG.log(Level.DEBUG, "registers: {0} starts with the voters {1}", first, first.voters());
        Packet.Start start = new Packet.Start(first, self, new Registers());
        first.members().filter(id -> !id.equals(self)).forEach(id -> sender.send(id, start));
        starter.accept(start);
    }

    /** Returns the voter of a lost group because of which this member forms no new one. */
    public Optional<String> lastVoter() {
        return others.loneSurvivor().or(() -> lastVoter.filter(id -> knowsOfGroup()));
    }

    /** Lets this member form a group without others, unless it joins one first. */
    public void formAlone() {
        formsAlone = true;
    }

    /** This member has joined a group. */
    public void onJoined() {
        formsAlone = false;
        forming.onJoined();
        others.forgetLoneSurvivor();
        joinable = Optional.empty();
    }

    public void onDisconnected(String peer) {
        connectedNanos.remove(peer);
        forming.onDisconnected(peer);
    }
}
