package dev.carabiner.internal.consensus;

import dev.carabiner.internal.base.binary.Format;
import dev.carabiner.internal.consensus.GroupSimulation.Setup;
import dev.carabiner.internal.consensus.journal.JournalFile;
import dev.carabiner.internal.consensus.journal.JournalListener;
import dev.carabiner.internal.consensus.seat.ConsensusEnvironment;
import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.internal.consensus.seat.Seat;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.storage.JournalContent;
import dev.carabiner.internal.consensus.storage.JournalHead;
import dev.carabiner.internal.consensus.storage.JournalStorage;
import dev.carabiner.internal.consensus.voters.Location;
import dev.carabiner.internal.consensus.voters.OpenContacts;
import dev.carabiner.internal.ports.MemberBus;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimDisk;
import dev.carabiner.sim.SimEngine;
import dev.carabiner.sim.SimNetwork;
import dev.carabiner.sim.SimScheduler;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Hosts with disks, on each of which one process at a time runs the consensus and counts. */
final class PowerHosts {
    private static final Duration DETECTION_TIMEOUT = Duration.ofMillis(1_500);
    private static final Duration RESTART_DELAY = Duration.ofMillis(500);

    private final SimScheduler scheduler;
    private final SimNetwork network;
    private final SimEngine engine;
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

    /** The format that the cluster writes. */
    int format = Format.NEWEST;

    private Optional<TokenTakers> takers = Optional.empty();

    /** A machine. It outlasts its processes. */
    final class Host {
        final int number;
        final SimDisk disk = new SimDisk(scheduler);
        boolean durable = true;
        boolean cutOff;
        Optional<Incarnation> process = Optional.empty();

        private Host(int number) {
            this.number = number;
        }

        JournalContent journal() {
            return disk.read(JournalFile.NAME).map(JournalContent::read).orElseGet(JournalContent::none);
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
        this.logLimits = logLimits;
        this.history = new PowerHistory(scheduler, this);
        this.hosts = IntStream.range(0, setup.hosts()).mapToObj(Host::new).toList();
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
        List<Incarnation> all =
                hosts.stream().flatMap(host -> host.process.stream()).toList();
        all.forEach(from -> all.stream()
                .filter(to -> from.host.cutOff != to.host.cutOff)
                .forEach(to -> network.cutOneWay(from.id, to.id)));
    }

    /** One start of a member. */
    final class Incarnation implements MemberBus, OpenContacts {
        final Host host;
        final String id = "p" + byId.size();
        final String voter;
        final SimContext context = scheduler.context(id);
        final long startedNanos = scheduler.nowNanos();

        /** Whether it fails to apply its next entry. */
        boolean failing;

        boolean leaving;
        boolean drained;

        /** Whether its address goes silent at its end, because the next process gets another one. */
        boolean moves;

        /** When the last count began that it has seen succeed. */
        long countedNanos = -1;

        /** The highest token floor that it has applied. */
        long floor;

        private final JournalContent found;
        private final Random random = new Random(scheduler.random().nextLong());
        private final JournalHead head;
        /** The process of each other member to which this one has a connection, as far as it knows. */
        private final Map<String, Incarnation> peers = new HashMap<>();

        private Consumer<String> closed = other -> {};
        private Optional<Consensus> consensus = Optional.empty();
        private Optional<JournalStorage> storage = Optional.empty();

        private Incarnation(Host host) {
            this.host = host;
            this.found = host.journal();
            this.head = new JournalHead(
                    found.nextId(random), "n" + host.number, Map.of(), found.nextNumber(context.wallMillis()));
            this.voter = host.durable ? head.voter() : id + "@" + host.number;
            scheduler.note("start " + id + " as " + voter
                    + found.generation().map(at -> " in " + at).orElse(""));
            byId.put(id, this);
            byVoter.put(voter, this);
            history.opens(this, found);
            var unused = engine.join(id, context);
        }

        private void open() {
            ConsensusEnvironment environment = new ConsensusEnvironment(
                    context, context, random, logLimits, history, TokenTakers.TOKENS, () -> Seat.ELECTION_TIMEOUT);
            if (!host.durable) {
                begin(environment);
                return;
            }
            JournalStorage.open(
                            host.disk.openFor(context), head, found, environment.forJournal(), new JournalListener() {
                                @Override
                                public void failed(Throwable cause) {
                                    scheduler.note(voter + " cannot keep its state: " + cause);
                                    history.reach("failed disks and applies");
                                }
                            })
                    .onFailure(refused -> exit())
                    .onSuccess(opened -> {
                        storage = Optional.of(opened);
                        context.run(() -> begin(environment.with(opened)));
                    });
        }

