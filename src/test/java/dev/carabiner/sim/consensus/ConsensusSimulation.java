package dev.carabiner.sim.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.Consensus;
import dev.carabiner.internal.consensus.host.SimDataDirectory;
import dev.carabiner.internal.consensus.host.SimHost;
import dev.carabiner.internal.consensus.journal.JournalFile;
import dev.carabiner.internal.consensus.journal.JournalListener;
import dev.carabiner.internal.consensus.seat.ConsensusEnvironment;
import dev.carabiner.internal.consensus.seat.ConsensusListener;
import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.internal.consensus.seat.Seat;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationResult;
import dev.carabiner.internal.consensus.state.Registers;
import dev.carabiner.internal.consensus.state.Tokens;
import dev.carabiner.internal.consensus.state.Version;
import dev.carabiner.internal.consensus.state.VoterIds;
import dev.carabiner.internal.consensus.storage.Storage;
import dev.carabiner.internal.consensus.voters.Location;
import dev.carabiner.internal.consensus.voters.OpenContacts;
import dev.carabiner.internal.consensus.voters.VoterPlan;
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
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Members with registers under consensus, in simulated time and with faults. Clients at each member
 * read and write all the time. Checks that all members see one history, in which each operation
 * stands at one moment between its call and its answer.
 *
 * <p>A member that is killed may lose its directory, but a majority of the voters never does, unless
 * all do.
 */
final class ConsensusSimulation {
    private static final List<String> REGISTERS = List.of("a", "b", "c");
    private static final Duration STORM = Duration.ofSeconds(40);

    /** Voters that restart without the others wait ten seconds for them. */
    private static final Duration CALM = Duration.ofSeconds(15);

    private final SimScheduler scheduler;
    private final SimNetwork network;
    private final SimEngine engine;
    private final Random random;
    private final int members;
    private final int seats;
    private final LogLimits logLimits;
    private final List<SimDisk> disks;
    /** The members that have opened their journals, by their ids in the consensus. */
    private final Map<String, Member> living = new LinkedHashMap<>();

    private final History history = new History();
    /** The id in the consensus of each process that has started. */
    private final Map<String, String> ids = new HashMap<>();

    private int writes;
    private final boolean listed;
    private boolean mayKill;
    private long lastDeath = -1;
    private final Set<String> leaving = new HashSet<>();
    private boolean storming = true;

    /** What a run has seen, to know whether it met what it is for. */
    record Tally(long generations, long groups, long kills, long leaves, long operations, long unknown) {}

    private long kills;
    private long leaves;
    private long operations;
    private long unknown;

    ConsensusSimulation(long seed) {
        scheduler = new SimScheduler(seed);
        random = scheduler.random();
        network = new SimNetwork(scheduler);
        engine = new SimEngine(scheduler, network);
        seats = random.nextInt(4) == 0 ? 5 : 3;
        members = seats + random.nextInt(3);
        logLimits = new LogLimits(random.nextBoolean() ? 40 : 400, random.nextBoolean() ? 2_000 : 1 << 20, 50);
        listed = random.nextBoolean();
        disks = Stream.generate(() -> new SimDisk(scheduler)).limit(members).toList();
    }

    /** Compares what the members apply. There is one history, however many tell of it. */
    private final class History implements ConsensusListener {
        private final Map<Version, Operation> entries = new HashMap<>();
        private final Map<Version, Buffer> values = new HashMap<>();
        /**
         * The version of each register, by group: while two groups meet, members apply
         * entries of both.
         */
        private final Map<String, Map<String, Version>> versions = new HashMap<>();

        private final Set<Buffer> written = new HashSet<>();
        private final Set<Buffer> refused = new HashSet<>();
        private final Map<Generation, Object> starts = new HashMap<>();
        private final Map<String, String> leaders = new HashMap<>();
        private final Set<String> groups = new LinkedHashSet<>();
        private final Set<Generation> open = new HashSet<>();
        private final Map<Long, String> groupAt = new HashMap<>();
        private Optional<AssertionError> failure = Optional.empty();
        /** The latest answer of each group. */
        private final Map<String, Version> lastAnswered = new HashMap<>();

        @Override
        public void onGeneration(String member, Generation generation, Object registers) {
            Object known = starts.putIfAbsent(generation, registers);
            groupAt.put(generation.number(), generation.group());
            if (known == null && generation.isFirst()) {
                restart(generation, (Registers) registers);
            }
            scheduler.note(member + " begins " + generation + " " + generation.voters());
            if (known != null) {
                assertThat(registers)
                        .as(() -> "the registers with which " + generation + " begins\n" + scheduler)
                        .isEqualTo(known);
            }
        }

