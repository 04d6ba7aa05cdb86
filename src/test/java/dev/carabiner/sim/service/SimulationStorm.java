package dev.carabiner.sim.service;

import dev.carabiner.internal.lock.rules.Push;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LockName;
import dev.carabiner.sim.SimGroup;
import dev.carabiner.sim.SimNetwork.Weather;
import dev.carabiner.sim.SimRegister;
import dev.carabiner.sim.SimScheduler;
import dev.carabiner.sim.locks.Call;
import dev.carabiner.sim.service.SimulationProfile.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;

/** Causes the faults of one run, according to its profile. */
final class SimulationStorm {
    private static final Duration STORM = Duration.ofSeconds(Integer.getInteger("carabiner.storm", 40));

    /** Time for a few outages. The cost of a run grows with its simulated time, and with little else. */
    private static final Duration STORM_WITH_OUTAGES = Duration.ofSeconds(Integer.getInteger("carabiner.storm", 20));

    /**
     * Within this time of a grant from the queue, the push is on its way to the coordinator, or the
     * confirmation on its way back.
     */
    private static final Duration AT_GRANT = Duration.ofMillis(2);

    private final SimulationCluster cluster;
    private final SimulationProfile profile;
    private final List<SimulationClient> clients;
    private final SimScheduler scheduler;
    private final Random random;
    private final Optional<SimulationOutages> outages;

    // Owned by the simulation, which has one thread.
    private boolean storming;

    SimulationStorm(SimulationCluster cluster, SimulationProfile profile, List<SimulationClient> clients) {
        this.cluster = cluster;
        this.profile = profile;
        this.clients = clients;
        this.scheduler = cluster.scheduler();
        this.random = scheduler.random();
        this.outages = cluster.directories()
                .map(all -> new SimulationOutages(cluster, all, profile.members(), this::disconnect));
    }

    /** Causes faults again and again for a while; they remain in effect until {@link #end}. */
    void rage() {
        storming = true;
        if (profile.has(Fault.DEATH_AT_GRANT) || profile.has(Fault.CROSSED_GRANTS)) {
            cluster.history().onGrantFromQueue(this::grantedFromQueue);
        }
        weather();
        long end = scheduler.nowNanos() + (profile.has(Fault.POWER) ? STORM_WITH_OUTAGES : STORM).toNanos();
        List<Fault> faults = List.copyOf(profile.faults());
        while (scheduler.nowNanos() < end) {
            scheduler.runFor(scheduler.between(Duration.ofMillis(5), Duration.ofMillis(1_500)));
            if (!faults.isEmpty()) {
                strike(faults.get(random.nextInt(faults.size())));
            }
        }
        storming = false;
    }

    private void weather() {
        if (profile.has(Fault.BUS)) {
            double loss = random.nextDouble() * 0.3;
            Duration most = Duration.ofMillis(1 + random.nextInt(400));
            cluster.members()
                    .network()
                    .weather(new Weather(loss, random.nextDouble() * 0.15, Duration.ofNanos(200_000), most));
            cluster.members().network().lateness(random.nextDouble() * 0.05, Duration.ofSeconds(10));
        }
        if (profile.connections()) {
            double closing = profile.has(Fault.CLOSING) ? random.nextDouble() * 0.03 : 0;
            int queue = profile.has(Fault.BUS) && random.nextInt(4) == 0 ? 10 : 1_000;
            cluster.members().network().mesh().faults(closing, queue);
        }
        if (profile.has(Fault.REGISTER)) {
            cluster.registers().forEach(register -> register.faults(profile.registerFaults(random)));
            cluster.members().register().faults(profile.registerFaults(random));
        }
    }

