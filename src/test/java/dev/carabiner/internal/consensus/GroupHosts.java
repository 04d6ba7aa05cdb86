package dev.carabiner.internal.consensus;

import dev.carabiner.internal.consensus.GroupSimulation.Setup;
import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.PacketCodec;
import dev.carabiner.internal.consensus.seat.ConsensusEnvironment;
import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.internal.consensus.seat.Seat;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationResult;
import dev.carabiner.internal.consensus.state.Tokens;
import dev.carabiner.internal.consensus.voters.Location;
import dev.carabiner.internal.consensus.voters.OpenContacts;
import dev.carabiner.internal.ports.MemberBus;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimEngine;
import dev.carabiner.sim.SimNetwork;
import dev.carabiner.sim.SimScheduler;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The hosts of a {@link GroupSimulation}, each with one member at a time, and what these members
 * find out about each other by dialling. Partitions separate hosts, so they outlast a restart.
 */
final class GroupHosts {
    /** After so long, the others have closed their connections to a member that stands still. */
    private static final Duration DETECTION_TIMEOUT = Duration.ofMillis(1_500);

    /** How long a name lookup may be stale. */
    private static final Duration LOOKUP_DELAY = Duration.ofSeconds(8);

    /** Each member that changes its group owes a floor. No register holds a token. */
    static final Tokens CLOCK_FLOORS = new Tokens() {
        @Override
        public long floorAbove(Map<String, Buffer> registers, long wallMillis) {
            return wallMillis;
        }

        @Override
        public Optional<Buffer> raise(String register, Buffer value, long floor, boolean incomplete) {
            return Optional.empty();
        }
    };

    private final Setup setup;
    private final SimScheduler scheduler;
    private final SimNetwork network;
    private final SimEngine engine;
    private final LogLimits logLimits;
    /** How many of the hosts may vote. */
    private final int voting;

    private final GroupHistory history;
    private final Map<String, Member> lives = new HashMap<>();
    private final List<Member> living = new ArrayList<>();
    private final Set<Integer> cutOff = new HashSet<>();

    GroupHosts(Setup setup, SimScheduler scheduler, SimNetwork network, LogLimits logLimits) {
        this.setup = setup;
        this.scheduler = scheduler;
        this.network = network;
        this.engine = new SimEngine(scheduler, network);
        this.logLimits = logLimits;
        boolean enoughListed = setup.founders() > 0 || !setup.plan().strict();
        this.voting = enoughListed && scheduler.chance(0.25) ? setup.listed() : setup.hosts();
        this.history = new GroupHistory(setup, scheduler, this);
    }

    GroupHistory history() {
        return history;
    }

    List<Member> living() {
        return List.copyOf(living);
    }

    Member life(String id) {
        return Objects.requireNonNull(lives.get(id));
    }

    void start(int host) {
        // Which member has the lowest id changes with each life.
        String id = (char) ('a' + scheduler.random().nextInt(26)) + "" + lives.size() + "@" + host;
        scheduler.note("start " + id);
        Member member = new Member(id, host);
        lives.put(id, member);
        living.add(member);
        cutLinks(member);
        member.context.run(member::work);
    }

    /**
     * Ends a member.
     *
     * @param moves whether its address goes silent for good, because its next life gets another one
     */
    void kill(Member member, boolean moves) {
        scheduler.note("kill " + member.id + (moves ? ", whose address goes silent" : ""));
        member.moved = moves;
        living.remove(member);
        engine.kill(member.id);
    }

    void pause(Member member) {
        scheduler.note("pause " + member.id);
        engine.pause(member.id);
    }

    void resume(Member member) {
        if (member.context.isPaused() && !member.context.isKilled()) {
            scheduler.note("resume " + member.id);
            engine.resume(member.id);
        }
    }

    /** Cuts the hosts of these members off from all others, and ends every other cut. */
    void partition(List<Member> side) {
        cutOff.clear();
        side.forEach(member -> cutOff.add(member.host));
        scheduler.note("cut off: hosts " + cutOff);
        network.heal();
        living.forEach(this::cutLinks);
    }

    private void cutLinks(Member member) {
        living.stream().filter(other -> !member.reaches(other)).forEach(other -> {
            network.cutOneWay(member.id, other.id);
            network.cutOneWay(other.id, member.id);
        });
    }

