package dev.carabiner.sim.consensus;

import dev.carabiner.internal.consensus.Consensus;
import dev.carabiner.internal.consensus.ConsensusTestCluster;
import dev.carabiner.internal.consensus.host.SimDataDirectory;
import dev.carabiner.internal.consensus.host.SimHost;
import dev.carabiner.internal.consensus.journal.JournalFile;
import dev.carabiner.internal.consensus.journal.JournalListener;
import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.PacketCodec;
import dev.carabiner.internal.consensus.seat.ConsensusEnvironment;
import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.internal.consensus.seat.Seat;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationResult;
import dev.carabiner.internal.consensus.state.Tokens;
import dev.carabiner.internal.mesh.SimAddresses;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimDisk;
import dev.carabiner.sim.SimEngine;
import dev.carabiner.sim.SimNetwork;
import dev.carabiner.sim.SimScheduler;
import dev.carabiner.sim.consensus.GroupSimulation.Setup;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The hosts of a {@link GroupSimulation}, each with one member at a time. Partitions separate hosts,
 * so they outlast a restart.
 */
final class GroupHosts {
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
    private final SimAddresses addresses;
    private final LogLimits logLimits;
    /** How many of the hosts may vote. */
    private final int voting;

    /** The disks of those hosts. The others have no directory. */
    private final List<SimDisk> disks;

    private final GroupHistory history;
    /** The last life of each id of the consensus. */
    private final Map<String, Member> lives = new HashMap<>();

    private final Map<String, Member> byProcess = new HashMap<>();
    private final List<Member> living = new ArrayList<>();
    private final Set<Integer> cutOff = new HashSet<>();

    GroupHosts(Setup setup, SimScheduler scheduler, SimNetwork network, LogLimits logLimits) {
        this.setup = setup;
        this.scheduler = scheduler;
        this.network = network;
        this.engine = new SimEngine(scheduler, network);
        this.addresses = new SimAddresses(scheduler, network);
        this.logLimits = logLimits;
        this.voting = setup.founders() > 0 && scheduler.chance(0.25) ? setup.listed() : setup.voting();
        this.disks = Stream.generate(() -> new SimDisk(scheduler)).limit(voting).toList();
        this.history = new GroupHistory(setup, scheduler, this);
        addresses.cutsReject(scheduler.chance(0.25));
        network.mesh().lateHellos(0.2);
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
        // Of two members, either may have the lower id.
        Member member = new Member((char) ('a' + scheduler.random().nextInt(26)) + "" + byProcess.size(), host);
        scheduler.note("start " + member.id + " on " + SimHost.name(host));
        lives.put(member.id, member);
        history.starts(member.id);
        byProcess.put(member.process(), member);
        cutLinks();
        member.context.enter(member::start);
    }

    /**
     * Ends a member.
     *
     * @param moves whether its next life gets another address
     */
    void kill(Member member, boolean moves) {
        scheduler.note("kill " + member.id);
        living.remove(member);
        engine.kill(member.process());
        if (moves) {
            addresses.move(SimHost.name(member.host));
        }
    }

    /** Empties the directory of a member that was killed, if it had one. */
    void loseDirectory(Member member) {
        if (member.host < voting) {
            scheduler.note(member.id + " is lost");
            disks.get(member.host).put(JournalFile.NAME, Optional.empty());
        }
    }

    void pause(Member member) {
        scheduler.note("pause " + member.id);
        engine.pause(member.process());
    }

    void resume(Member member) {
        if (member.context.isPaused() && !member.context.isKilled()) {
            scheduler.note("resume " + member.id);
            engine.resume(member.process());
        }
    }

    /** Cuts the hosts of these members off from all others, and ends every other cut. */
    void partition(List<Member> side) {
        cutOff.clear();
        side.forEach(member -> cutOff.add(member.host));
        scheduler.note("cut off: hosts " + cutOff);
        network.heal();
        cutLinks();
    }

    private void cutLinks() {
        network.cutOff(byProcess.values().stream()
                .filter(Member::isCutOff)
                .map(Member::process)
                .collect(Collectors.toSet()));
    }

    /** One life of a member. It adds one to a register again and again. */
    final class Member {
        /** Its id in the consensus. */
        final String id;

        final int host;
        final SimContext context;
        Duration timeout = Seat.ELECTION_TIMEOUT;
        /** Whether it fails to apply its next entry. */
        boolean failing;

        boolean leaving;
        /** When the last write began that it has seen succeed. */
        long wroteNanos = -1;

        private final SimHost node;
        /** Whether its consensus runs. The journal is opened before. */
        private boolean begun;

        private Member(String process, int host) {
            this.host = host;
            this.context = scheduler.context(process);
            var _ = engine.join(process, context);
            SimHost.Settings settings = setup.settings().with("cluster.vote", host < voting);
            Optional<SimDataDirectory> directory = host < voting
                    ? Optional.of(new SimDataDirectory(
                            disks.get(host), context, scheduler.random(), new JournalListener() {}))
                    : Optional.empty();
            this.node = new SimHost(addresses, context, SimHost.name(host), settings, directory);
            this.id = node.voter();
        }

        private void start() {
            Random random = new Random(scheduler.random().nextLong());
            Future<Void> started = node.start(new ConsensusEnvironment(
                    context, context, random, logLimits, history, CLOCK_FLOORS, () -> timeout));
            node.mesh().tap((from, to, message) -> onSent(Objects.requireNonNull(byProcess.get(to)), message));
            started.onSuccess(opened -> {
                begun = true;
                living.add(this);
                work();
            });
        }

        String process() {
            return context.name();
        }

        Consensus consensus() {
            return node.consensus();
        }

        private void work() {
            long beganNanos = scheduler.nowNanos();
            long confirmed = history.confirmed();
            consensus().call(new Operation.Read(GroupHistory.REGISTER)).onSuccess(answer -> {
                if (answer instanceof OperationResult.Applied read) {
                    long count = GroupHistory.count(read);
                    history.reads(id, count, confirmed);
                    Buffer next = ConsensusTestCluster.number(count + 1);
                    consensus()
                            .call(new Operation.Write(GroupHistory.REGISTER, read.version(), next))
                            .onSuccess(done -> {
                                if (done instanceof OperationResult.Applied) {
                                    wroteNanos = beganNanos;
                                    history.confirms(count + 1);
                                }
                            });
                }
                context.after(scheduler.between(Duration.ofMillis(50), Duration.ofSeconds(1)), this::work);
            });
        }

        String group() {
            return begun ? consensus().generation().map(Generation::group).orElse("") : "";
        }

        boolean isCutOff() {
            return cutOff.contains(host);
        }

        /** Returns the task that tells the history of the arrival. */
        private Runnable onSent(Member to, Buffer message) {
            String group = group();
            return () -> {
                history.hears(to.group(), group);
                if (to.group().isEmpty() && PacketCodec.decode(id, message) instanceof Packet.Announcement news) {
                    history.hearsWhileFresh(to.id, id, news);
                }
            };
        }

        @Override
        public String toString() {
            return consensus() + " " + consensus().status();
        }
    }
}
