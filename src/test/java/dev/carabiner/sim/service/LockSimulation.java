package dev.carabiner.sim.service;

import dev.carabiner.internal.lock.messages.ShardStateCodec;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LockName;
import dev.carabiner.sim.SimRegister;
import dev.carabiner.sim.SimScheduler;
import dev.carabiner.sim.locks.AnswerCheck;
import dev.carabiner.sim.locks.BreakCheck;
import dev.carabiner.sim.locks.Call;
import dev.carabiner.sim.locks.CancelCheck;
import dev.carabiner.sim.locks.CheckpointCheck;
import dev.carabiner.sim.locks.CommittedRenewalCheck;
import dev.carabiner.sim.locks.CountCheck;
import dev.carabiner.sim.locks.DowngradeCheck;
import dev.carabiner.sim.locks.EarlyEndCheck;
import dev.carabiner.sim.locks.EndedCheck;
import dev.carabiner.sim.locks.ExclusionCheck;
import dev.carabiner.sim.locks.ExpiryCheck;
import dev.carabiner.sim.locks.GhostCheck;
import dev.carabiner.sim.locks.GraceCheck;
import dev.carabiner.sim.locks.GrantedAsAskedCheck;
import dev.carabiner.sim.locks.HeldAtLeastCheck;
import dev.carabiner.sim.locks.IdleLockCheck;
import dev.carabiner.sim.locks.LateEndCheck;
import dev.carabiner.sim.locks.LockCheck;
import dev.carabiner.sim.locks.LockHistory;
import dev.carabiner.sim.locks.MinimumHoldCheck;
import dev.carabiner.sim.locks.NoSecondGraceCheck;
import dev.carabiner.sim.locks.OrderCheck;
import dev.carabiner.sim.locks.Outcome;
import dev.carabiner.sim.locks.OverdueCheck;
import dev.carabiner.sim.locks.PlaceCheck;
import dev.carabiner.sim.locks.RenewalCheck;
import dev.carabiner.sim.locks.SetCheck;
import dev.carabiner.sim.locks.ShortWaitCheck;
import dev.carabiner.sim.locks.SingleGrantCheck;
import dev.carabiner.sim.locks.Situations;
import dev.carabiner.sim.locks.Situations.Situation;
import dev.carabiner.sim.locks.SoundWorkCheck;
import dev.carabiner.sim.locks.Stand;
import dev.carabiner.sim.locks.TokenCheck;
import dev.carabiner.sim.locks.TruthCheck;
import dev.carabiner.sim.locks.UnconfirmedCheck;
import dev.carabiner.sim.locks.WithdrawalCheck;
import dev.carabiner.sim.locks.WorkCheck;
import dev.carabiner.sim.service.SimulationProfile.Fault;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Simulates one run: a cluster with clients and applications, a time with faults, a time without,
 * and then the checks of the whole history.
 */
final class LockSimulation {
    /** Within this time after the last fault, every member answers for every lock. */
    private static final Duration HEALING = Duration.ofSeconds(15);
    /**
     * Within this time every wait ends, every lease expires, and every coordinator has undone what
     * it gave up.
     */
    private static final Duration QUIET = Duration.ofSeconds(90);

    /** After the longest grace period, and before the end of the shortest storm. */
    private static final Duration BULK_RENEWAL_DELAY = Duration.ofSeconds(15);

    private static final int LONG_HOLDERS = 4;

    private static final List<LockCheck> ALWAYS = List.of(
            new TokenCheck(),
            new SingleGrantCheck(),
            new TruthCheck(),
            new RenewalCheck(),
            new CommittedRenewalCheck(),
            new GrantedAsAskedCheck(),
            new BreakCheck(),
            new ExpiryCheck(),
            new OverdueCheck(),
            new SoundWorkCheck(),
            new CancelCheck(),
            new CountCheck(),
            new OrderCheck(),
            new PlaceCheck(),
            new SetCheck(),
            new ShortWaitCheck(),
            new HeldAtLeastCheck(),
            new DowngradeCheck());

    private final SimulationProfile profile;
    private final SimulationCluster cluster;
    private final SimScheduler scheduler;
    private final List<SimulationClient> clients = new ArrayList<>();
    private final List<SimulationLongHolder> longHolders = new ArrayList<>();

    // Owned by the simulation, which has one thread.
    private long calmNanos;

    LockSimulation(long seed) {
        this(seed, SimulationProfile.of(seed));
    }

    LockSimulation(long seed, SimulationProfile profile) {
        this.profile = profile;
        this.cluster = new SimulationCluster(seed, profile);
        this.scheduler = cluster.scheduler();
    }

    SimScheduler scheduler() {
        return scheduler;
    }

    /** Thrown if a run violates an invariant. */
    static final class Violation extends AssertionError {
        private static final long serialVersionUID = 1L;