    /** One life of a member. It adds one to a register again and again. */
    final class Member implements MemberBus, OpenContacts {
        final String id;
        final int host;
        final SimContext context;
        final Consensus consensus;
        Duration timeout = Seat.ELECTION_TIMEOUT;
        /** Whether it fails to apply its next entry. */
        boolean failing;

        boolean leaving;
        /** When the last write began that it has seen succeed. */
        long wroteNanos = -1;

        private final long startedNanos = scheduler.nowNanos();
        /** When name lookups begin to lead to this life. */
        private final long foundNanos =
                startedNanos + scheduler.between(Duration.ZERO, LOOKUP_DELAY).toNanos();

        private final Set<String> replaced = new HashSet<>();
        private boolean moved;

        private Member(String id, int host) {
            this.id = id;
            this.host = host;
            this.context = scheduler.context(id);
            var unused = engine.join(id, context);
            Random random = new Random(scheduler.random().nextLong());
            ConsensusEnvironment environment =
                    new ConsensusEnvironment(context, context, random, logLimits, history, CLOCK_FLOORS, () -> timeout);
            this.consensus = new Consensus(id, this, this, environment, setup.plan(), host < voting);
        }

        private void work() {
            long beganNanos = scheduler.nowNanos();
            consensus.call(new Operation.Read(GroupHistory.REGISTER)).onSuccess(answer -> {
                if (answer instanceof OperationResult.Applied read) {
                    Buffer next = ConsensusTestCluster.number(GroupHistory.count(read) + 1);
                    consensus
                            .call(new Operation.Write(GroupHistory.REGISTER, read.version(), next))
                            .onSuccess(done ->
                                    wroteNanos = done instanceof OperationResult.Applied ? beganNanos : wroteNanos);
                }
                context.after(scheduler.between(Duration.ofMillis(50), Duration.ofSeconds(1)), this::work);
            });
        }

        String group() {
            return consensus.generation().map(Generation::group).orElse("");
        }

        boolean isCutOff() {
            return cutOff.contains(host);
        }

        private boolean reaches(Member other) {
            return isCutOff() == other.isCutOff();
        }

        private boolean isConnectedTo(Member other) {
            return other != this && reaches(other) && other.context.pausedFor().compareTo(DETECTION_TIMEOUT) < 0;
        }

        @Override
        public Collection<String> connected() {
            return living.stream()
                    .filter(this::isConnectedTo)
                    .map(other -> other.id)
                    .toList();
        }

        @Override
        public boolean isListed(String other) {
            Member member = life(other);
            return member.host < setup.listed() && scheduler.nowNanos() >= member.foundNanos;
        }

        @Override
        public Optional<Location> locationOf(String other) {
            boolean known = other.equals(id) || (!life(other).context.isKilled() && isConnectedTo(life(other)));
            return known
                    ? Optional.of(new Location("n" + (other.equals(id) ? host : life(other).host), "", ""))
                    : Optional.empty();
        }

        @Override
        public boolean hasFinishedDiscovery() {
            return scheduler.nowNanos() > startedNanos;
        }

        @Override
        public boolean hasEnded(String other) {
            return isReplaced(other) || ((!setup.plan().strict() || founderCount() > 0) && isRefusedBy(life(other)));
        }

        @Override
        public boolean isReplaced(String other) {
            Member old = life(other);
            if (isRefusedBy(old)
                    && living.stream().anyMatch(next -> next.host == old.host && !next.context.isPaused())) {
                replaced.add(other);
            }
            return replaced.contains(other);
        }

        private boolean isRefusedBy(Member other) {
            return other.context.isKilled() && !other.moved && reaches(other);
        }

        @Override
        public int founderCount() {
            return setup.founders();
        }

        @Override
        public boolean isFounder(String other) {
            return (other.equals(id) ? host : life(other).host) < setup.listed();
        }

        @Override
        public void send(String to, Buffer message) {
            Buffer sent = message.copy();
            // The constructor of the consensus sends already.
            String group = lives.containsKey(id) ? group() : "";
            network.mesh().send(id, to, () -> {
                history.hears(life(to).group(), group);
                if (life(to).group().isEmpty() && PacketCodec.decode(id, sent) instanceof Packet.Announcement news) {
                    history.hearsWhileFresh(to, id, news);
                }
                life(to).consensus.receive(id, sent);
            });
        }

        @Override
        public void onClosed(Consumer<String> listener) {
            network.mesh().onClosed(id, listener);
        }

        @Override
        public String toString() {
            return consensus + " " + consensus.status();
        }
    }
}
