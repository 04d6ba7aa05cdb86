package dev.carabiner.sim.service;

import dev.carabiner.Lease;
import dev.carabiner.internal.base.trace.RequestId;
import dev.carabiner.internal.holder.HolderLocks;
import dev.carabiner.internal.holder.lease.HolderLease;
import dev.carabiner.internal.lock.LockObserver;
import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.LockSettings;
import dev.carabiner.internal.lock.Shards;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.operations.CoordinatorLink;
import dev.carabiner.internal.operations.LockOperations;
import dev.carabiner.internal.ports.Distances;
import dev.carabiner.internal.protocol.BreakArgs;
import dev.carabiner.internal.protocol.LockBounds;
import dev.carabiner.internal.protocol.Reach;
import dev.carabiner.internal.values.LockName;
import dev.carabiner.sim.SimBus;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimMembers;
import dev.carabiner.sim.SimRegister;
import dev.carabiner.sim.SimScheduler;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Members with the production holder, for the simulation of partitions and entities. */
final class SpreadCluster {
    static final Duration TTL = Duration.ofSeconds(10);

    private static final int SHARDS = 2;
    private static final LockSettings SETTINGS = new LockSettings(
            SHARDS, true, Duration.ofSeconds(1), Duration.ZERO, LockLimits.DEFAULT, 100_000, Long.MAX_VALUE, 0);
    private static final LockBounds BOUNDS = new LockBounds(TTL, TTL, TTL, TTL);

    final SimMembers members;
    final SimScheduler scheduler;
    private final SimBus bus;
    private final List<SimRegister> registers = new ArrayList<>();

    // Owned by the simulation, which has one thread.
    final List<Host> running = new ArrayList<>();

    /** How often the holders have asked for each operation. */
    final Map<String, Long> requests = new TreeMap<>();

    private int started;

    /** How long a request occupies the members, which serve one at a time. A read of a list takes ten times as long. */
    Duration requestCost = Duration.ZERO;

    private Duration busyUntil = Duration.ZERO;

    /** A member or a client of it, and the context of its application. */
    record Host(SimMembers.SimMember member, LockMember service, HolderLocks locks, SimulationHolder.Loop loop) {
        SimContext context() {
            return member.context();
        }

        /** Whether work under this lease may overlap with that of a successor. A release is no excuse. */
        boolean hasLost(Lease lease) {
            HolderLease linked = (HolderLease) lease;
            return linked.lostHere().isComplete()
                    || (!lease.isHeld() && !linked.ended().isComplete());
        }

        @Override
        public String toString() {
            return member.id();
        }
    }

    SpreadCluster(long seed) {
        this.members = new SimMembers(seed);
        this.scheduler = members.scheduler();
        this.bus = SimBus.onConnections(members.network());
        members.drift(0.004);
        for (int shard = 0; shard < SHARDS; shard++) {
            registers.add(new SimRegister(scheduler, members.network(), Shards.key(shard)));
        }
    }

    Host start() {
        SimMembers.SimMember member = members.start("n" + started++);
        SimContext context = member.context();
        LockPorts ports = new LockPorts(
                member.id(),
                context,
                context,
                bus.port(member.id()),
                shard -> registers.get(shard).port(member.id(), context),
                () -> Distances.NONE,
                () -> Reach.NONE,
                LockObserver.NONE);
        LockMember service = new LockMember(ports, member.membership(), SETTINGS);
        bus.listen(member.id(), service::onMessage);
        context.enter(service::start);
        Host host = hostOf(member, service, new SimulationHolder(scheduler, context));
        running.add(host);
        return host;
    }

    /** Starts a client of a member. */
    Host connect(Host to) {
        return hostOf(to.member(), to.service(), new SimulationHolder(scheduler, to.context(), "c" + started++));
    }

    private Host hostOf(SimMembers.SimMember member, LockMember service, SimulationHolder holder) {
        CoordinatorLink link =
                new CoordinatorLink(Principal.ANYBODY, BOUNDS, member::id, Optional.of(new Counting(member.context())));
        member.joined().onSuccess(joined -> link.joined(service, member.membership()));
        return new Host(member, service, new HolderLocks(holder, link, member.name()), holder.loopOutsideVerticles());
    }

    private final class Counting implements CoordinatorLink.Observer {
        private final SimContext context;

        Counting(SimContext context) {
            this.context = context;
        }

        @Override
        public <T> Future<T> observe(RequestId request, String op, Supplier<Future<T>> work) {
            requests.merge(op, 1L, Long::sum);
            if (requestCost.isZero() || op.startsWith("lock.renew")) {
                return work.get();
            }
            int weight = List.of("lock.names", "lock.get", "watch.start").contains(op) ? 10 : 1;
            busyUntil = Collections.max(List.of(busyUntil, scheduler.elapsed())).plus(requestCost.multipliedBy(weight));
            return Future.future(turn -> context.runAfter(busyUntil.minus(scheduler.elapsed()), turn::complete))
                    .compose(now -> work.get());
        }
    }

    long requestsOf(String op) {
        return requests.getOrDefault(op, 0L);
    }

    boolean isRunning(Host host) {
        return running.stream().anyMatch(one -> one.member().equals(host.member()));
    }

    Host any() {
        return running.get(scheduler.random().nextInt(running.size()));
    }

    void kill(Host host) {
        running.remove(host);
        members.kill(host.member());
    }

    /** Takes the steps of a shutdown in their order, with a pause for the handover of the shards. */
    void drain(Host host) {
        scheduler.note("drain " + host);
        running.remove(host);
        host.context()
                .run(() -> host.locks()
                        .beginToClose()
                        .eventually(() -> host.member().membership().leave())
                        .eventually(() -> after(host, Duration.ofSeconds(1)))
                        .eventually(host.locks()::close)
                        .onComplete(closed -> members.kill(host.member())));
    }

    /** Breaks all leases of a lock, as an operator does. */
    void breakLock(String lock) {
        scheduler.note("break " + lock);
        Host host = any();
        host.context().run(() -> {
            var _ = new LockOperations(host.service(), host.member().membership())
                    .breakLeases(new BreakArgs(new LockName(lock), Optional.empty(), List.of(), "simulated"));
        });
    }

    void registersDown(boolean down) {
        members.register().down(down);
        registers.forEach(register -> register.down(down));
    }

    /** Returns work of any length up to this one, which often ends at once. */
    Future<Void> work(Host host, Duration most) {
        return scheduler.chance(0.3) ? Future.succeededFuture() : after(host, scheduler.between(Duration.ZERO, most));
    }

    static Future<Void> after(Host host, Duration delay) {
        Promise<Void> done = Promise.promise();
        host.context().runAfter(delay, done::complete);
        return done.future();
    }

    /** Fails the run from outside the code under test, which catches what handlers throw. */
    void check(boolean holds, String invariant, Object... details) {
        if (!holds) {
            String violation = invariant + " " + List.of(details) + " at " + scheduler.elapsed();
            scheduler.world().run(() -> {
                throw new AssertionError(violation);
            });
        }
    }
}