    private void strike(Fault fault) {
        switch (fault) {
            case BUS, REGISTER, CLOSING -> {
                if (random.nextInt(10) == 0) {
                    weather();
                }
                if (fault == Fault.CLOSING) {
                    two((one, other) -> cluster.members().network().mesh().replace(one.id(), other.id()));
                }
            }
            case ONE_WAY ->
                two((from, to) -> {
                    cluster.members().network().cutOneWay(from.id(), to.id());
                    later(
                            Duration.ofSeconds(8),
                            () -> cluster.members().engine().heal());
                });
            case OUTAGE -> outage();
            case CRASH -> cluster.anyRunning().ifPresent(this::crash);
            case PAUSE -> cluster.anyRunning().ifPresent(this::pause);
            case SLEEP -> group().leader().flatMap(this::running).ifPresent(this::sleep);
            case FAILED_APPLY -> cluster.anyRunning().ifPresent(node -> group().failNextApply(node.id()));
            case FLOOR -> cluster.anyRunning().ifPresent(node -> group().raise(node.id(), cluster.anyFloor()));
            case LOST_MAJORITY -> group().leader().ifPresent(this::loseMajority);
            case PARTITION -> partition();
            case MISJUDGE ->
                two((observer, subject) -> {
                    cluster.members().engine().misjudge(observer.id(), subject.id(), random.nextBoolean());
                    // Sometimes heal so soon that the ring changes again before the new owners
                    // have settled.
                    later(
                            Duration.ofMillis(random.nextInt(3) == 0 ? 400 : 6_000),
                            () -> cluster.members().engine().heal());
                });
            case WALL_CLOCK ->
                cluster.anyRunning()
                        .ifPresent(node -> node.context()
                                .shiftWallClock(scheduler.between(Duration.ofHours(-1), Duration.ofHours(1))));
            case FICKLE_CLIENTS, SLOW_SOCKETS, IDS_AGAIN, SOCKETS_CHANGE, DEATH_AT_GRANT, CLOCK_BACK -> {}
            case CROSSED_GRANTS, CROWD, RECONNECTS, SHORT_MEMORY, ONE_VOTER, LOST_COMMITS -> {}
            case CLIENTS -> {
                strike(clients.get(random.nextInt(clients.size())));
                if (random.nextInt(4) == 0) {
                    cluster.applications().strikeClient();
                }
            }
            case BREAK -> {
                for (int breaks = 1 + random.nextInt(3); breaks > 0; breaks--) {
                    cluster.anyRunning().ifPresent(this::breakLeases);
                }
            }
            case DRAIN -> {
                if (profile.shutdownsOnly() && random.nextInt(4) == 0) {
                    drainAll();
                } else {
                    cluster.anyRunning().filter(SimulationNode::hasJoined).ifPresent(this::drain);
                }
            }
            case POWER -> outages.orElseThrow().cutPower();
            case SICK_DISK -> outages.orElseThrow().sickenDisks();
            case LOST_DIRECTORY -> outages.orElseThrow().loseDirectory();
            case SHUTDOWN -> outages.orElseThrow().shutDown();
            case RESTART -> restart(true);
            case LOSS -> restart(false);
            case HALF_OPEN ->
                two((one, other) -> cluster.members().network().mesh().resetHalf(one.id(), other.id()));
        }
    }

    private void later(Duration most, Runnable task) {
        scheduler.world().runAfter(scheduler.between(Duration.ofMillis(20), most), () -> {
            if (storming) {
                task.run();
            }
        });
    }

    private interface Pair {
        void of(SimulationNode one, SimulationNode other);
    }

    private void two(Pair pair) {
        List<SimulationNode> running = cluster.running();
        if (running.size() > 1) {
            int one = random.nextInt(running.size());
            int other = (one + 1 + random.nextInt(running.size() - 1)) % running.size();
            pair.of(running.get(one), running.get(other));
        }
    }

    private void outage() {
        List<SimRegister> all = new ArrayList<>(cluster.registers());
        all.add(cluster.members().register());
        SimRegister register = all.get(random.nextInt(all.size()));
        register.down(true);
        later(Duration.ofSeconds(5), () -> register.down(false));
    }

    private void crash(SimulationNode node) {
        if (profile.consensus() && group().awaitsOperator()) {
            return; // After a restart, the survivor would count as one that may lack commits.
        }
        killAndRestart(node);
    }

    private SimGroup group() {
        return cluster.members().group();
    }

    private Optional<SimulationNode> running(String id) {
        return cluster.running().stream().filter(node -> node.id().equals(id)).findFirst();
    }

    private void loseMajority(String leader) {
        if (!outages.orElseThrow().isSound()) {
            return;
        }
        boolean lags = profile.has(Fault.LOST_COMMITS);
        group().losesMajority(lags);
        List<String> followers =
                group().voters().stream().filter(id -> !id.equals(leader)).toList();
        String survivor = lags ? followers.get(random.nextInt(followers.size())) : leader;
        if (lags) {
            // Shorter than it takes to replace a voter.
            group().voters().stream()
                    .filter(id -> !id.equals(survivor))
                    .forEach(id -> cluster.members().network().cutOneWay(id, survivor));
            scheduler.runFor(scheduler.between(Duration.ZERO, Duration.ofSeconds(2)));
        }
        boolean moves = random.nextBoolean();
        cluster.history().reached(moves ? "a majority back at new addresses" : "a majority back at its addresses");
        for (String id : group().voters()) {
            if (!id.equals(survivor)) {
                if (moves) {
                    group().moves(id);
                }
                running(id).ifPresent(node -> {
                    killAndRestart(node);
                    cluster.directories().orElseThrow().delete(name(node));
                });
            }
        }
        cluster.members().engine().heal();
    }