        private final ArrayList<String> invariants;

        Violation(List<String> invariants, String what, @Nullable Throwable cause) {
            super(String.join(", ", invariants) + ": " + what, cause);
            this.invariants = new ArrayList<>(invariants);
        }

        /** All violated invariants; the message describes the first. */
        List<String> invariants() {
            return invariants;
        }
    }

    /** @throws Violation if an invariant was violated */
    Summary run() {
        scheduler.note(profile.toString());
        for (int i = 0; i < profile.members(); i++) {
            cluster.start("n" + i);
        }
        scheduler.runUntil(
                "the cluster forms",
                Duration.ofSeconds(20),
                () -> allRun() && cluster.running().stream().allMatch(SimulationNode::hasJoined));
        for (int i = 0; i < profile.clients(); i++) {
            SimulationClient client = new SimulationClient(cluster, profile, "c" + i);
            clients.add(client);
            client.start();
        }
        SimulationStorm storm = new SimulationStorm(cluster, profile, clients);
        for (int i = 0; i < LONG_HOLDERS; i++) {
            SimulationLongHolder holder =
                    new SimulationLongHolder(new SimulationClient(cluster, profile, "long" + i), storm);
            longHolders.add(holder);
            holder.start();
        }
        if (scheduler.chance(0.6)) {
            cluster.applications().startClient();
        }
        Future<Void> rivalsServed = cluster.applications().startRivals();
        SimulationTwins twins = new SimulationTwins(cluster);

        scheduler
                .world()
                .runAfter(
                        BULK_RENEWAL_DELAY,
                        () -> cluster.anyRunning()
                                .filter(SimulationNode::hasJoined)
                                .ifPresent(node -> SimulationBulkRenewal.start(cluster.history(), node)));
        twins.start();
        storm.rage();
        twins.stop();
        calmNanos = scheduler.nowNanos();
        storm.end();
        cluster.applications().calmDown();
        serves();
        clients.forEach(SimulationClient::stop);
        longHolders.forEach(SimulationLongHolder::stop);
        await("the last set of each rival", scheduler.nowNanos() + QUIET.toNanos(), rivalsServed::isComplete);
        comesToRest(longHolders.stream().map(SimulationLongHolder::key).toList());
        longHolders.forEach(SimulationLongHolder::release);
        comesToRest(List.of());
        return judge();
    }

    private boolean allRun() {
        return cluster.running().size() >= profile.members();
    }

    /** The events of a run, to show that the run was worth something. */
    record Summary(long grants, long calls, long claims, Map<String, Integer> reached) {}

    /** Checks that each member answers for each lock soon after the last fault. */
    private void serves() {
        Duration grace = profile.has(Fault.LOSS) ? profile.coldStartGrace() : Duration.ZERO;
        long end = scheduler.nowNanos() + HEALING.plus(grace).toNanos();
        if (profile.consensus()) {
            await("the start of all members", end, this::allRun);
        }
        for (LockName lock : SimulationClient.LOCKS) {
            for (SimulationNode node : cluster.running()) {
                Probe probe = new Probe(node, new LeaseKey(lock, new LeaseId("probe")));
                probe.ask();
                await(
                        "an answer for " + lock + " from " + node,
                        end,
                        () -> probe.answered || !cluster.running().contains(node));
            }
        }
    }

