package dev.carabiner.sim;

import dev.carabiner.internal.consensus.Consensus;
import dev.carabiner.internal.consensus.ForeignFloor;
import dev.carabiner.internal.consensus.group.ConsensusStatus;
import dev.carabiner.internal.consensus.host.SimHost;
import dev.carabiner.internal.consensus.seat.ConsensusEnvironment;
import dev.carabiner.internal.consensus.seat.ConsensusListener;
import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationResult;
import dev.carabiner.internal.consensus.state.Version;
import dev.carabiner.internal.consensus.state.VoterIds;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.internal.mesh.SimAddresses;
import dev.carabiner.internal.ports.Distances;
import dev.carabiner.internal.ports.LiveMembers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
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
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Keeps registers by consensus among the simulated members, with the code of production. Moves the
 * leader from time to time. With one seat, only the first host may vote.
 * Members go by the ids of their processes here. Only the consensus knows their addresses and directories.
 */
public final class SimGroup {
    /** So small that logs end, and registers are handed over in pieces. */
    static final LogLimits LOG_LIMITS = new LogLimits(300, 64 << 10, 100);

    private static final Duration GOVERN = Duration.ofMillis(400);

    private final SimScheduler scheduler;
    private final SimNetwork network;
    private final int hosts;
    private final Map<String, Seat> members = new LinkedHashMap<>();

    /** The same members, by their ids in the consensus. */
    private final Map<String, Seat> byVoter = new LinkedHashMap<>();

    private final SimAddresses addresses;
    private final VoterPlan plan;
    private final Events events;
    private final SimGroupValues values;
    private final Set<String> failing = new HashSet<>();
    private final Set<String> leaving = new HashSet<>();
    private final Set<String> moved = new HashSet<>();
    private final Map<String, Integer> priorities = new HashMap<>();
    private final Map<String, String> zones = new HashMap<>();
    private OptionalLong firstFloor = OptionalLong.empty();
    private LogLimits logLimits = LOG_LIMITS;
    private boolean movesTheLead = true;
    private boolean majorityLost;
    private boolean survivorLags;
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
    private final class Seat {
        private final String id;
        private final String voter;
        private final SimJournal journal;
        private final SimContext context;
        private final SimHost node;

        Seat(String id, SimContext context, SimJournal journal) {
            this.id = id;
            this.context = context;
            this.journal = journal;
            SimHost.Settings settings = SimHost.Settings.of(plan.seats() == 1 ? 1 : hosts, plan)
                    .with("cluster.vote", plan.seats() > 1 || host(id).equals(SimHost.name(0)))
                    .with("cluster.priority", priorities.getOrDefault(host(id), 0));
            String zone = zones.get(host(id));
            if (zone != null) {
                settings = settings.with("zone", zone);
            }
            this.node = new SimHost(addresses, context, host(id), settings, Optional.of(journal.directory()));
            this.voter = node.voter();
        }

        /** The journal is open already, so the consensus runs when this returns. */
        void start() {
            Random random = new Random(scheduler.random().nextLong());
            var _ = node.start(new ConsensusEnvironment(
                    context, context, random, logLimits, new History(id, journal), values, node.mesh()::timeout));
        }

        Consensus consensus() {
            return node.consensus();
        }
    }

    private final class History implements ConsensusListener {
        private final String id;
        private final SimJournal journal;

        History(String id, SimJournal journal) {
            this.id = id;
            this.journal = journal;
        }

        @Override
        public void onApplied(String member, Version at, Operation operation, OperationResult answer) {
            Runnable commit = values.applied(at, operation.unwrapped(), answer);
            journal.applied(at, operation.unwrapped(), answer, commit);
            if (failing.remove(id) && !majorityLost) {
                scheduler.note(member + " fails to apply " + at);
                events.reached("a failed apply");
                throw new OutOfMemoryError("simulated");
            }
        }

