package dev.carabiner.sim.consensus;

import dev.carabiner.internal.consensus.Consensus;
import dev.carabiner.internal.consensus.host.SimDataDirectory;
import dev.carabiner.internal.consensus.host.SimHost;
import dev.carabiner.internal.consensus.journal.JournalListener;
import dev.carabiner.internal.consensus.seat.ConsensusEnvironment;
import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.storage.JournalContent;
import dev.carabiner.internal.mesh.SimAddresses;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimDisk;
import dev.carabiner.sim.SimEngine;
import dev.carabiner.sim.SimNetwork;
import dev.carabiner.sim.SimScheduler;
import dev.carabiner.sim.consensus.GroupSimulation.Setup;
import io.vertx.core.Future;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Hosts with disks, on each of which one process at a time runs the consensus and counts. */
final class PowerHosts {
    private static final Duration RESTART_DELAY = Duration.ofMillis(500);

    /** A little longer than one tick of the consensus. */
    private static final Duration RELEASE_TIMEOUT = Duration.ofMillis(250);

    private final SimScheduler scheduler;
    private final SimNetwork network;
    private final SimEngine engine;
    private final SimAddresses addresses;
    private final LogLimits logLimits;
    private final PowerHistory history;
    private final List<Host> hosts;

    /** The last process of each id of the consensus. */
    private final Map<String, Incarnation> byVoter = new HashMap<>();

    private final Map<String, Incarnation> byId = new HashMap<>();

    /** The longest pause of a process between two counts. */
    Duration pace = Duration.ofMillis(600);

    /** Whether a process that ends by itself is started again. */
    boolean restarts = true;

    /** What processes are started with from now on. */
    Setup setup;

    private Optional<TokenTakers> takers = Optional.empty();

    /** A machine. It outlasts its processes. */
    final class Host {
        final int number;
        final SimDisk disk = new SimDisk(scheduler);
        /** Whether its member has a directory. Without one, it does not vote. */
        boolean durable = true;

        boolean cutOff;
        Optional<Incarnation> process = Optional.empty();

        private Host(int number) {
            this.number = number;
        }

        JournalContent journal() {
            return SimDataDirectory.read(disk);
        }

        /** Returns its process, once that has opened its journal. */
        Optional<Incarnation> running() {
            return process.filter(one -> one.consensus.isPresent());
        }
    }

    PowerHosts(Setup setup, SimScheduler scheduler, SimNetwork network, LogLimits logLimits) {
        this.setup = setup;
        this.scheduler = scheduler;
        this.network = network;
        this.engine = new SimEngine(scheduler, network);
        this.addresses = new SimAddresses(scheduler, network);
        this.logLimits = logLimits;
        this.history = new PowerHistory(scheduler, this);
        this.hosts = IntStream.range(0, setup.hosts()).mapToObj(Host::new).toList();
        addresses.cutsReject(scheduler.chance(0.25));
    }

    PowerHistory history() {
        return history;
    }

    List<Host> all() {
        return hosts;
    }

    List<Incarnation> running() {
        List<Incarnation> running = new ArrayList<>();
        hosts.forEach(host -> host.running().ifPresent(running::add));
        return running;
    }

    /** From now on, all processes take tokens beside their counts. */
    TokenTakers takeTokens() {
        TokenTakers all = new TokenTakers(scheduler, history);
        takers = Optional.of(all);
        running().forEach(process -> process.context.run(() -> all.begin(process)));
        return all;
    }

    Incarnation processOf(String voter) {
        return Objects.requireNonNull(byVoter.get(voter));
    }

    /** Starts a process, unless one runs. */
    void start(Host host) {
        if (host.process.isEmpty()) {
            Incarnation process = new Incarnation(host);
            host.process = Optional.of(process);
            cutLinks();
            process.context.enter(process::open);
        }
    }

    void startWithin(Host host, Duration most) {
        scheduler.world().runAfter(scheduler.between(Duration.ZERO, most), () -> start(host));
    }

    /** Ends the process, and leaves the cache of the disk as it is. */
    void kill(Host host) {
        host.process.ifPresent(process -> {
            scheduler.note("kill " + process.voter);
            engine.kill(process.id);
            if (process.moves) {
                addresses.move(SimHost.name(host.number));
            }
        });
        host.process = Optional.empty();
    }

    void cutPower(Host host) {
        kill(host);
        scheduler.note("host " + host.number + " loses power");
        history.reach("losses of power");
        host.disk.losePower();
    }

    void pause(Incarnation process, Duration span) {
        if (!process.context.isPaused()) {
            scheduler.note("pause " + process.voter);
            engine.pause(process.id);
            scheduler.world().runAfter(span, () -> resume(process));
        }
    }

    void resume(Incarnation process) {
        if (process.context.isPaused() && !process.context.isKilled()) {
            engine.resume(process.id);
        }
    }

