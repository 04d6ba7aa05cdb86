package dev.carabiner.sim.service;

import dev.carabiner.MemberState;
import dev.carabiner.internal.lock.LockObserver;
import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.LockSettings;
import dev.carabiner.internal.lock.Shards;
import dev.carabiner.internal.lock.messages.ShardStateCodec;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.lock.rules.TestLimits;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.member.GracefulShutdown;
import dev.carabiner.internal.protocol.Reach;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LockName;
import dev.carabiner.sim.SimBus;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimDirectories;
import dev.carabiner.sim.SimGroup;
import dev.carabiner.sim.SimMembers;
import dev.carabiner.sim.SimMembers.SimMember;
import dev.carabiner.sim.SimRegister;
import dev.carabiner.sim.SimScheduler;
import dev.carabiner.sim.locks.LockHistory;
import dev.carabiner.sim.service.SimulationProfile.Fault;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A whole cluster that serves locks, on simulated clocks, timers, bus and registers. */
final class SimulationCluster {
    static final int SHARDS = 4;
    private static final Shards TABLE = new Shards(SHARDS);

    private final SimMembers members;
    private final SimBus bus;
    private final LockHistory history;
    private final SimulationProfile profile;
    private final LockLimits limits;
    private final SimulationApplications applications;
    private final List<SimRegister> registers = new ArrayList<>();
    private final Optional<SimDirectories> directories;

    // Owned by the simulation, which has one thread.
    private final List<SimulationNode> running = new ArrayList<>();
    private final List<SimulationNode> started = new ArrayList<>();

    /** @param seed of all that happens */
    SimulationCluster(long seed, SimulationProfile profile) {
        this.members = new SimMembers(seed);
        this.bus = profile.connections()
                ? SimBus.onConnections(members.network())
                : SimBus.ofSingleMessages(members.network());
        this.profile = profile;
        // With this limit, a few waits already make a handover or a reclaim take several messages,
        // some of which are lost.
        LockLimits bounds =
                profile.has(Fault.SHORT_MEMORY) ? LockLimits.DEFAULT.withTombstoneBytes(1_000) : LockLimits.DEFAULT;
        if (seed % 5 == 1) {
            bounds = TestLimits.withWindow(bounds, 1); // So that a few callers meet the backlog.
        }
        this.limits = seed % 2 == 0 ? bounds : TestLimits.withBulk(bounds, 1);
        this.history = new LockHistory(members.scheduler(), SimulationCluster::shardOf, profile.drift());
        this.applications = new SimulationApplications(this, profile);
        members.drift(profile.drift() / 2);
        bus.tap(history);
        if (seed % 5 < 2 && !profile.hasNone(Fault.CRASH, Fault.PAUSE, Fault.PARTITION)) {
            members.registerBytes(this::swellingBytes);
        }
        for (int shard = 0; shard < SHARDS; shard++) {
            registers.add(new SimRegister(members.scheduler(), members.network(), Shards.key(shard)));
        }
        if (profile.consensus()) {
            history.reached("registers that members keep");
            SimGroup group = members.keepRegisters(profile.members(), profile.plan(), history);
            if (profile.has(Fault.FLOOR)) {
                group.raiseAtFirst(anyFloor());
            }
            registers.forEach(register -> register.keptBy(group));
        }
        this.directories = profile.consensus() ? Optional.of(new SimDirectories(members, history)) : Optional.empty();
        if (profile.has(Fault.POWER)) {
            directories.orElseThrow().keepCounting();
        }
    }

    LockLimits limits() {
        return limits;
    }

    /** Reports a large table during the faults, so that the shards are spread and gathered. */
    private long swellingBytes() {
        long seconds = scheduler().elapsed().toSeconds();
        return seconds >= 2 && seconds < 36 ? Long.MAX_VALUE : 0;
    }

    /** Draws the token floor of another group, whose clock was up to an hour ahead. */
    long anyFloor() {
        Duration ahead = scheduler().between(Duration.ZERO, Duration.ofHours(1));
        return FencingToken.baseAt(scheduler().world().wallMillis() + ahead.toMillis())
                .value();
    }

    static int shardOf(LeaseKey key) {
        return TABLE.of(key.lock());
    }

    SimScheduler scheduler() {
        return members.scheduler();
    }

    SimMembers members() {
        return members;
    }

    LockHistory history() {
        return history;
    }

    SimulationApplications applications() {
        return applications;
    }

