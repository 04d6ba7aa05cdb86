package dev.carabiner.sim;

import dev.carabiner.internal.consensus.Consensus;
import dev.carabiner.internal.consensus.ForeignFloor;
import dev.carabiner.internal.consensus.group.ConsensusStatus;
import dev.carabiner.internal.consensus.seat.ConsensusEnvironment;
import dev.carabiner.internal.consensus.seat.ConsensusListener;
import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationResult;
import dev.carabiner.internal.consensus.state.Version;
import dev.carabiner.internal.consensus.state.VoterIds;
import dev.carabiner.internal.consensus.voters.Location;
import dev.carabiner.internal.consensus.voters.OpenContacts;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.internal.mesh.StallTimeout;
import dev.carabiner.internal.ports.Distances;
import dev.carabiner.internal.ports.LiveMembers;
import dev.carabiner.internal.ports.MemberBus;
import dev.carabiner.internal.ports.Register;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Keeps registers by consensus among the simulated members, with the code of production. Moves the
 * leader from time to time. Three hosts or more are a strict cluster; two have the defaults.
 * Members go by the ids of their processes here. Only the consensus knows those of data directories.
 */
public final class SimGroup {
    private static final int VOTERS = 3;

    /** So small that logs end, and registers are handed over in pieces. */
    static final LogLimits LOG_LIMITS = new LogLimits(300, 64 << 10, 100);

    private static final Duration SEARCH = Duration.ofMillis(100);
    private static final Duration GOVERN = Duration.ofMillis(400);
    /** Members say something to each other five times a second. */
    private static final Duration HEARD = Duration.ofMillis(500);

    private final SimScheduler scheduler;
    private final SimNetwork network;
    private final int hosts;
    private final Map<String, Seat> members = new LinkedHashMap<>();

    /** The same members, by their ids in the consensus. */
    private final Map<String, Seat> byVoter = new LinkedHashMap<>();

    /** The id in the consensus of each process that ever ran. */
    private final Map<String, String> voterByProcess = new HashMap<>();

    private final VoterPlan plan;
    private final Events events;
    private final SimGroupValues values;
    private final Set<String> failing = new HashSet<>();
    private final Set<String> leaving = new HashSet<>();
    private final Set<String> moved = new HashSet<>();
    private final Map<String, Integer> priorities = new HashMap<>();
    private OptionalLong firstFloor = OptionalLong.empty();
    private LogLimits logLimits = LOG_LIMITS;
    private boolean movesTheLead = true;
    private boolean majorityLost;
    private boolean survivorLags;
    private long lastDeath = -1;
    private long lastLed;

    /** Hears what happens to the group. */
    public interface Events {
        /** A generation has got its first leader; {@code parked} if it has too few voters to serve. */
        void led(boolean parked);

        /** The group has applied a token floor. */
        void raised(long floor);

        /** A member has begun a new group with its registers; {@code told} if an operator wanted it. */
        void goneOnAlone(boolean told);

        /** The group that begins now lacks commits of a shard. */
        void commitsLost();

        /** Counts an event that shows that the run was worth something. */
        void reached(String what);
    }

    /** One member's part. */
    private final class Seat implements MemberBus, OpenContacts {
        private final String id;
        private final String voter;
        private final Optional<SimJournal> journal;
        private final SimContext context;
        private final Consensus consensus;
        private final long startedNanos = scheduler.nowNanos();
        /** When this member has heard each other one last. */
        private final Map<String, Long> heardNanos = new HashMap<>();

        private final StallTimeout stalls;
        private Duration timeout = StallTimeout.SHORTEST;
        private Optional<String> leader = Optional.empty();
        private Runnable onNewLeader = () -> {};
        private List<String> followers = List.of();
        private Distances distances = Distances.NONE;

        Seat(String id, SimContext context, Optional<SimJournal> journal) {
            this.stalls = new StallTimeout(context.nanoTime());
            this.id = id;
            this.context = context;
            this.journal = journal;
            this.voter = journal.map(SimJournal::voter).orElse(id);
            voterByProcess.put(id, voter);
            ConsensusEnvironment environment = new ConsensusEnvironment(
                    context,
                    context,
                    new Random(scheduler.random().nextLong()),
                    logLimits,
                    new History(id, journal),
                    values,
                    () -> timeout);
            this.consensus = new Consensus(
                    voter,
                    this,
                    this,
                    journal.map(own -> environment.with(own.storage())).orElse(environment),
                    plan,
                    true);
            context.run(this::beat);
        }

