package dev.carabiner.sim.service;

import dev.carabiner.client.SimClient;
import dev.carabiner.internal.consensus.host.SimHost;
import dev.carabiner.internal.gateway.ws.SimGateway;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.lock.rules.TestLimits;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.lock.service.LockStats;
import dev.carabiner.internal.member.GracefulShutdown;
import dev.carabiner.internal.member.SimOperations;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimMembers;
import dev.carabiner.sim.SimMembers.SimMember;
import dev.carabiner.sim.SimScheduler;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** A {@link TimedCluster} whose members pay with time for their work, and have gateways for clients. */
final class LoadCluster {
    final SimMembers members;
    final SimScheduler scheduler;
    final LoadTraffic traffic;
    final Machines machines;

    private final TimedCluster cluster;
    private final Map<String, Host> hostsByAddress = new LinkedHashMap<>();
    private long ballastBytes;

    /** Why a few thousand requests are a crowd. Time-outs are always the real ones. */
    enum Machines {
        /** One request stands for 16. It costs as much, and batches, windows and a large table are that much smaller. */
        SCALED(16, 4, 1, 900),
        /** The limits are those of production, and each loop gets a tenth of a core. */
        STARVED(1, 32, 0.1, 36);

        final int scale;
        final int shards;
        final double share;
        /** The processor time of a command. The seed varies it by a quarter. */
        final int commandMicros;

        Machines(int scale, int shards, double share, int commandMicros) {
            this.scale = scale;
            this.shards = shards;
            this.share = share;
            this.commandMicros = commandMicros;
        }
    }

    /** A member, its lock service and its gateway. */
    record Host(SimMember member, LockMember locks, SimGateway gateway) {
        LockStats stats() {
            List<LockStats> stats = new ArrayList<>();
            member.context().enter(() -> stats.add(locks.stats()));
            return stats.get(0);
        }
    }

    /** Forms a cluster with this round trip between its members. */
    LoadCluster(long seed, Machines machines, Duration roundTrip) {
        LockLimits real = LockLimits.DEFAULT;
        LockLimits limits = TestLimits.withWindow(
                new LockLimits(100_000, 200_000, 65_536, real.batch() / machines.scale, real.bulk() / machines.scale),
                real.window() / machines.scale);
        this.machines = machines;
        this.cluster = new TimedCluster(seed, machines.shards, TimedCluster.HOSTS.size(), limits);
        this.members = cluster.members;
        this.scheduler = cluster.scheduler;
        this.traffic = new LoadTraffic(
                scheduler,
                Duration.ofNanos(machines.commandMicros * scheduler.random().nextLong(750, 1_250)));
        members.drift(0.001);
        members.registerBytes(() -> ballastBytes + machines.scale * cluster.registerBytes());
        members.network().mesh().useHeartbeats();
        members.network().mesh().killOnlyProcesses();
        moveApart(roundTrip);
        TimedCluster.HOSTS.forEach(cluster::start);
        pass(Duration.ofSeconds(12));
        cluster.running().forEach(this::equip);
        cluster.bus.tap(traffic);
    }

    private void equip(TimedHost host) {
        SimContext context = host.member.context();
        SimHost consensus = cluster.group.node(host.member.id());
        context.share(machines.share);
        traffic.add(context, members.network().mesh());
        consensus.mesh().tap(traffic::sentByConsensus);
        SimContext loop = scheduler.context("gateway of " + host.name());
        loop.share(machines.share);
        loop.taskCost(Duration.ofNanos(traffic.nanosOfEntries(5)));
        SimGateway gateway = new SimGateway(
                loop,
                SimOperations.of(host.member, consensus, host.service, loop),
                args -> traffic.requested(context, args));
        hostsByAddress.put("192.0.2." + hostsByAddress.size(), new Host(host.member, host.service, gateway));
    }

    void moveApart(Duration roundTrip) {
        TimedCluster.HOSTS.forEach(host -> cluster.distance(host, roundTrip));
    }

    /** Starts a client that knows all members. */
    SimClient connect(SimContext loop) {
        Map<String, SimGateway> gateways = new LinkedHashMap<>();
        hostsByAddress.forEach((address, host) -> gateways.put(address, host.gateway()));
        return new SimClient(scheduler, loop, gateways);
    }

    Optional<Host> hostOf(SimClient client) {
        return client.member().map(hostsByAddress::get);
    }

    /** The living members. The first one leads, or was the last to. */
    List<Host> running() {
        return hostsByAddress.values().stream()
                .filter(host -> !host.member().context().isKilled())
                .sorted(Comparator.comparing(host -> !host.locks().equals(cluster.leader().service)))
                .toList();
    }

    /** Lets the table count as this much larger, as if it had idle leases in all shards. */
    void ballast(long bytes) {
        ballastBytes = bytes;
    }

    boolean isGathered() {
        return running().get(0).locks().serving() == machines.shards;
    }

    void pass(Duration span) {
        cluster.pass(span);
    }

    /** Cuts a member off from the others, but not from its clients. */
    void cutOff(Host host, Duration span) {
        for (Host other : running()) {
            if (!other.equals(host)) {
                members.network().cutOneWay(host.member().id(), other.member().id());
                members.network().cutOneWay(other.member().id(), host.member().id());
            }
        }
        scheduler.world().runAfter(span, members.network()::heal);
    }

    /** Stops a member's coordination context. Its gateway still answers pings. */
    void block(Host host, Duration span) {
        members.pause(host.member());
        scheduler.world().runAfter(span, () -> members.resume(host.member()));
    }

    void pause(Host host, Duration span) {
        block(host, span);
        host.gateway().loop().pause();
        scheduler.world().runAfter(span, host.gateway().loop()::resume);
    }

    void kill(Host host) {
        members.kill(host.member());
        host.gateway().kill();
    }

    /** Shuts a member down, as after SIGTERM. */
    void stop(Host host) {
        SimContext context = host.member().context();
        Supplier<Future<Void>> closeGateways = () -> {
            host.locks().coordinator().reclaimer().reclaimAll();
            return Future.future(closed -> host.gateway().close().onComplete(done -> context.run(closed::complete)));
        };
        SimulationShutdown steps = new SimulationShutdown(
                members,
                host.member(),
                host.locks(),
                new SimulationShutdown.Surroundings(Optional.empty(), closeGateways, () -> {}));
        context.run(() -> GracefulShutdown.run(steps).onSuccess(closed -> kill(host)));
    }
}
