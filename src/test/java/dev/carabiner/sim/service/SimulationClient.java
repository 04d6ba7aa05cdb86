package dev.carabiner.sim.service;

import dev.carabiner.internal.operations.SessionLeases;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimScheduler;
import dev.carabiner.sim.locks.LockHistory;
import dev.carabiner.sim.service.SimulationProfile.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * A scripted client that takes one lease after the other, through the member it is connected to. It
 * also does what the production holders of a {@link SimulationApplication} never do: it sends late
 * copies, reuses lease ids, and moves leases between sockets.
 */
final class SimulationClient {
    /** A few busy locks, each used in one way. */
    static final List<LockName> LOCKS =
            List.of(new LockName("jobs"), new LockName("leader"), new LockName("files"), new LockName("seats"));

    /** The lock that one client of some runs keeps for several terms. It would starve the others on theirs. */
    private static final LockName NIGHTLY = new LockName("nightly");

    /** A long minimum hold begins before this time, so that it costs the run little. */
    private static final Duration EARLY = Duration.ofSeconds(20);

    /** From this seed on, callers of the semaphore have different limits, and most of them allow that. */
    static final long FIRST_SEED_WITH_MIXED_LIMITS = 1_000_000;

    private static final int SEATS = 3;

    private final SimulationCluster cluster;
    private final SimulationProfile profile;
    private final String name;
    private final SimContext context;

    // Owned by the simulation, which has one thread.
    private Optional<SimulationNode> home = Optional.empty();
    private Optional<SimulationLease> lease = Optional.empty();
    private final Map<SimulationNode, SessionLeases> sockets = new LinkedHashMap<>();
    private final Set<SessionLeases> closedSockets = new HashSet<>();
    private Optional<LeaseKey> lastKey = Optional.empty();
    /**
     * Ids whose end was requested but not confirmed. A client does not use them again, because the
     * late request would end the next lease.
     */
    private final Set<LeaseKey> ending = new HashSet<>();
    /**
     * Leases that the client has not released; they may end when it closes a socket, or when it
     * reuses their ids.
     */
    private final List<SimulationBelief> forgotten = new ArrayList<>();

    /** Ids that a client does not use again, because a late downgrade would change the lease under it. */
    private final Set<LeaseKey> downgraded = new HashSet<>();

    private boolean wantsNightly;
    private long lastArrivalNanos;
    private int life;
    private int leases;
    private boolean stopped;
    /** Whether the client is about to ask again under its last lease id. */
    private boolean insists;

    SimulationClient(SimulationCluster cluster, SimulationProfile profile, String name) {
        this.cluster = cluster;
        this.profile = profile;
        this.name = name;
        this.context = cluster.scheduler().context(name, profile.drift() / 2);
        this.wantsNightly = name.equals("c0") && cluster.scheduler().seed() % 5 == 1;
    }

    SimContext context() {
        return context;
    }

    SimulationProfile profile() {
        return profile;
    }

    LockHistory history() {
        return cluster.history();
    }

    Random random() {
        return cluster.scheduler().random();
    }

    SimScheduler scheduler() {
        return cluster.scheduler();
    }

    String name() {
        return name;
    }

    boolean isIdle() {
        return lease.isEmpty();
    }

    void note(String what) {
        scheduler().note(name + ": " + what);
    }

    void start() {
        next();
    }

    /** Takes no further leases. */
    void stop() {
        stopped = true;
    }

    private void next() {
        if (!stopped) {
            // Some clients ask again at once, so that locks stay contended.
            Duration pause = Duration.ofMillis(insists || random().nextInt(3) == 0 ? 0 : random().nextInt(400));
            after(pause, this::begin);
        }
    }

    private void begin() {
        if (!stopped && lease.isEmpty()) {
            boolean again = profile.has(Fault.IDS_AGAIN)
                    && lastKey.filter(key -> !ending.contains(key) && !downgraded.contains(key))
                            .isPresent()
                    && (insists || random().nextInt(3) == 0);
            insists = false;
            LeaseRequest request = again ? request(lastKey.orElseThrow()) : request();
            if (again) {
                history().reached("an id asked for again");
                believesNothingForgotten();
            }
            lastKey = Optional.of(request.key());
            SimulationLease begun = new SimulationLease(this, request, waitMillis());
            lease = Optional.of(begun);
            begun.begin();
        }
    }

    private LeaseRequest request() {
        int kind = random().nextInt(profile.has(Fault.CROWD) ? 2 : LOCKS.size());
        LeaseKey key = new LeaseKey(isTimeForNightly() ? NIGHTLY : LOCKS.get(kind), new LeaseId(name + "-" + ++leases));
        return request(key);
    }

    /**
     * Creates a request for that lease, with a random time to live and in one of the modes
     * of its lock.
     */
    private LeaseRequest request(LeaseKey key) {
        // An orphaned grant shows only if it lasts longer than allowed. No lease may outlast a loss
        // of registers.
        boolean orphans = profile.has(Fault.DEATH_AT_GRANT) || profile.has(Fault.CROSSED_GRANTS);
        boolean lasting = orphans && !profile.has(Fault.LOSS) && random().nextInt(2) == 0;
        long ttlMillis = lasting ? 30_000 : 1_000 + random().nextInt(9) * 1_000L;
        int kind = LOCKS.indexOf(key.lock());
        LockMode mode = switch (kind) {
            case 2 -> random().nextInt(3) == 0 ? LockMode.EXCLUSIVE : LockMode.SHARED;
            case 3 -> LockMode.PERMIT;
            default -> LockMode.EXCLUSIVE;
        };
        if (mode == LockMode.PERMIT && cluster.scheduler().seed() >= FIRST_SEED_WITH_MIXED_LIMITS) {
            int own = 2 + random().nextInt(4);
            return new LeaseRequest(
                    key, mode, 1 + random().nextInt(3) / 2, own, ttlMillis, name, "{}", "", random().nextInt(3) > 0);
        }
        int limit = mode == LockMode.PERMIT ? SEATS : 1;
        return new LeaseRequest(key, mode, 1 + random().nextInt(limit) / 2, limit, ttlMillis, name, "{}", "");
    }