        @Override
        public void onElected(String member, Generation generation, int term) {
            String before = leaders.putIfAbsent(generation + " " + term, member);
            if (before == null) {
                scheduler.note(member + " leads " + generation + " in term " + term);
            } else {
                assertThat(member)
                        .as(() -> "one leader of " + generation + " in term " + term + "\n" + scheduler)
                        .isEqualTo(before);
            }
        }

        @Override
        public void onApplied(String member, Version at, Operation operation, OperationResult answer) {
            try {
                check(member, at, operation, answer);
            } catch (AssertionError violation) {
                // MicroRaft would take it for a failure of the operation.
                failure = failure.or(() -> Optional.of(violation));
            }
        }

        private void check(String member, Version at, Operation operation, OperationResult answer) {
            Generation generation = living(member).consensus.generation().orElseThrow();
            if (generation.voters().size() == 1) {
                return; // A single voter applies an entry before its sync, and a restart may replace it.
            }
            if (at.index() == Generation.OPENING_INDEX) {
                opens(generation);
            }
            Operation known = entries.putIfAbsent(at, operation);
            if (known != null) {
                assertThat(operation)
                        .as(() -> "the same entry at " + at + "\n" + scheduler)
                        .isEqualTo(known);
            } else if (answer instanceof OperationResult.Applied applied) {
                // One member applies each entry first, and it has applied all before.
                assertThat(applied.version())
                        .as(() -> "the answer to " + operation + " at " + at + "\n" + scheduler)
                        .isEqualTo(version(
                                Objects.requireNonNull(versions.get(groupAt.get(at.generation()))), at, operation));
            }
        }

        /** When a generation begins to serve, no other group may be able to. */
        private void opens(Generation generation) {
            if (generation.voters().size() < seats || !open.add(generation)) {
                return;
            }
            groups.add(generation.group());
            if (!listed) {
                return; // Then members that cannot reach the others may form a group of their own.
            }
            Map<Generation, Long> taken = living.values().stream()
                    .filter(each -> each.consensus.hasSeat())
                    .flatMap(each -> each.consensus.generation().stream())
                    .filter(other -> !other.group().equals(generation.group()) && open.contains(other))
                    .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
            assertThat(taken)
                    .as(() -> "older groups that could serve beside " + generation + "\n" + scheduler)
                    .allSatisfy((other, held) -> assertThat(held).isLessThan(other.majority()));
        }

        /**
         * A new group begins with nothing, or with all that the last member of another one knew.
         */
        private void restart(Generation generation, Registers registers) {
            Map<String, Version> found = new HashMap<>();
            REGISTERS.forEach(name -> {
                OperationResult.Applied read =
                        (OperationResult.Applied) registers.apply(Version.NONE, new Operation.Read(name));
                read.value().ifPresent(value -> {
                    found.put(name, read.version());
                    values.put(read.version(), value);
                    written.add(value);
                });
            });
            if (!found.isEmpty()) {
                assertThat(versions.values())
                        .as(() -> "a group of which " + generation + " has all that was committed\n" + scheduler)
                        .anySatisfy(before -> assertThat(before)
                                .allSatisfy((name, version) -> assertThat(found.getOrDefault(name, Version.NONE))
                                        .isGreaterThanOrEqualTo(version)));
            }
            versions.put(generation.group(), found);
        }

        private Member living(String id) {
            return Optional.ofNullable(living.get(id)).orElseThrow();
        }

        /** Carries out an operation as a single copy of the registers would. */
        private Version version(Map<String, Version> present, Version at, Operation operation) {
            if (operation instanceof Operation.Write write) {
                return write(present, at, write.register(), write.expected(), write.next());
            }
            if (operation instanceof Operation.Extend extend) {
                return write(present, at, extend.register(), extend.expected(), extended(extend));
            }
            return operation instanceof Operation.Read read
                    ? present.getOrDefault(read.register(), Version.NONE)
                    : Version.NONE;
        }

        private Version write(Map<String, Version> present, Version at, String name, Version expected, Buffer next) {
            Version before = present.getOrDefault(name, Version.NONE);
            if (!before.equals(expected)) {
                return before;
            }
            present.put(name, at);
            values.put(at, next);
            written.add(next);
            return at;
        }

