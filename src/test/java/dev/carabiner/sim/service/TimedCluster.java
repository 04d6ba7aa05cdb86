package dev.carabiner.sim.service;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.internal.consensus.voters.VoterPlan;
import dev.carabiner.internal.lock.LockObserver;
import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.LockSettings;
import dev.carabiner.internal.lock.Shards;
import dev.carabiner.internal.lock.messages.MemberMessageCodec;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.protocol.Reach;
import dev.carabiner.sim.SimBus;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimDirectories;
import dev.carabiner.sim.SimGroup;
import dev.carabiner.sim.SimMembers;
import dev.carabiner.sim.SimMembers.SimMember;
import dev.carabiner.sim.SimRegister;
import dev.carabiner.sim.SimScheduler;
import dev.carabiner.sim.locks.LockHistory;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/** Three members with the limits and timeouts of production, for tests that count time or round trips. */
final class TimedCluster {
    static final List<String> HOSTS = List.of("n0", "n1", "n2");

    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(20);

    final SimMembers members;
    final SimScheduler scheduler;
    final SimGroup group;
    final SimBus bus;
    final SimDirectories directories;

    private final LockSettings settings;

    private final List<SimRegister> registers;

    // Owned by the simulation, which has one thread.
    private final List<TimedHost> hosts = new ArrayList<>();
    private Optional<String> leader = Optional.empty();
    private int leaderChanges;

    TimedCluster(long seed, int shards) {
        this(seed, shards, HOSTS.size());
    }

    /** Lists so many hosts in {@code cluster.join}. */
    TimedCluster(long seed, int shards, int listed) {
        this(seed, shards, listed, LockLimits.DEFAULT);
    }

    TimedCluster(long seed, int shards, int listed, LockLimits limits) {
        this.members = new SimMembers(seed);
        this.scheduler = members.scheduler();
        this.settings = new LockSettings(
                shards, true, Duration.ofSeconds(1), Duration.ZERO, limits, 100_000, Long.MAX_VALUE, 0);
        this.bus = SimBus.onConnections(members.network());
        bus.tap((from, to, message) -> {
            scheduler.detail(() -> from + " -> " + to + " " + MemberMessageCodec.decode(message));
            return () -> {};
        });
        if (Boolean.getBoolean("carabiner.trace")) {
            scheduler.readAlong(System.out::println);
        }
        LockHistory events = new LockHistory(scheduler, key -> 0, 0.02);
        this.group = members.keepRegisters(listed, new VoterPlan(3), events);
        this.directories = new SimDirectories(members, events);
        this.registers = IntStream.range(0, shards)
                .mapToObj(shard -> new SimRegister(scheduler, members.network(), Shards.key(shard)))
                .toList();
        registers.forEach(register -> register.keptBy(group));
        group.leaveTheLeadAlone(LogLimits.DEFAULT);
    }

    /** Sets the round trip from a host to each other one. */
    void distance(String host, Duration roundTrip) {
        HOSTS.forEach(other -> members.network().roundTrip(host, other, roundTrip));
    }

    void start(String host) {
        directories.start(host, this::serve);
    }

    /** Kills a member, and returns its next incarnation, which has this {@code cluster.priority}. */
    TimedHost restart(TimedHost host, int priority) {
        int before = hosts.size();
        members.kill(host.member);
        group.priority(host.name(), priority);
        start(host.name());
        scheduler.runUntil("a start", Duration.ofSeconds(1), () -> hosts.size() > before);
        return hosts.get(before);
    }

    private void serve(SimMember member) {
        SimContext context = member.context();
        LockPorts ports = new LockPorts(
                member.id(),
                context,
                context,
                bus.port(member.id()),
                shard -> registers.get(shard).port(member.id(), context),
                () -> members.distances(member),
                () -> Reach.NONE,
                LockObserver.NONE);
        LockMember service = new LockMember(ports, member.membership(), settings);
        bus.listen(member.id(), service::onMessage);
        context.enter(service::start);
        hosts.add(new TimedHost(members, member, service));
    }

    /** Makes the registers as large as thousands of leases would, if those lay in so many shards. */
    void enlargeRegisters(int shards) {
        members.registerBytes(() -> RingView.LARGE_TABLE_BYTES);
        SimMember writer = leader().member;
        Buffer value = Buffer.buffer(new byte[(int) RingView.LARGE_TABLE_BYTES / shards]);
        for (int shard = 0; shard < shards; shard++) {
            SimRegister ballast = new SimRegister(scheduler, members.network(), "ballast/" + shard);
            ballast.keptBy(group);
            writer.context().run(() -> {
                var _ = ballast.port(writer.id(), writer.context()).compareAndSet(null, value);
            });
        }
    }

    long registerBytes() {
        return registers.stream()
                .map(SimRegister::value)
                .filter(Objects::nonNull)
                .mapToLong(Buffer::length)
                .sum();
    }

    List<TimedHost> running() {
        return hosts.stream().filter(host -> !host.member.context().isKilled()).toList();
    }

    boolean leads(TimedHost host) {
        return leader.filter(host.member.id()::equals).isPresent();
    }

    TimedHost leader() {
        return hosts.stream().filter(this::leads).findAny().orElseThrow();
    }

    List<TimedHost> followers() {
        return running().stream().filter(host -> !leads(host)).toList();
    }

    /** Returns how often the lead has moved since the last call. */
    @CanIgnoreReturnValue
    int takeLeaderChanges() {
        int changes = leaderChanges;
        leaderChanges = 0;
        return changes;
    }

    int lostLeases() {
        return hosts.stream().mapToInt(TimedHost::lostLeases).sum();
    }

    void pass(Duration span) {
        for (long step = span.dividedBy(SAMPLE_INTERVAL); step > 0; step--) {
            scheduler.runFor(SAMPLE_INTERVAL);
            registers.forEach(SimRegister::forgetWrites);
            Optional<String> now = group.leader();
            if (now.isPresent() && !now.equals(leader)) {
                leader = now;
                leaderChanges++;
                scheduler.note(now.get() + " leads");
            }
        }
    }
}