        /** As on the mesh, the time-out follows the stalls of this member and of all connected ones. */
        private void beat() {
            var unused = context.after(StallTimeout.HEARTBEAT_INTERVAL, this::beat);
            stalls.beat(context.nanoTime());
            long nanos =
                    reachable().mapToLong(seat -> seat.stalls.nanos()).max().orElseThrow();
            if (nanos > timeout.toNanos()) {
                events.reached("a longer time-out after a stall");
            }
            timeout = Duration.ofNanos(nanos);
            distances = consensus.distances().withIds(SimGroup.this::processOf);
            boolean isNews = !leader.equals(consensus.leader()) || !followers.containsAll(consensus.followers());
            leader = consensus.leader();
            followers = consensus.followers();
            if (isNews) {
                onNewLeader.run();
            }
        }

        /** This member, and the others that a dial reaches. */
        private Stream<Seat> reachable() {
            return members.values().stream()
                    .filter(seat -> seat == this || (!seat.context.isPaused() && network.connects(id, seat.id)));
        }

        @Override
        public int priority() {
            return priorities.getOrDefault(host(id), 0);
        }

        @Override
        public boolean isListed(String other) {
            return true;
        }

        @Override
        public Optional<Location> locationOf(String other) {
            boolean known = other.equals(voter) || reachable().anyMatch(seat -> seat.voter.equals(other));
            return known ? Optional.of(new Location(host(other), "", "")) : Optional.empty();
        }

        @Override
        public boolean isReplaced(String other) {
            return hasEnded(other) && reachable().anyMatch(seat -> host(seat.id).equals(host(other)));
        }

        @Override
        public Collection<String> connected() {
            List<String> others = new ArrayList<>(byVoter.keySet());
            others.remove(voter);
            return others;
        }

        @Override
        public int founderCount() {
            return plan.strict() ? hosts : 0;
        }

        @Override
        public boolean hasFinishedDiscovery() {
            return scheduler.nowNanos() - startedNanos > SEARCH.toNanos()
                    && (journal.isPresent() || !isSoleKeeperAwayFrom(id));
        }

        @Override
        public boolean hasEnded(String other) {
            return !VoterIds.isDurable(other)
                    && !members.containsKey(other)
                    && !moved.contains(other)
                    && network.connects(id, other);
        }

        @Override
        public void send(String to, Buffer message) {
            if (VoterIds.isDurable(to)) {
                // Nothing waits for the next process of a directory.
                Optional.ofNullable(byVoter.get(to)).ifPresent(other -> sendToProcess(other.id, message));
            } else {
                sendToProcess(to, message);
            }
        }

        private void sendToProcess(String to, Buffer message) {
            network.mesh()
                    .send(id, to, () -> Optional.ofNullable(members.get(to)).ifPresent(other -> {
                        other.heardNanos.put(id, scheduler.nowNanos());
                        other.consensus.receive(voter, message);
                    }));
        }

        @Override
        public void onClosed(Consumer<String> listener) {
            network.mesh().onClosed(id, process -> listener.accept(voterByProcess.getOrDefault(process, process)));
        }
    }

    private final class History implements ConsensusListener {
        private final String id;
        private final Optional<SimJournal> journal;

        History(String id, Optional<SimJournal> journal) {
            this.id = id;
            this.journal = journal;
        }

        @Override
        public void onApplied(String member, Version at, Operation operation, OperationResult answer) {
            Runnable commit = values.applied(at, operation.unwrapped(), answer);
            journal.ifPresentOrElse(own -> own.applied(at, operation.unwrapped(), answer, commit), commit);
            // While voters leave, a seal may be under way that makes this member the only one.
            if (failing.remove(id)
                    && (journal.isPresent() || (voters().stream().noneMatch(leaving::contains) && spares()))) {
                scheduler.note(member + " fails to apply " + at);
                events.reached("a failed apply");
                throw new OutOfMemoryError("simulated");
            }
        }

        @Override
        public void onGeneration(String member, Generation generation, Object state) {
            scheduler.detail(() -> member + " begins " + generation + " " + generation.voters());
            journal.ifPresent(own -> own.begins(generation));
            if (values.begins(generation, survivorLags)) {
                scheduler.note(member + " goes on alone");
                majorityLost = false;
                survivorLags = false;
            }
        }

        @Override
        public void onLeave(String member, Generation generation) {
            scheduler.note(member + " leaves " + generation);
            values.leaves();
        }

        @Override
        public void onElected(String member, Generation generation, int term) {
            scheduler.detail(() -> member + " leads " + generation + " in term " + term);
            if (generation.number() > lastLed) {
                lastLed = generation.number();
                events.led(plan.strict() && generation.voters().size() < plan.seats());
            }
            firstFloor.ifPresent(floor -> raise(id, floor));
            firstFloor = OptionalLong.empty();
        }
    }