    private void await(String what, long endNanos, BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            if (scheduler.nowNanos() > endNanos || !scheduler.step()) {
                throw new Violation(List.of("Liveness"), what + " is late", null);
            }
        }
    }

    /** Asks for the state of a lock again and again until there is an answer. */
    private final class Probe {
        final SimulationNode node;
        final LeaseKey key;
        boolean answered;

        Probe(SimulationNode node, LeaseKey key) {
            this.node = node;
            this.key = key;
        }

        void ask() {
            Call call = cluster.history().call("probe", Call.Kind.GET, key, node.id());
            node.context()
                    .run(() -> node.get(call).onSuccess(outcome -> {
                        if (outcome.code().equals(Outcome.OK)) {
                            answered = true;
                        } else {
                            ask();
                        }
                    }));
        }
    }

    /** Checks that without new requests no wait and no call is left, and no lease but the {@code kept}. */
    private void comesToRest(List<LeaseKey> kept) {
        long end = scheduler.nowNanos() + QUIET.toNanos();
        while (!isAtRest(kept)) {
            if (scheduler.nowNanos() > end) {
                throw new Violation(List.of("Liveness"), "no rest: " + unrest(), null);
            }
            scheduler.runFor(Duration.ofMillis(500));
        }
    }

    private boolean isAtRest(List<LeaseKey> kept) {
        return clients.stream().allMatch(SimulationClient::isIdle)
                && cluster.running().stream().allMatch(node -> node.underWay() == 0)
                && kept.containsAll(leases());
    }

    private List<LeaseKey> leases() {
        List<LeaseKey> keys = new ArrayList<>();
        for (SimRegister register : cluster.registers()) {
            Buffer value = register.value();
            if (value != null) {
                ShardStateCodec.decode(value)
                        .leases()
                        .values()
                        .forEach(held -> held.forEach(lease -> keys.add(lease.key())));
            }
        }
        return keys;
    }

    private String unrest() {
        return "leases " + leases() + ", busy clients "
                + clients.stream()
                        .filter(client -> !client.isIdle())
                        .map(SimulationClient::name)
                        .toList()
                + ", busy members "
                + cluster.running().stream()
                        .filter(node -> node.underWay() > 0)
                        .map(SimulationNode::unrest)
                        .toList();
    }

    private Summary judge() {
        LockHistory history = cluster.history();
        history.read(cluster.registers());
        Map<String, String> violations = new LinkedHashMap<>();
        for (SimulationNode node : cluster.started()) {
            node.overdue().ifPresent(late -> violations.putIfAbsent("AnswerBound", late));
        }
        List<LockCheck> checks = new ArrayList<>(ALWAYS);
        if (profile.promisesExclusion()) {
            checks.add(0, new ExclusionCheck());
        }
        if (!profile.has(Fault.LOSS)) {
            checks.add(new IdleLockCheck(
                    profile.clientsOnly() ? 0 : calmNanos,
                    profile.clientsOnly() ? Duration.ofSeconds(1) : Duration.ofSeconds(5),
                    cluster.running().stream().map(SimulationNode::id).collect(Collectors.toSet())));
        }
        if (!profile.has(Fault.SHORT_MEMORY)) {
            checks.add(new EndedCheck());
            checks.add(new WithdrawalCheck());
        }
        checks.add(new AnswerCheck(!profile.has(Fault.PAUSE)));
        boolean membersWork = profile.registersWork() && profile.hasNone(Fault.PAUSE, Fault.PARTITION);
        if (membersWork) {
            checks.add(new UnconfirmedCheck());
        }
        checks.add(new MinimumHoldCheck(membersWork ? 0 : calmNanos + HEALING.toNanos(), profile.coldStartGrace()));
        boolean promptly =
                membersWork && profile.hasNone(Fault.BUS, Fault.ONE_WAY, Fault.CRASH, Fault.RESTART, Fault.LOSS);
        checks.add(new GhostCheck(promptly, cluster.limits().window() == 1));
        checks.add(new WorkCheck(profile.coldStartGrace(), profile.promisesExclusion()));
        checks.add(new EarlyEndCheck(profile.shutdownsOnly()));
        checks.add(new LateEndCheck());
        checks.add(new CheckpointCheck(profile.coldStartGrace()));
        checks.add(new GraceCheck(profile.coldStartGrace()));
        if (profile.consensus() && !profile.has(Fault.LOST_MAJORITY)) {
            checks.add(new NoSecondGraceCheck());
        }
        for (LockCheck check : checks) {
            check.violation(history).ifPresent(what -> violations.put(check.invariant(), what));
        }
        cluster.directories().ifPresent(all -> violations.putAll(all.violations()));
        if (!violations.isEmpty()) {
            throw new Violation(
                    List.copyOf(violations.keySet()),
                    violations.values().iterator().next(),
                    null);
        }
        return summary(history);
    }

    private Summary summary(LockHistory history) {
        long grants = history.calls().stream()
                .filter(call -> call.kind == Call.Kind.ACQUIRE && call.heard(Outcome.OK))
                .count();
        long claims = history.stands().stream()
                .mapToLong(stands -> stands.stream()
                        .filter(stand -> stand.state().isPresent())
                        .map(Stand::epoch)
                        .distinct()
                        .count())
                .sum();
        Map<String, Integer> reached = new HashMap<>(history.reached());
        reached.putAll(Situations.of(history));
        for (int move = 0; move < cluster.members().placementChanges(); move++) {
            Situation situation = move % 2 == 0 ? Situation.SHARDS_SPREAD : Situation.SHARDS_GATHERED;
            reached.merge(situation.name(), 1, Integer::sum);
        }
        reached.put("several breaks in one batch", history.batchesOfBreaks());
        reached.put("a leader's write", (int)
                (profile.consensus() ? cluster.members().register().leaderWrites() : 0));
        reached.put("a lease not confirmed in the grace", (int) history.said().stream()
                .filter(said -> said.reply() instanceof LockReply.Refused refused
                        && refused.message().contains("grace period"))
                .count());
        return new Summary(grants, history.calls().size(), claims, Map.copyOf(reached));
    }
}