        /** Returns the value that an extension would write. */
        private Buffer extended(Operation.Extend extend) {
            return Buffer.buffer()
                    .appendBuffer(values.getOrDefault(extend.expected(), Buffer.buffer()))
                    .appendBuffer(extend.more());
        }

        /** Checks what clients were told about writes that came to nothing. */
        void end() {
            failure.ifPresent(violation -> {
                throw violation;
            });
            assertThat(written)
                    .as(() -> "values of which a client was told that they were not written\n" + scheduler)
                    .doesNotContainAnyElementsOf(refused);
        }

        void answered(Map<String, Version> before, Operation operation, OperationResult.Applied applied) {
            try {
                checkAnswer(before, operation, applied);
            } catch (AssertionError violation) {
                // Vert.x would only log it.
                failure = failure.or(() -> Optional.of(violation));
            }
        }

        private void checkAnswer(Map<String, Version> before, Operation operation, OperationResult.Applied applied) {
            String group = groupAt.get(applied.at().generation());
            Version floor = before.getOrDefault(group, Version.NONE);
            assertThat(applied.at())
                    .as(() -> operation + " began after " + floor + " was answered\n" + scheduler)
                    .isGreaterThan(floor);
            applied.value()
                    .ifPresent(value -> assertThat(value)
                            .as(() -> "the value at " + applied.at() + "\n" + scheduler)
                            .isEqualTo(values.get(applied.version())));
            boolean written = applied.version().equals(applied.at());
            if (operation instanceof Operation.Write write && !written) {
                refused.add(write.next());
            } else if (operation instanceof Operation.Extend extend && !written) {
                refused.add(extended(extend));
            }
            lastAnswered.merge(group, applied.at(), (one, other) -> one.compareTo(other) > 0 ? one : other);
        }
    }

    /** One process, from the moment at which its journal is open. */
    private final class Member implements MemberBus, OpenContacts {
        /** Its id in the consensus, which a later process with the same directory has too. */
        private final String id;

        private final String process;
        private final int place;
        private Duration timeout = Seat.ELECTION_TIMEOUT;
        private final SimContext context;
        private final Consensus consensus;
        private final long searchedNanos = scheduler.nowNanos()
                + scheduler.between(Duration.ZERO, Duration.ofSeconds(1)).toNanos();

        Member(String id, int place, SimContext context, Storage storage) {
            this.id = id;
            this.process = context.name();
            this.place = place;
            this.context = context;
            this.consensus = new Consensus(
                    id,
                    this,
                    this,
                    new ConsensusEnvironment(
                            context,
                            context,
                            new Random(random.nextLong()),
                            logLimits,
                            history,
                            Tokens.NONE,
                            () -> timeout,
                            storage),
                    new VoterPlan(seats),
                    true);
        }

        @Override
        public Collection<String> connected() {
            return living.keySet().stream().filter(other -> !other.equals(id)).toList();
        }

        @Override
        public boolean hasFinishedDiscovery() {
            return scheduler.nowNanos() >= searchedNanos;
        }

        @Override
        public Optional<Location> locationOf(String other) {
            return VoterIds.nameOf(other)
                    .filter(name -> living.containsKey(other))
                    .map(name -> new Location(name, "", ""));
        }

        @Override
        public int founderCount() {
            return listed ? members : 0;
        }

        @Override
        public void send(String memberId, Buffer message) {
            Member to = living.get(memberId);
            if (to != null) {
                Buffer sent = message.copy();
                network.mesh().send(process, to.process, () -> to.consensus.receive(id, sent));
            }
        }

        @Override
        public void onClosed(Consumer<String> listener) {
            network.mesh().onClosed(process, other -> listener.accept(Objects.requireNonNull(ids.get(other))));
        }

        /** Reads a register, and perhaps writes it, again and again. */
        void work() {
            String register = REGISTERS.get(random.nextInt(REGISTERS.size()));
            call(new Operation.Read(register), read -> {
                Buffer next = Buffer.buffer(id + " " + ++writes);
                switch (random.nextInt(6)) {
                    case 0, 1 -> {}
                    case 2, 3 -> call(new Operation.Write(register, read.version(), next), done -> {});
                    default -> call(new Operation.Extend(register, read.version(), next), done -> {});
                }
            });
            if (storming) {
                context.after(scheduler.between(Duration.ofMillis(1), Duration.ofMillis(60)), this::work);
            }
        }