    private boolean isTimeForNightly() {
        return wantsNightly && scheduler().elapsed().compareTo(EARLY) < 0;
    }

    /** Draws how long a lock is to stay taken after its release; mostly 0. */
    long minimumHoldMillis(LockName lock) {
        if (lock.equals(NIGHTLY) && isTimeForNightly()) {
            wantsNightly = false;
            return (random().nextInt(8) == 0 ? 60_000 : 30_000) + random().nextInt(4) * 1_000L;
        }
        return random().nextInt(6) == 0 ? 1 + random().nextInt(random().nextInt(5) == 0 ? 6_000 : 600) : 0;
    }

    private long waitMillis() {
        return switch (random().nextInt(4)) {
            case 0 -> 0;
            case 1 -> random().nextBoolean() ? 1 : 100 + random().nextInt(900);
            default -> 3_000 + random().nextInt(27_000);
        };
    }

    /** Notes that the client is done with this lease, whatever the outcome. */
    void over(SimulationLease ended) {
        if (lease.filter(ended::equals).isPresent()) {
            lease = Optional.empty();
            next();
        }
    }

    /** The member that the client is connected to; another one if that is dead. */
    Optional<SimulationNode> home() {
        if (home.filter(node -> node.context().isKilled()).isPresent()) {
            home = Optional.empty();
        }
        if (home.isEmpty()) {
            home = cluster.anyRunning();
        }
        return home;
    }

    /** Connects to any member, perhaps the same one. */
    Optional<SimulationNode> elsewhere() {
        home = Optional.empty();
        return home();
    }

    void forgets(SimulationBelief held) {
        forgotten.add(held);
    }

    private void believesNothingForgotten() {
        forgotten.forEach(SimulationBelief::stop);
        forgotten.clear();
    }

    void ending(LeaseKey key) {
        ending.add(key);
    }

    void downgrades(LeaseKey key) {
        downgraded.add(key);
    }

    void ended(LeaseKey key) {
        ending.remove(key);
    }

    /** The client's socket to that member. */
    SessionLeases socket(SimulationNode node) {
        return sockets.computeIfAbsent(node, SimulationNode::connect);
    }

    /** Switches to the next socket, and closes the old one some time later. */
    void changeSocket(SimulationNode node, SessionLeases next, SimulationNode former, SessionLeases old) {
        sockets.remove(former, old);
        sockets.put(node, next);
        home = Optional.of(node);
        after(scheduler().between(Duration.ZERO, Duration.ofSeconds(1)), () -> {
            believesNothingForgotten();
            send(former, () -> former.closed(old));
        });
    }

    /** Closes the client's socket to that member, if it has one. */
    void closeSocket(SimulationNode node) {
        believesNothingForgotten();
        SessionLeases socket = sockets.remove(node);
        if (socket != null) {
            closedSockets.add(socket);
            send(node, () -> node.closed(socket));
        }
    }

    /** Whether the client has closed this socket itself. It hears nothing over it any more. */
    boolean hasClosed(SessionLeases socket) {
        return closedSockets.contains(socket);
    }

    Optional<SimulationNode> anyNode() {
        return cluster.anyRunning();
    }

    /** Runs a task later on this client's clock, unless the client has ended by then. */
    void after(Duration delay, Runnable task) {
        int now = life;
        var _ = context.after(delay, () -> {
            if (life == now) {
                task.run();
            }
        });
    }

    /** Runs a task at a member, after everything that was sent there before. */
    void send(SimulationNode node, Runnable task) {
        lastArrivalNanos = Math.max(
                lastArrivalNanos + 1,
                scheduler().nowNanos() + profile.socketDelay(scheduler()).toNanos());
        node.context().runAfter(Duration.ofNanos(lastArrivalNanos - scheduler().nowNanos()), task);
    }

    /**
     * Runs a task at the client when an answer has arrived, unless the client has ended by then.
     */
    void receive(Runnable task) {
        int now = life;
        context.runAfter(profile.socketDelay(scheduler()), () -> {
            if (life == now) {
                task.run();
            }
        });
    }

    /** Crashes the client without notice, and starts it again some time later. */
    void crash() {
        note("crashes");
        life++;
        if (random().nextBoolean()) { // Otherwise the member notices only when it pings.
            List.copyOf(sockets.keySet()).forEach(this::closeSocket);
        }
        sockets.clear();
        lease.ifPresent(SimulationLease::crashed);
        lease = Optional.empty();
        next();
    }

    void loseSocket() {
        lease.ifPresent(SimulationLease::loseSocket);
    }

    boolean isAskingFor(LeaseKey key) {
        return lease.filter(open -> open.isAskingFor(key)).isPresent();
    }

    /**
     * Gives up the lease that the client is asking for, and perhaps asks for it again with other
     * arguments; or asks at another member, and closes the first socket later.
     */
    void turnAway() {
        after(scheduler().between(Duration.ZERO, Duration.ofMillis(2)), () -> {
            if (random().nextInt(3) == 0) {
                lease.ifPresent(SimulationLease::move);
            } else {
                insists = random().nextBoolean();
                lease.ifPresent(SimulationLease::giveUp);
            }
        });
    }

    void disconnected(SimulationNode node) {
        sockets.remove(node);
        if (home.filter(node::equals).isPresent()) {
            home = Optional.empty();
        }
        lease.ifPresent(open -> open.disconnected(node));
    }
}