        private void begin(ConsensusEnvironment environment) {
            consensus = Optional.of(new Consensus(voter, this, this, environment, setup.plan(), true));
            work();
            takers.ifPresent(all -> all.begin(this));
        }

        /** Shuts down gracefully, or at least after five seconds, and starts again. */
        void leave() {
            scheduler.note(voter + " shuts down");
            leaving = true;
            context.run(consensus()::prepareToLeave);
            context.after(scheduler.between(Duration.ZERO, Duration.ofMillis(random.nextBoolean() ? 5 : 600)), () -> {
                consensus().leave().onSuccess(left -> context.run(this::close));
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
            consensus().close();
            storage.ifPresentOrElse(open -> open.close().onComplete(done -> exit()), this::exit);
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
            return storage.map(JournalStorage::isHealthy).orElse(true);
        }

        String group() {
            return consensus
                    .flatMap(Consensus::generation)
                    .map(Generation::group)
                    .orElse("");
        }

        private boolean isConnectedTo(Incarnation other) {
            return other != this
                    && !other.context.isKilled()
                    && host.cutOff == other.host.cutOff
                    && other.context.pausedFor().compareTo(DETECTION_TIMEOUT) < 0;
        }

        @Override
        public Collection<String> connected() {
            List<String> connected = new ArrayList<>();
            hosts.forEach(
                    other -> other.process.filter(this::isConnectedTo).ifPresent(one -> connected.add(one.voter)));
            return connected;
        }

        @Override
        public Optional<Location> locationOf(String other) {
            return Optional.of(processOf(other))
                    .filter(one -> one == this || isConnectedTo(one))
                    .map(one -> new Location("n" + one.host.number, "", ""));
        }

        /** A process learns the format from the registers, and so not before they have served it. */
        @Override
        public int writtenFormat() {
            return countedNanos >= 0 ? format : Math.min(format, Format.OLDEST);
        }

        @Override
        public boolean hasFinishedDiscovery() {
            return scheduler.nowNanos() > startedNanos;
        }

        /** The address of any process that has ended refuses connections, whether it had a directory or not. */
        @Override
        public boolean hasEnded(String other) {
            Incarnation last = processOf(other);
            return last.context.isKilled() && !last.moves && host.cutOff == last.host.cutOff;
        }

        @Override
        public boolean isReplaced(String other) {
            return hasEnded(other) && processOf(other).host.process.isPresent();
        }

        @Override
        public boolean isListed(String other) {
            return isFounder(other);
        }

        @Override
        public int founderCount() {
            return setup.founders();
        }

        @Override
        public boolean isFounder(String other) {
            return processOf(other).host.number < setup.listed();
        }

        @Override
        public void send(String to, Buffer message) {
            history.sends(this, to, message);
            if (!processOf(to).context.isKilled()) {
                peers.putIfAbsent(to, processOf(to));
            }
            Optional.ofNullable(peers.get(to))
                    .ifPresent(receiver -> network.mesh().send(id, receiver.id, () -> receiver.receive(this, message)));
        }

        /** As the mesh does, a process ends its connection to an earlier process of a member before it hears a later one. */
        private void receive(Incarnation from, Buffer message) {
            Incarnation before = peers.getOrDefault(from.voter, from);
            if (before.startedNanos <= from.startedNanos) {
                peers.put(from.voter, from);
                if (before != from) {
                    closed.accept(from.voter);
                }
                consensus.ifPresent(one -> one.receive(from.voter, message));
            }
        }

        @Override
        public void onClosed(Consumer<String> listener) {
            closed = listener;
            network.mesh().onClosed(id, other -> {
                Incarnation gone = Objects.requireNonNull(byId.get(other));
                if (peers.getOrDefault(gone.voter, gone) == gone) {
                    peers.remove(gone.voter);
                    listener.accept(gone.voter);
                }
            });
        }

        @Override
        public String toString() {
            return consensus.map(one -> one + " " + one.status()).orElse(voter + " opens its journal");
        }
    }
}