        private void call(Operation operation, Consumer<OperationResult.Applied> then) {
            Map<String, Version> floors = Map.copyOf(history.lastAnswered);
            consensus.call(operation).onComplete(outcome -> {
                operations++;
                if (outcome.result() instanceof OperationResult.Applied applied) {
                    history.answered(floors, operation, applied);
                    then.accept(applied);
                } else {
                    unknown++;
                }
            });
        }
    }

    private void join(int place) {
        SimContext context = scheduler.context("p" + ids.size());
        SimDataDirectory directory = new SimDataDirectory(disks.get(place), context, random, new JournalListener() {});
        String id = directory.voter(SimHost.name(place));
        scheduler.note("start " + context.name() + " as " + id);
        ids.put(context.name(), id);
        var _ = engine.join(context.name(), context);
        context.enter(() -> directory
                .start(SimHost.name(place), new ConsensusEnvironment(context, context, random, logLimits))
                .onSuccess(storage -> context.run(() -> {
                    Member member = new Member(id, place, context, storage);
                    living.put(id, member);
                    member.work();
                })));
    }

    private void joinLater(int place) {
        scheduler.world().runAfter(scheduler.between(Duration.ZERO, Duration.ofSeconds(3)), () -> join(place));
    }

    Tally run() {
        network.mesh().faults(random.nextInt(3) == 0 ? 0.01 : 0, Integer.MAX_VALUE);
        IntStream.range(0, members).forEach(this::joinLater);
        while (scheduler.elapsed().compareTo(STORM) < 0) {
            scheduler.runFor(scheduler.between(Duration.ZERO, Duration.ofMillis(400)));
            govern();
            // So the fault meets a seal at any of its steps.
            scheduler.runFor(scheduler.between(Duration.ZERO, Duration.ofMillis(8)));
            strike(random.nextInt(24));
        }
        calmDown();
        history.end();
        return new Tally(history.starts.size(), history.groups.size(), kills, leaves, operations, unknown);
    }

    /** Moves the leader, and exchanges voters, in addition to what the leader does by itself. */
    private void govern() {
        mayKill |= leaving.isEmpty() && isWhole();
        Optional<Member> leader = living.values().stream()
                .filter(member -> !member.context.isPaused() && member.consensus.isLeader())
                .findFirst();
        if (leader.isEmpty() || random.nextInt(5) > 0) {
            return;
        }
        List<String> voters = new ArrayList<>(
                leader.get().consensus.generation().orElseThrow().voters());
        if (isWhole() && random.nextBoolean()) {
            living.keySet().stream()
                    .filter(id -> !voters.contains(id))
                    .findAny()
                    .ifPresent(id -> voters.set(random.nextInt(voters.size()), id));
        }
        String first = random.nextBoolean() ? "" : voters.get(random.nextInt(voters.size()));
        leader.get().context.run(() -> {
            var _ = leader.get().consensus.seal(voters, first);
        });
    }

    /**
     * Whether all living members have reached a generation that has committed, all its seats are
     * taken by living voters, and it began after the last death. A seal that was on its way then
     * may have named the dead member, and binds.
     */
    private boolean isWhole() {
        Set<Optional<Generation>> reached = new HashSet<>();
        living.values().forEach(member -> reached.add(member.consensus.generation()));
        return living.size() == members
                && reached.size() == 1
                && reached.iterator()
                        .next()
                        .filter(generation -> generation.number() > lastDeath
                                && generation.voters().size() == seats
                                && living.keySet().containsAll(generation.voters())
                                && history.entries.containsKey(new Version(generation.number(), 1)))
                        .isPresent();
    }