    private void killAndRestart(SimulationNode node) {
        kill(node);
        Duration most = Duration.ofSeconds(random.nextInt(3) == 0 ? 10 : 1);
        scheduler.world().runAfter(scheduler.between(Duration.ZERO, most), () -> startIfMissing(name(node)));
    }

    private static String name(SimulationNode node) {
        return node.member().name();
    }

    private void startIfMissing(String name) {
        // On the mesh, a member that is still shutting down has the port. Its end starts the next one.
        List<SimulationNode> others = profile.consensus() ? cluster.started() : cluster.running();
        if (others.stream()
                .noneMatch(other -> name(other).equals(name) && !other.context().isKilled())) {
            cluster.start(name);
        }
    }

    private void kill(SimulationNode node) {
        cluster.kill(node);
        disconnect(node);
    }

    private void disconnect(SimulationNode node) {
        cluster.applications().disconnected(node);
        clients.forEach(client -> client.context()
                .runAfter(scheduler.between(Duration.ZERO, Duration.ofSeconds(1)), () -> client.disconnected(node)));
    }

    private void pause(SimulationNode node) {
        if (node.context().isPaused()) {
            return;
        }
        cluster.members().pause(node.member());
        Duration most = Duration.ofSeconds(random.nextInt(4) == 0 ? 60 : 7);
        Duration length = random.nextInt(3) == 0
                ? scheduler.between(Duration.ZERO, Duration.ofMillis(400))
                : scheduler.between(Duration.ZERO, most);
        scheduler.world().runAfter(length, () -> resume(node));
    }

    private void sleep(SimulationNode leader) {
        if (!leader.context().isPaused()) {
            cluster.history().reached("a leader asleep beyond every time-out");
            cluster.members().pause(leader.member());
            Duration length = scheduler.between(Duration.ofSeconds(11), Duration.ofSeconds(20));
            scheduler.world().runAfter(length, () -> resume(leader));
        }
    }

    private void resume(SimulationNode node) {
        if (node.context().isPaused() && !node.context().isKilled()) {
            cluster.members().resume(node.member());
            node.resumed();
        }
    }

    private void partition() {
        Set<String> side = new HashSet<>();
        int most = (cluster.running().size() + 1) / 2;
        for (int i = 0; i < most; i++) {
            cluster.anyRunning().ifPresent(node -> side.add(node.id()));
        }
        cluster.members().engine().cutOff(side);
        later(Duration.ofSeconds(12), () -> cluster.members().engine().heal());
    }

    private void strike(SimulationClient client) {
        int kind = random.nextInt(3);
        if (kind == 0) {
            client.crash();
        } else if (kind == 1) {
            client.loseSocket();
        } else if (!client.context().isPaused()) {
            client.note("stands still");
            client.context().pause();
            scheduler.world().runAfter(scheduler.between(Duration.ZERO, Duration.ofSeconds(20)), () -> {
                client.note("goes on");
                client.context().resume();
            });
        }
    }

    private void breakLeases(SimulationNode node) {
        List<LockName> locks = random.nextInt(4) == 0 ? SimulationSets.LOCKS : SimulationClient.LOCKS;
        LockName lock = locks.get(random.nextInt(locks.size()));
        Optional<LeaseId> one = random.nextInt(3) == 0 ? cluster.anyLease(lock) : Optional.empty();
        cluster.history().reached("a break");
        LeaseKey key = new LeaseKey(lock, one.orElse(new LeaseId("all")));
        Call call = cluster.history().call("operator", Call.Kind.BREAK, key, node.id());
        scheduler.note(call.toString());
        node.context()
                .run(() -> node.breakLeases(call, one).onSuccess(outcome -> scheduler.note(call + ": " + outcome)));
    }