        @Override
        public void onGeneration(String member, Generation generation, Object state) {
            scheduler.detail(() -> member + " begins " + generation + " " + generation.voters());
            if (values.begins(generation, survivorLags) && majorityLost) {
                scheduler.note(member + " begins anew");
                journal.beginsAnew(generation);
                majorityLost = false;
                survivorLags = false;
            }
            journal.begins(generation);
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
                events.led(plan.parks(generation));
            }
            firstFloor.ifPresent(floor -> raise(id, floor));
            firstFloor = OptionalLong.empty();
        }
    }

    SimGroup(SimScheduler scheduler, SimNetwork network, int hosts, VoterPlan plan, Events events) {
        this.hosts = hosts;
        this.plan = plan;
        this.scheduler = scheduler;
        this.network = network;
        this.addresses = new SimAddresses(scheduler, network);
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
        seat.context.run(() -> ForeignFloor.raise(seat.consensus(), floor));
    }

    /** Has the first leader bring a token floor into the group, before any shard exists. */
    public void raiseAtFirst(long floor) {
        firstFloor = OptionalLong.of(floor);
    }

    /** Lets a member fail to apply its next entry, unless the majority is lost then. */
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
                .filter(seat -> seat.consensus().isLeader() && !seat.context.isPaused())
                .map(seat -> seat.id)
                .toList();
        return leaders.size() == 1 ? Optional.of(leaders.get(0)) : Optional.empty();
    }

    /** Returns the voters of the latest generation, without their addresses. */
    public List<String> voters() {
        return latest().stream()
                .flatMap(Generation::members)
                .map(voter -> voter.split("@", -1)[0])
                .toList();
    }

    /**
     * Announces that all voters but one will lose their directories. An operator then begins anew as soon
     * as a member names the survivor.
     *
     * @param lags whether the survivor may lack commits
     */
    public void losesMajority(boolean lags) {
        majorityLost = true;
        survivorLags = lags;
    }

    /** Ends stale name lookups, under which no member can prove that a voter was replaced. */
    public void refreshLookups() {
        addresses.refreshLookups();
    }

    /** Gives the next life of this member another address. */
    public void moves(String id) {
        moved.add(id);
    }

    /** Adds a member. The first ones form the group. */
    void join(String id, SimContext context, SimJournal journal) {
        if (movesTheLead && scheduler.chance(0.3)) {
            priority(host(id), scheduler.random().nextInt(2));
            members.keySet().forEach(other -> network.roundTrip(host(id), host(other), Distances.FAR.multipliedBy(2)));
        }
        Seat seat = new Seat(id, context, journal);
        context.enter(seat::start);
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
        return seat(id).consensus();
    }

    public SimHost node(String id) {
        return seat(id).node;
    }

    /** Returns what a member knows of the others, with the mistakes and the size that the run dictates. */
    LiveMembers liveMembers(String id, SimEngine engine, LongSupplier registerBytes) {
        SimHost node = node(id);
        return new LiveMembers() {
            @Override
            public Set<String> ids() {
                return engine.withMistakes(id, node.view().ids());
            }

            @Override
            public long registerBytes() {
                return registerBytes.getAsLong();
            }

            @Override
            public long largestRegisterBytes() {
                return node.largestRegisterBytes();
            }

            @Override
            public boolean leads() {
                return node.view().leads();
            }

            @Override
            public Optional<String> leader() {
                return node.view().leader();
            }

            @Override
            public boolean isFollowedBy(String other) {
                return node.view().isFollowedBy(other);
            }

            @Override
            public boolean mayRemoveOthers() {
                return node.view().mayRemoveOthers();
            }

            @Override
            public long groupBornMillis() {
                return node.groupBornMillis();
            }
        };
    }

    Optional<Distances> distances(String id) {
        return Optional.ofNullable(members.get(id)).map(seat -> seat.node.distances());
    }

    /** Sets {@code cluster.priority} for the next start on a host. */
    public void priority(String host, int priority) {
        priorities.put(host, priority);
    }

    /** Sets {@code zone} for the next start on a host. */
    public void zone(String host, String zone) {
        zones.put(host, zone);
    }

    void killed(String id) {
        Optional.ofNullable(members.remove(id)).ifPresent(seat -> byVoter.remove(seat.voter));
        if (moved.remove(id)) {
            addresses.move(host(id));
        }
    }

    /** Whether the majority is lost, and the operator has not begun anew yet. */
    public boolean awaitsOperator() {
        return majorityLost;
    }

    /** Whether all hosts run and stay, and have reached one generation with three of them that has committed. */
    public boolean isComplete() {
        return !majorityLost
                && members.size() == hosts
                && plan.seats() > 1
                && members.keySet().stream().noneMatch(leaving::contains)
                && isWhole();
    }

    /** Returns the latest generation that a running member has reached. */
    public Optional<Generation> latest() {
        return reached().max(Comparator.comparingLong(Generation::number));
    }

    private Stream<Generation> reached() {
        return members.values().stream().flatMap(seat -> seat.consensus().generation().stream());
    }

    /** Whether all members have reached one generation that has committed, and whose voters live. */
    private boolean isWhole() {
        List<Generation> all = reached().toList();
        return all.size() == members.size()
                && all.stream().distinct().count() == 1
                && all.get(0).members().filter(byVoter::containsKey).count() == plan.seats()
                && values.hasCommitted(all.get(0));
    }

    private void govern() {
        scheduler.world().runAfter(GOVERN, this::govern);
        members.values().stream()
                .filter(seat -> !seat.context.isPaused() && seat.consensus().isLeader())
                .findFirst()
                .ifPresent(this::govern);
        if (majorityLost) {
            operate(List.copyOf(members.values()).get(scheduler.random().nextInt(members.size())));
        }
    }

    /** An operator asks one member how the cluster stands, and follows its advice. */
    private void operate(Seat asked) {
        asked.context.run(() -> asked.consensus().status().survivors().stream()
                .findFirst()
                .ifPresent(survivor -> {
                    Optional<String> refusal = asked.consensus().beginAnew(survivor);
                    scheduler.note(
                            "--begin-anew " + survivor + " through " + asked.id + ": " + refusal.orElse("asked"));
                }));
    }

    /** Now and then lets another voter lead, which also makes the log short again. */
    private void govern(Seat leader) {
        List<String> voters = leader.consensus().generation().orElseThrow().voters();
        List<String> living = voters.stream().filter(byVoter::containsKey).toList();
        if (movesTheLead && scheduler.random().nextInt(8) == 0) {
            String first = living.get(scheduler.random().nextInt(living.size()));
            leader.context.run(() -> {
                var _ = leader.consensus().seal(voters, first);
            });
        }
    }

    /** Lets a member offer its seat, as it does before it hands over its shards. */
    void prepareToLeave(String id) {
        leaving.add(id);
        seat(id).consensus().prepareToLeave();
    }

    /** Has a member replaced that is about to leave. */
    Future<Void> leave(String id) {
        leaving.add(id);
        Seat seat = seat(id);
        Promise<Void> left = Promise.promise();
        if (scheduler.random().nextInt(4) == 0) {
            seat.context.run(seat.consensus()::giveUpSeat);
        }
        seat.context.run(() -> seat.consensus().leave().onComplete(left));
        return left.future().compose(released -> close(seat));
    }

    private static Future<Void> close(Seat seat) {
        Promise<Void> closed = Promise.promise();
        seat.context.run(() -> seat.node.close().onComplete(closed));
        return closed.future();
    }
}