    SimGroup(SimScheduler scheduler, SimNetwork network, int hosts, Events events) {
        this.hosts = hosts;
        this.plan = new VoterPlan(VOTERS, hosts >= VOTERS);
        this.scheduler = scheduler;
        this.network = network;
        this.events = events;
        this.values = new SimGroupValues(events);
        scheduler.world().runAfter(GOVERN, this::govern);
    }

    void add(String key, SimRegister register) {
        values.add(key, register);
    }

    /** Has a member bring a token floor into the group. */
    public void raise(String id, long floor) {
        Seat seat = seat(id);
        seat.context.run(() -> ForeignFloor.raise(seat.consensus, floor));
    }

    /** Has the first leader bring a token floor into the group, before any shard exists. */
    public void raiseAtFirst(long floor) {
        firstFloor = OptionalLong.of(floor);
    }

    /** Lets a member fail to apply its next entry, if the group can spare its seat then. */
    public void failNextApply(String id) {
        failing.add(id);
    }

    /** Takes back each {@link #failNextApply} that has not struck yet. */
    public void failNoApply() {
        failing.clear();
    }

    /**
     * Stops the random seals, so that the lead moves only where the consensus moves it. Call this
     * before the first member starts.
     */
    public void leaveTheLeadAlone(LogLimits limits) {
        logLimits = limits;
        movesTheLead = false;
    }

    /** Returns the names of the voters in one list of a member's status, in order. */
    public List<String> named(String id, Function<ConsensusStatus, List<String>> list) {
        return list.apply(consensus(id).status()).stream()
                .map(SimGroup::host)
                .sorted()
                .toList();
    }

    /** Returns the leader; empty unless exactly one member believes that it leads. */
    public Optional<String> leader() {
        List<String> leaders = members.values().stream()
                .filter(seat -> seat.consensus.isLeader() && !seat.context.isPaused())
                .map(seat -> seat.id)
                .toList();
        return leaders.size() == 1 ? Optional.of(leaders.get(0)) : Optional.empty();
    }

    /** Returns the voters of the latest generation. */
    public List<String> voters() {
        return latest().stream().flatMap(Generation::members).toList();
    }

    /**
     * Announces that all voters but one will die. An operator then begins anew as soon as a member
     * names the survivor, and no other member may die until then.
     *
     * @param lags whether the survivor may lack commits
     */
    public void losesMajority(boolean lags) {
        majorityLost = true;
        survivorLags = lags;
    }

    /** Lets the address of this life go silent for good at its end, because the next life gets another one. */
    public void moves(String id) {
        moved.add(id);
    }

    /** Adds a member. The first ones form the group. */
    void join(String id, SimContext context, Optional<SimJournal> journal) {
        if (movesTheLead && scheduler.chance(0.3)) {
            priority(host(id), scheduler.random().nextInt(2));
            members.keySet().forEach(other -> network.roundTrip(host(id), host(other), Distances.FAR.multipliedBy(2)));
        }
        Seat seat = new Seat(id, context, journal);
        members.put(id, seat);
        byVoter.put(seat.voter, seat);
    }

    static String host(String id) {
        return VoterIds.nameOf(id).orElseGet(() -> id.split("#", -1)[0]);
    }

    private Seat seat(String id) {
        return Optional.ofNullable(members.get(id)).orElseThrow();
    }

    Consensus consensus(String id) {
        return seat(id).consensus;
    }

    Register register(String id, String key) {
        return seat(id).consensus.register(key);
    }

    /** Lets a member remove others only while it leads, as in production. */
    LiveMembers asLeader(String id, LiveMembers engine, LongSupplier registerBytes) {
        Consensus consensus = seat(id).consensus;
        return new LiveMembers() {
            @Override
            public Set<String> ids() {
                return engine.ids();
            }

            @Override
            public long registerBytes() {
                return registerBytes.getAsLong();
            }

            @Override
            public boolean leads() {
                return consensus.isLeader();
            }

            @Override
            public Optional<String> leader() {
                return consensus.leader().flatMap(SimGroup.this::processOf);
            }

            @Override
            public boolean isFollowedBy(String other) {
                return consensus.followers().contains(voterByProcess.getOrDefault(other, other));
            }

            @Override
            public boolean mayRemoveOthers() {
                return consensus.isLeader();
            }

            @Override
            public long groupBornMillis() {
                return consensus.generation().map(Generation::bornMillis).orElse(0L);
            }
        };
    }

    private Optional<String> processOf(String voter) {
        return Optional.ofNullable(byVoter.get(voter)).map(seat -> seat.id);
    }

    Optional<Distances> distances(String id) {
        return Optional.ofNullable(members.get(id)).map(seat -> seat.distances);
    }

    public void priority(String host, int priority) {
        priorities.put(host, priority);
    }