    /** Cuts these hosts off from all others, and ends every other cut. */
    void partition(List<Host> side) {
        hosts.forEach(host -> host.cutOff = side.contains(host));
        scheduler.note("cut off: " + side.stream().map(host -> host.number).toList());
        network.heal();
        cutLinks();
    }

    private void cutLinks() {
        network.cutOff(byId.values().stream()
                .filter(process -> process.host.cutOff)
                .map(process -> process.id)
                .collect(Collectors.toSet()));
    }

    /** One start of a member. */
    final class Incarnation implements JournalListener {
        final Host host;
        final String id = "p" + byId.size();
        final String voter;
        final SimContext context = scheduler.context(id);

        /** Whether it fails to apply its next entry. */
        boolean failing;

        boolean leaving;
        boolean drained;

        /** Whether the next process gets another address. */
        boolean moves;

        /** When the last count began that it has seen succeed. */
        long countedNanos = -1;

        /** The highest token floor that it has applied. */
        long floor;

        private final Random random = new Random(scheduler.random().nextLong());
        private final Optional<SimDataDirectory> directory;
        private final SimHost node;
        private Optional<Consensus> consensus = Optional.empty();

        private Incarnation(Host host) {
            SimDataDirectory own = new SimDataDirectory(host.disk, context, random, this);
            this.host = host;
            this.directory = host.durable ? Optional.of(own) : Optional.empty();
            SimHost.Settings settings =
                    setup.settings().with("cluster.vote", host.durable && host.number < setup.voting());
            this.node = new SimHost(addresses, context, SimHost.name(host.number), settings, directory);
            this.voter = node.voter();
            scheduler.note("start " + id + " as " + voter
                    + own.found().generation().map(at -> " in " + at).orElse(""));
            byId.put(id, this);
            byVoter.put(voter, this);
            history.opens(this, own.found());
            var _ = engine.join(id, context);
        }

        private void open() {
            node.mesh().tap((from, to, message) -> {
                history.sends(this, Objects.requireNonNull(byId.get(to)).voter, message);
                return () -> {};
            });
            node.start(new ConsensusEnvironment(
                            context, context, random, logLimits, history, TokenTakers.TOKENS, node.mesh()::timeout))
                    .onFailure(refused -> context.run(this::exit))
                    .onSuccess(started -> begin());
        }

        @Override
        public void failed(Throwable cause) {
            scheduler.note(voter + " cannot keep its state: " + cause);
            history.reach("failed disks and applies");
            if (!(cause instanceof IOException || cause instanceof OutOfMemoryError)) {
                history.violate("NoBugs", voter + " has failed: " + cause);
            }
        }

        private void begin() {
            consensus = Optional.of(node.consensus());
            work();
            takers.ifPresent(all -> all.begin(this));
        }

        /** Shuts down gracefully, or at least after five seconds, and starts again. */
        void leave() {
            scheduler.note(voter + " shuts down");
            leaving = true;
            context.run(consensus()::prepareToLeave);
            context.after(scheduler.between(Duration.ZERO, Duration.ofMillis(random.nextBoolean() ? 5 : 600)), () -> {
                Future<Void> released = consensus().leave().onSuccess(left -> context.run(this::close));
                if (setup.hasOneVoter() && host.number == 0) {
                    context.after(RELEASE_TIMEOUT, () -> history.checkReleased(this, released));
                }
                context.after(Duration.ofSeconds(5), this::close);
            });
        }

        /** Shuts down as {@code members.drain} makes it. */
        void drain() {
            drained = true;
            history.drains(voter);
            context.run(consensus()::giveUpSeat);
            leave();
        }

        private void close() {
            node.close().onComplete(done -> exit());
        }

        private void exit() {
            scheduler.world().run(() -> {
                if (!context.isKilled()) {
                    kill(host);
                    if (restarts) {
                        startWithin(host, RESTART_DELAY.multipliedBy(random.nextBoolean() ? 1 : 10));
                    }
                }
            });
        }

        private void work() {
            PowerHistory.Count count = history.begins(this, random.nextBoolean());
            consensus().count(count.counter(), OptionalLong.empty(), 1).onComplete(done -> {
                if (done.succeeded()) {
                    countedNanos = count.beganNanos();

                    history.answered(this, count, done.result());
                }
                context.after(scheduler.between(Duration.ofMillis(1), pace), this::work);
            });
        }

        Consensus consensus() {
            return consensus.orElseThrow();
        }

        boolean isSound() {
            return directory.flatMap(SimDataDirectory::failure).isEmpty();
        }

        String group() {
            return consensus
                    .flatMap(Consensus::generation)
                    .map(Generation::group)
                    .orElse("");
        }

        @Override
        public String toString() {
            return consensus.map(one -> one + " " + one.status()).orElse(voter + " opens its journal");
        }
    }
}
