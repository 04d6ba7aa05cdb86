package dev.carabiner.internal.consensus.group;

import dev.carabiner.internal.consensus.packets.Intent;
import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.PacketSender;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.VoterIds;
import dev.carabiner.internal.consensus.storage.GenerationTracker;
import dev.carabiner.internal.consensus.voters.Contacts;
import dev.carabiner.internal.consensus.voters.OtherMembers;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.internal.ports.Ticker;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Brings a fresh member into a group: it joins an existing one, or forms one with others. */
public final class Joining {
    /** The most connected members that a fresh member lists in a {@link Packet.Fresh}. */
    private static final int INTRODUCTION_LIMIT = 100;
    /** How long a member forms no group after an announcement. Joining may take that long. */
    private static final Duration FORMING_DELAY = Duration.ofSeconds(2);

    private final String self;
    private final VoterPlan plan;
    private final Contacts contacts;
    private final OtherMembers others;
    private final Ticker ticker;
    private final PacketSender sender;
    private final Consumer<Generation> founder;
    private final Forming forming;

    /** Whether an operator has allowed this member to form the first group alone. */
    private boolean formsAlone;
    /** A voter that may keep the registers of the lost group that was announced last. */
    private Optional<String> lastVoter = Optional.empty();
    /** The generation that this member has agreed to join, and whose registers it accepts. */
    private Optional<Generation> asked = Optional.empty();
    /** When the last announcement arrived that keeps this member from forming a group. */
    private Optional<Long> newsNanos = Optional.empty();

    /** @param founder starts the first generation of a new group */
    public Joining(
            String self,
            VoterPlan plan,
            Contacts contacts,
            OtherMembers others,
            Ticker ticker,
            PacketSender sender,
            Consumer<Generation> founder) {
        this.self = self;
        this.plan = plan;
        this.contacts = contacts;
        this.others = others;
        this.ticker = ticker;
        this.sender = sender;
        this.founder = founder;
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
            boolean loading = present.filter(known -> known.isAtLeast(fresh.left(), fresh.reached() + 1))
                    .isPresent();
            // Any other fresh member becomes a candidate only once it announces this group.
            others.liveness().heard(from, unseated ? Intent.STAYS : Intent.WATCHES, !unseated || loading, now);
            fresh.others().stream().filter(id -> !id.equals(self)).forEach(contacts::meet);
            others.isFresh(from, fresh.founds() && fresh.founders() == contacts.founders(), now);
        } else if (packet instanceof Packet.Promise promise) {
            forming.promised(from, promise.number());
        } else if (packet instanceof Packet.Recall recall) {
            forming.recalled(from, recall.number());
        } else if (packet instanceof Packet.Returned returned) {
            forming.returned(from, returned.number());
        } else if (packet instanceof Packet.Proposal proposal && !hasNews()) {
            forming.proposed(from, proposal.number(), proposal.group(), now);
        } else if (packet instanceof Packet.Taken taken && !hasNews()) {
            forming.taken(from, taken.group()).ifPresent(founder);
        }
    }

    /** Handles an announcement while this member is fresh. Returns whether it can join now. */
    public boolean hears(String from, Packet.News news) {
        Generation there = news.generation();
        if (mayComeToNothing(news)) {
            return false;
        }
        if (news.leader().isEmpty() && others.isLost(there)) {
            // An empty group would replace the last copy of the registers. An operator decides
            // that.
            boolean keeps = there.voters().contains(from) ? !news.unseated() : VoterIds.isDurable(from) && news.holds();
            // The sender stays in its generation for as long as a durable voter may come back.
            Optional<String> keeper = keeps
                    ? Optional.of(from)
                    : there.members()
                            .filter(id -> VoterIds.isDurable(id) && !others.isOut(there, id))
                            .findFirst();
            if (plan.strict() && keeper.isPresent()) {
                lastVoter = keeper;
                newsNanos = Optional.of(ticker.nanoTime());
                forming.giveUp();
            }
            return false;
        }
        lastVoter = Optional.empty();
        newsNanos = Optional.of(ticker.nanoTime());
        if (!forming.isFree()) {
            forming.giveUp();
            return false;
        }
        asked = Optional.of(there);
        return true;
    }

    private static boolean mayComeToNothing(Packet.News news) {
        return !news.committed() && news.generation().isFirst();
    }

    /** Whether the announced group forms without this member, even if it names it as a voter. */
    public boolean hasMissed(Packet.News news) {
        return mayComeToNothing(news)
                && !forming.isGivenTo(news.generation().voters().get(0));
    }

    /** Whether this member knows of a group beside which it must not form another one. */
    private boolean hasNews() {
        return carrier().isPresent()
                || newsNanos
                        .filter(at -> ticker.nanoTime() - at < FORMING_DELAY.toNanos())
                        .isPresent();
    }

    private Optional<String> carrier() {
        return others.carrier().filter(id -> plan.strict());
    }

    /** Whether this fresh member may join the group whose registers have arrived. */
    public boolean accepts(String from, String group) {
        return forming.awaits(from, group)
                || (forming.isFree()
                        && asked.filter(known -> known.group().equals(group)).isPresent());
    }

    /** Continues forming a group, if this member may, and announces that it is fresh. */
    public void look(Intent intent, GenerationTracker generations) {
        forming.expire(ticker.nanoTime());
        int founders = contacts.founders();
        Predicate<String> isFounder = id -> founders == 0 || contacts.isFounder(id);
        Collection<String> connected = contacts.connected();
        boolean entitled = formsAlone || (contacts.mayForm() && isFounder.test(self));
        boolean founds = intent == Intent.STAYS && entitled && !hasNews();
        if (founds) {
            form(founders, connected, isFounder);
        }
        Packet.Fresh fresh = new Packet.Fresh(
                founds,
                founders,
                connected.stream().limit(INTRODUCTION_LIMIT).toList(),
                generations.left(),
                generations.reached(generations.left()));
        connected.forEach(id -> sender.send(id, fresh));
    }

    private void form(int founders, Collection<String> connected, Predicate<String> isFounder) {
        List<String> partners = others.partners().stream()
                .filter(id -> connected.contains(id) && isFounder.test(id))
                .toList();
        // A member that forms a group alone must be sure that all connected members are fresh.
        boolean alone = formsAlone || !plan.strict();
        boolean sure = contacts.hasSearched() && (!alone || others.fresh().containsAll(connected));
        forming.look(
                formsAlone ? List.of() : partners,
                alone ? 1 : plan.founding(founders),
                alone ? 1 : plan.seats(),
                sure,
                ticker.nanoTime(),
                ticker.wallMillis());
        forming.alone().ifPresent(founder);
    }

    /** Returns the voter of a lost group because of which this member forms no new one. */
    public Optional<String> lastVoter() {
        return carrier().or(() -> lastVoter.filter(id -> hasNews()));
    }

    /** Lets this member form a group without others, unless it joins one first. */
    public void formAlone() {
        formsAlone = true;
    }

    /** This member has joined a group. */
    public void joined() {
        formsAlone = false;
        forming.joined();
        others.forgetCarrier();
        asked = Optional.empty();
    }

    public void closed(String peer) {
        forming.closed(peer);
    }
}