    private void grantedFromQueue(String owner, Push.GrantedFromQueue grant) {
        if (storming && profile.has(Fault.CROSSED_GRANTS) && random.nextInt(4) == 0) {
            cross(owner, grant);
        } else if (storming && profile.has(Fault.DEATH_AT_GRANT) && random.nextInt(12) == 0) {
            soon(owner, AT_GRANT, node -> {
                cluster.history().reached("an owner's death between a grant and its confirmation");
                crash(node);
            });
        }
    }

    /** Often crashes the owner of a lease just after a renewal that may have moved its checkpoint. */
    void renewedLate(LeaseKey key) {
        if (!profile.hasNone(Fault.CRASH, Fault.DEATH_AT_GRANT, Fault.POWER) && random.nextBoolean()) {
            cluster.ownerOf(key).ifPresent(owner -> soon(owner, Duration.ofSeconds(2), this::crash));
        }
    }

    private void soon(String member, Duration most, Consumer<SimulationNode> fault) {
        scheduler
                .world()
                .runAfter(
                        scheduler.between(Duration.ZERO, most),
                        () -> cluster.running().stream()
                                .filter(node -> storming && node.id().equals(member))
                                .findFirst()
                                .ifPresent(fault));
    }

    private void cross(String owner, Push.GrantedFromQueue grant) {
        clients.stream()
                .filter(client -> client.isAskingFor(grant.key()))
                .findFirst()
                .ifPresent(client -> {
                    cluster.history().reached("a client that turns away as its wait is granted");
                    client.turnAway();
                });
        // Later, the client may have heard of the grant through another member.
        Duration most = random.nextBoolean() ? AT_GRANT : Duration.ofSeconds(1);
        switch (random.nextInt(6)) {
            case 0 -> soon(owner, most, this::crash);
            case 1 -> soon(owner, most, this::drain);
            case 2 -> {
                if (profile.has(Fault.PAUSE)) {
                    soon(grant.coordinator(), most, this::pause);
                }
            }
            default -> {}
        }
    }

    private void drain(SimulationNode node) {
        if (profile.has(Fault.POWER)) {
            outages.orElseThrow().shutDown(node);
            return;
        }
        cluster.drain(node, () -> {
            disconnect(node);
            startIfMissing(name(node));
        });
    }

    /** Shuts all members down at once, and starts them again when the last one has ended. */
    private void drainAll() {
        List<SimulationNode> all = cluster.running();
        if (all.size() < profile.members() || !all.stream().allMatch(SimulationNode::hasJoined)) {
            return;
        }
        cluster.history().reached("a shutdown of all members at once");
        List<SimulationNode> left = new ArrayList<>(all);
        all.forEach(node -> cluster.drain(node, () -> {
            disconnect(node);
            left.remove(node);
            if (left.isEmpty()) {
                all.forEach(ended -> startIfMissing(name(ended)));
            }
        }));
    }

    private void restart(boolean kept) {
        if (random.nextInt(4) != 0) {
            return;
        }
        List<SimulationNode> all = new ArrayList<>(cluster.running());
        if (!kept && !profile.has(Fault.CLOCK_BACK) && all.size() > 1 && random.nextBoolean()) {
            cluster.loseTableBeside(all.remove(all.size() - 1));
        } else {
            cluster.stopAll(kept);
        }
        if (!kept && profile.has(Fault.CLOCK_BACK)) {
            scheduler.shiftWallClocks(Duration.ofHours(-1));
        }
        all.forEach(this::disconnect);
        Duration pause = scheduler.between(Duration.ZERO, Duration.ofSeconds(3));
        all.forEach(node -> scheduler.world().runAfter(pause, () -> startIfMissing(name(node))));
    }

    /** Ends every fault, and starts all missing members again. */
    void end() {
        scheduler.note("calm");
        cluster.registers().forEach(register -> register.faults(SimRegister.Faults.NONE));
        cluster.registers().forEach(register -> register.down(false));
        cluster.members().register().faults(SimRegister.Faults.NONE);
        cluster.members().register().down(false);
        cluster.members().network().weather(Weather.FAIR);
        cluster.members().network().lateness(0, Duration.ZERO);
        cluster.members().network().mesh().faults(0, 1_000);
        cluster.started().forEach(this::resume); // Also those that are leaving.
        clients.stream()
                .map(SimulationClient::context)
                .filter(context -> context.isPaused())
                .forEach(context -> context.resume());
        cluster.members().engine().heal();
        outages.ifPresent(SimulationOutages::end);
        if (profile.consensus()) {
            group().refreshLookups();
        }
        for (int i = 0; i < profile.members(); i++) {
            startIfMissing("n" + i);
        }
    }
}