    private void strike(int fault) {
        List<Member> all = List.copyOf(living.values());
        if (all.isEmpty()) {
            return;
        }
        Member member = all.get(random.nextInt(all.size()));
        Member other = all.get(random.nextInt(all.size()));
        switch (fault) {
            case 0, 1 -> {
                if (mayKill) {
                    mayKill = false;
                    lastDeath = living.values().stream()
                            .flatMap(each -> each.consensus.generation().stream())
                            .mapToLong(Generation::number)
                            .max()
                            .orElse(0);
                    kills++;
                    kill(member);
                    if (random.nextBoolean()) {
                        loseDirectory(member);
                    }
                    joinLater(member.place);
                }
            }
            case 2, 3 -> {
                if (!member.context.isPaused()) {
                    scheduler.note("pause " + member.id);
                    engine.pause(member.process);
                    scheduler
                            .world()
                            .runAfter(
                                    scheduler.between(Duration.ofMillis(10), Duration.ofSeconds(4)),
                                    () -> resume(member));
                }
            }
            case 4 -> {
                scheduler.note("cut off " + member.id);
                engine.cutOff(Set.of(member.process));
            }
            case 5 -> {
                if (member != other) {
                    scheduler.note("cut " + member.id + " to " + other.id);
                    network.cutOneWay(member.process, other.process);
                }
            }
            case 6, 7, 8 -> {
                scheduler.note("heal");
                engine.heal();
            }
            case 9 -> {
                if (member != other) {
                    network.mesh().reset(member.process, other.process);
                }
            }
            case 10 -> {
                if (member != other) {
                    network.mesh().resetHalf(member.process, other.process);
                }
            }
            case 11 -> {
                if (mayKill) {
                    mayKill = false;
                    all.stream().limit(1 + random.nextInt(members)).forEach(this::leave);
                }
            }
            case 12 -> {
                if (random.nextInt(8) == 0) {
                    scheduler.note("power loss");
                    all.forEach(this::kill);
                    all.forEach(each -> disks.get(each.place).losePower());
                    if (all.size() == members && random.nextBoolean()) {
                        all.forEach(this::loseDirectory);
                    }
                    all.forEach(each -> joinLater(each.place));
                }
            }
            case 13 -> member.timeout = scheduler.between(Seat.ELECTION_TIMEOUT, Seat.ELECTION_TIMEOUT.multipliedBy(3));
            default -> {}
        }
    }

    private void kill(Member member) {
        scheduler.note("kill " + member.id);
        living.remove(member.id);
        leaving.remove(member.id);
        engine.kill(member.process);
    }

    private void loseDirectory(Member member) {
        scheduler.note(member.id + " is lost");
        disks.get(member.place).put(JournalFile.NAME, Optional.empty());
    }

    /** Stops or drains a member. Another life of it starts some time later. */
    private void leave(Member member) {
        scheduler.note(member.id + " leaves");
        leaves++;
        leaving.add(member.id);
        member.context.run(() -> {
            if (random.nextBoolean()) {
                member.consensus.giveUpSeat();
            }
            member.consensus.prepareToLeave();
            member.context.after(
                    scheduler.between(Duration.ZERO, Duration.ofMillis(500)),
                    () -> member.consensus
                            .leave()
                            .onSuccess(left -> scheduler.world().run(() -> gone(member))));
        });
        endLater(member);
    }

    /** Ends a member that was not released in time. Several such members could be a majority, so they get a calm first. */
    private void endLater(Member member) {
        scheduler.world().runAfter(Duration.ofSeconds(12), () -> {
            if (storming && leaving.size() > 1) {
                endLater(member);
            } else {
                gone(member);
            }
        });
    }

    private void gone(Member member) {
        if (!member.context.isKilled()) {
            kill(member);
            joinLater(member.place);
        }
    }

    private void resume(Member member) {
        if (member.context.isPaused() && !member.context.isKilled()) {
            scheduler.note("resume " + member.id);
            engine.resume(member.process);
        }
    }

    /** Ends all faults. Then each member must be able to write soon. */
    private void calmDown() {
        storming = false;
        scheduler.note("calm");
        network.mesh().faults(0, Integer.MAX_VALUE);
        engine.heal();
        List.copyOf(living.values()).forEach(this::resume);
        scheduler.runUntil(
                "all members live again", CALM.multipliedBy(2), () -> leaving.isEmpty() && living.size() == members);
        for (Member member : List.copyOf(living.values())) {
            boolean[] done = {false};
            write(member, done);
            scheduler.runUntil(
                    "a write of " + member.id + ", where "
                            + living.values().stream()
                                    .map(each -> each.consensus)
                                    .toList(),
                    CALM,
                    () -> done[0]);
        }
    }

    private void write(Member member, boolean[] done) {
        member.context.run(() -> member.call(
                new Operation.Read("a"),
                read -> member.call(
                        new Operation.Write("a", read.version(), Buffer.buffer(member.id + " " + ++writes)),
                        written -> done[0] = true)));
        member.context.after(Duration.ofMillis(500), () -> {
            if (!done[0]) {
                write(member, done);
            }
        });
    }

    void readAlong(Consumer<String> reader) {
        scheduler.readAlong(reader);
    }
}
