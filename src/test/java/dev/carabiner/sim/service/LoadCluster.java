package dev.carabiner.sim.service;

import dev.carabiner.internal.lock.LockObserver;
import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.LockSettings;
import dev.carabiner.internal.lock.Shards;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.lock.rules.TestLimits;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.lock.service.LockStats;
import dev.carabiner.internal.ports.Distances;
import dev.carabiner.sim.SimBus;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimMembers;
import dev.carabiner.sim.SimMembers.SimMember;
import dev.carabiner.sim.SimRegister;
import dev.carabiner.sim.SimScheduler;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Three slow members. Batches, windows and the size of a large table are {@value #SCALE} times smaller
 * than in production, so that a few thousand requests are a crowd. Time-outs are the real ones.
 */
final class LoadCluster {
    private static final int SCALE = 16;
    private static final int SHARDS = 4;
    private static final LockLimits LIMITS = TestLimits.withWindow(
            new LockLimits(
                    100_000, 200_000, 65_536, LockLimits.DEFAULT.batch() / SCALE, LockLimits.DEFAULT.bulk() / SCALE),
            LockLimits.DEFAULT.window() / SCALE);
    private static final LockSettings SETTINGS =
            new LockSettings(SHARDS, true, false, Duration.ofSeconds(1), LIMITS, 100_000, Long.MAX_VALUE);

    final SimMembers members;
    final SimScheduler scheduler;
    final LoadTraffic traffic;
    private final SimBus bus;
    private final List<SimRegister> registers = new ArrayList<>();

    // Owned by the simulation, which has one thread.
    private final List<Host> running = new ArrayList<>();
    private Distances distances = Distances.NONE;

    /** A member and its lock service. */
    record Host(SimMember member, LockMember locks) {
        LockStats stats() {
            List<LockStats> stats = new ArrayList<>();
            member.context().enter(() -> stats.add(locks.stats()));
            return stats.get(0);
        }
    }

    LoadCluster(long seed) {
        this.members = new SimMembers(seed, Duration.ZERO);
        this.scheduler = members.scheduler();
        this.bus = SimBus.onConnections(members.network());
        this.traffic =
                new LoadTraffic(Duration.ofNanos(600_000L + scheduler.random().nextInt(600_000)));
        bus.tap(traffic);
        members.drift(0.001);
        members.registerBytes(() -> SCALE * registerBytes());
        for (int shard = 0; shard < SHARDS; shard++) {
            registers.add(new SimRegister(scheduler, members.network(), Shards.key(shard)));
        }
        for (int i = 0; i < 3; i++) {
            serve(members.start("n" + i));
        }
    }

    /** Puts this round trip between each two members, and between an owner and its quorum. */
    void moveApart(Duration roundTrip) {
        Map<String, Duration> paths = new HashMap<>();
        for (Host host : running) {
            running.forEach(other -> members.network()
                    .roundTrip(host.member().name(), other.member().name(), roundTrip));
            paths.put(host.member().id(), roundTrip.multipliedBy(3));
        }
        registers.forEach(register -> register.roundTrip(roundTrip));
        distances = new Distances(
                paths, roundTrip, paths.keySet().stream().collect(Collectors.toMap(id -> id, id -> roundTrip)));
    }

    private long registerBytes() {
        return registers.stream()
                .mapToLong(register -> Optional.ofNullable(register.value())
                        .map(Buffer::length)
                        .orElse(0))
                .sum();
    }

    private void serve(SimMember member) {
        SimContext context = member.context();
        traffic.add(context);
        LockPorts ports = new LockPorts(
                member.id(),
                context,
                context,
                bus.port(member.id()),
                shard -> traffic.charging(context, registers.get(shard).port(member.id(), context)),
                () -> distances,
                LockObserver.NONE);
        LockMember locks = new LockMember(ports, member.membership(), SETTINGS);
        bus.listen(member.id(), locks::onMessage);
        context.enter(locks::start);
        running.add(new Host(member, locks));
    }

    /** The living members. The first one leads. */
    List<Host> running() {
        return List.copyOf(running);
    }

    boolean isGathered() {
        return running.get(0).locks().serving() == SHARDS;
    }

    void pass(Duration span) {
        scheduler.runFor(span);
        registers.forEach(SimRegister::forgetWrites);
    }

    void registersDown(boolean down) {
        members.register().down(down);
        registers.forEach(register -> register.down(down));
    }

    void kill(Host host) {
        running.remove(host);
        members.kill(host.member());
    }
}