    /** The data directories of the hosts, if the members keep the registers. */
    Optional<SimDirectories> directories() {
        return directories;
    }

    /** The registers of all shards. */
    List<SimRegister> registers() {
        return registers;
    }

    /** A lease of this lock in the register, if there is one. */
    Optional<LeaseId> anyLease(LockName lock) {
        Buffer value = registers.get(TABLE.of(lock)).value();
        if (value == null) {
            return Optional.empty();
        }
        return ShardStateCodec.decode(value).leases().getOrDefault(lock, List.of()).stream()
                .map(lease -> lease.key().leaseId())
                .findFirst();
    }

    /** The member that the register of this lease names as its owner. */
    Optional<String> ownerOf(LeaseKey key) {
        return Optional.ofNullable(registers.get(shardOf(key)).value())
                .flatMap(value -> ShardStateCodec.decode(value).owner());
    }

    /** The members that have not been killed; some may be paused. */
    List<SimulationNode> running() {
        return List.copyOf(running);
    }

    /** All lives that were ever started. */
    List<SimulationNode> started() {
        return List.copyOf(started);
    }

    Optional<SimulationNode> anyRunning() {
        return running.isEmpty()
                ? Optional.empty()
                : Optional.of(running.get(scheduler().random().nextInt(running.size())));
    }

    /** Starts a new life under this name. With a data directory, it runs only when it has opened that. */
    void start(String name) {
        directories.ifPresentOrElse(all -> all.start(name, this::serve), () -> serve(members.start(name)));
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
        LockSettings settings = new LockSettings(
                SHARDS,
                profile.plan().seats() > 1,
                // Where only an operator starts a grace, its length must come from the default ttl.
                profile.has(Fault.LOST_MAJORITY) ? Duration.ofSeconds(2) : profile.coldStartGrace(),
                profile.coldStartGrace(),
                limits,
                limits.waitersPerLock(),
                Long.MAX_VALUE,
                0);
        LockMember locks = new LockMember(ports, member.membership(), settings);
        bus.listen(member.id(), locks::onMessage);
        ports.bus().onClosed(peer -> history.reached("a closed connection"));
        watchForTheGone(member);
        context.enter(locks::start);
        SimulationNode node = new SimulationNode(member, locks, history, profile);
        running.add(node);
        started.add(node);
        member.joined().onSuccess(joined -> context.run(() -> applications.joined(node)));
    }

    private void watchForTheGone(SimMember member) {
        Map<String, MemberState> seen = new HashMap<>();
        member.membership().onChange(view -> {
            view.members().forEach(other -> seen.remove(other.id()));
            seen.forEach((id, lastState) -> {
                history.gone(id);
                if (lastState != MemberState.LEAVING) {
                    history.expelled(id);
                }
            });
            seen.clear();
            view.members().forEach(other -> seen.put(other.id(), other.state()));
        });
    }

    void kill(SimulationNode node) {
        running.remove(node);
        history.gone(node.id());
        members.kill(node.member());
    }

    /** Makes a member leave as on SIGTERM. */
    void drain(SimulationNode node, Runnable ended) {
        scheduler().note("drain " + node.id());
        running.remove(node);
        SimulationShutdown steps = new SimulationShutdown(
                members,
                node.member(),
                node.locks(),
                new SimulationShutdown.Surroundings(
                        applications().in(node),
                        () -> {
                            node.retire();
                            return Future.succeededFuture();
                        },
                        () -> history.gone(node.id())));
        node.context()
                .run(() -> GracefulShutdown.run(steps).onSuccess(closed -> {
                    members.kill(node.member());
                    ended.run();
                }));
    }

    /** Ends all members at once; their registers are lost too unless they are {@code kept}. */
    void stopAll(boolean kept) {
        // Include members that are just leaving.
        started().stream().filter(node -> !node.context().isKilled()).forEach(this::kill);
        if (!kept) {
            loseRegisters();
        }
    }

    private void loseRegisters() {
        history.lost();
        members.register().lose();
        registers.forEach(SimRegister::lose);
    }

    /** Loses the lock table, and ends all members but one, as when all voters die beside a member that does not vote. */
    void loseTableBeside(SimulationNode survivor) {
        started().stream()
                .filter(node -> node != survivor && !node.context().isKilled())
                .forEach(this::kill);
        history.reached("a member that outlives the lock table");
        history.lost();
        registers.forEach(SimRegister::lose);
    }
}