    void onNewLeader(String id, Runnable listener) {
        seat(id).onNewLeader = listener;
    }

    void killed(String id) {
        Optional.ofNullable(members.remove(id)).ifPresent(seat -> byVoter.remove(seat.voter));
    }

    /**
     * Whether a member may die now. A group survives the loss of one voter of three, and the
     * next one only when the first was replaced.
     */
    public boolean spares() {
        boolean may = !majorityLost && isWhole();
        if (may) {
            lastDeath = reached().mapToLong(Generation::number).max().orElse(0);
        }
        return may;
    }

    /** Whether all hosts run and stay, and have reached one generation with three of them that has committed. */
    public boolean isComplete() {
        return members.size() == hosts
                && hosts >= VOTERS
                && members.keySet().stream().noneMatch(leaving::contains)
                && isWhole();
    }

    /** Returns the latest generation that a running member has reached. */
    public Optional<Generation> latest() {
        return reached().max(Comparator.comparingLong(Generation::number));
    }

    private Stream<Generation> reached() {
        return members.values().stream().flatMap(seat -> seat.consensus.generation().stream());
    }

    /**
     * Whether all members have reached one generation that has committed, whose voters live, and
     * that began after the last death.
     */
    private boolean isWhole() {
        List<Generation> all = reached().toList();
        return all.size() == members.size()
                && all.stream().distinct().count() == 1
                && all.get(0).number() > lastDeath
                && all.get(0).members().filter(byVoter::containsKey).count() == Math.min(hosts, VOTERS)
                && values.hasCommitted(all.get(0));
    }

    /**
     * Whether one member alone keeps the registers, after the others have left in order, and this
     * member cannot reach it. New members cannot tell this from a loss of power. The documents
     * therefore say not to start any then, and the simulation has them wait.
     */
    private boolean isSoleKeeperAwayFrom(String id) {
        return latest().filter(last -> last.voters().size() == 1)
                .map(last -> members.get(last.voters().get(0)))
                .filter(keeper -> !keeper.id.equals(id) && !hasJustHeard(id, keeper.id))
                .isPresent();
    }

    private boolean hasJustHeard(String id, String other) {
        return Optional.ofNullable(members.get(id))
                .flatMap(seat -> Optional.ofNullable(seat.heardNanos.get(other)))
                .filter(heard -> scheduler.nowNanos() - heard < HEARD.toNanos())
                .isPresent();
    }

    private void govern() {
        scheduler.world().runAfter(GOVERN, this::govern);
        members.values().stream()
                .filter(seat -> !seat.context.isPaused() && seat.consensus.isLeader())
                .findFirst()
                .ifPresent(this::govern);
        if (majorityLost) {
            operate(List.copyOf(members.values()).get(scheduler.random().nextInt(members.size())));
        }
    }

    /** An operator asks one member how the cluster stands, and follows its advice. */
    private void operate(Seat asked) {
        asked.context.run(
                () -> asked.consensus.status().survivors().stream().findFirst().ifPresent(survivor -> {
                    Optional<String> refusal = asked.consensus.beginAnew(survivor);
                    scheduler.note(
                            "--begin-anew " + survivor + " through " + asked.id + ": " + refusal.orElse("asked"));
                }));
    }

    /** Now and then lets another voter lead, which also makes the log short again. */
    private void govern(Seat leader) {
        List<String> voters = leader.consensus.generation().orElseThrow().voters();
        List<String> living = voters.stream().filter(byVoter::containsKey).toList();
        if (movesTheLead && scheduler.random().nextInt(8) == 0) {
            String first = living.get(scheduler.random().nextInt(living.size()));
            leader.context.run(() -> {
                var unused = leader.consensus.seal(voters, first);
            });
        }
    }

    /** Lets a member offer its seat, as it does before it hands over its shards. */
    void prepareToLeave(String id) {
        leaving.add(id);
        seat(id).consensus.prepareToLeave();
    }

    /** Has a member replaced that is about to leave. */
    Future<Void> leave(String id) {
        leaving.add(id);
        Seat seat = seat(id);
        Promise<Void> left = Promise.promise();
        if (seat.journal.isPresent() && scheduler.random().nextInt(4) == 0) {
            seat.context.run(seat.consensus::giveUpSeat);
        }
        seat.context.run(() -> seat.consensus.leave().onComplete(left));
        return seat.journal
                .map(own -> left.future().compose(released -> close(seat, own)))
                .orElseGet(left::future);
    }

    private static Future<Void> close(Seat seat, SimJournal journal) {
        Promise<Void> closed = Promise.promise();
        seat.context.run(() -> {
            seat.consensus.close();
            journal.storage().close().onComplete(closed);
        });
        return closed.future();
    }
}
