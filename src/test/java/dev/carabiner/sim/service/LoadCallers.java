package dev.carabiner.sim.service;

import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.client.SimClient;
import dev.carabiner.internal.holder.HolderLocks;
import dev.carabiner.internal.holder.lease.LockLink;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.operations.CoordinatorLink;
import dev.carabiner.internal.protocol.LockBounds;
import dev.carabiner.internal.protocol.RenewAllArgs;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimScheduler;
import io.vertx.core.Future;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Production holders, in one member or in clients, each on a connection of its own, and what became of their requests. */
final class LoadCallers {
    static final LockOptions DILIGENT =
            LockOptions.defaults().withTtl(Duration.ofSeconds(10)).waitingFor(Duration.ofMinutes(3));

    /** About the size of the largest bulk renewal, with the names that a crowd uses. */
    private static final int FULL_BULK_BYTES = 85 * RenewAllArgs.LEASE_LIMIT;

    private static final LockBounds BOUNDS =
            new LockBounds(Duration.ofSeconds(10), Duration.ofSeconds(1), Duration.ofHours(1), Duration.ofHours(1));

    private final SimScheduler scheduler;
    private final SimContext context;
    private final SimulationHolder holder;
    private final LoadFault fault;
    private final List<SimClient> clients = new ArrayList<>();
    private final BiConsumer<String, String> violations;
    private final List<HolderLocks> connections = new ArrayList<>();

    // Owned by the simulation, which has one thread.
    private final List<Lease> held = new ArrayList<>();
    /** The acquires in their order, each with the member or the socket that keeps that order. */
    private final Map<LeaseKey, Object> arrivals = new LinkedHashMap<>();

    private final Map<String, Long> tokensByLeaseId = new HashMap<>();
    private final Map<Integer, Long> unservedSinceNanos = new HashMap<>();
    private int requests;
    private int open;
    private int moves;
    private long forfeitedNanos;
    private long longestWaitNanos;
    private long longestReleaseNanos;

    /** @param violations gets the name of each violated invariant, and what happened */
    LoadCallers(SimScheduler scheduler, SimContext context, LoadFault fault, BiConsumer<String, String> violations) {
        this.scheduler = scheduler;
        this.context = context;
        this.fault = fault;
        this.violations = violations;
        this.holder = new SimulationHolder(
                scheduler, context, "holder" + scheduler.random().nextInt(Integer.MAX_VALUE));
    }

    /**
     * Adds a connection inside the member on whose context these callers run.
     *
     * @param scale for how many leases one stands. A window admits a bulk renewal of any size, so
     *     those must shrink with the windows
     */
    void embedIn(LoadCluster.Host host, int scale) {
        CoordinatorLink link = new CoordinatorLink(Principal.ANYBODY, BOUNDS, context::name, Optional.empty());
        link.joined(host.locks(), host.member().membership());
        LockLink scaled = scale == 1 ? link : withBulkBytes(link, FULL_BULK_BYTES / scale);
        connections.add(new HolderLocks(holder, notingArrivals(scaled, context), context.name()));
    }

    void add(SimClient client) {
        clients.add(client);
        connections.add(new HolderLocks(holder, notingArrivals(client.link(), client), context.name()));
        client.onDisconnect(() -> moves++);
    }

    /** Exempts the acquires that are open now from {@link #checkOrder}. */
    void forfeitPlaces() {
        forfeitedNanos = scheduler.nowNanos();
    }

    /** How many requests await their outcome. */
    int open() {
        return open;
    }

    List<SimClient> clients() {
        return List.copyOf(clients);
    }

    /** How often a client has left its member. */
    int moves() {
        return moves;
    }

    /** A holder may pace its requests, so only its link knows in which order they reach the member. */
    private LockLink notingArrivals(LockLink link, Object route) {
        return (LockLink) Proxy.newProxyInstance(
                LockLink.class.getClassLoader(), new Class<?>[] {LockLink.class}, (proxy, method, args) -> {
                    if (args != null && args[0] instanceof LeaseRequest request) {
                        arrivals.putIfAbsent(request.key(), route);
                    }
                    return method.invoke(link, args);
                });
    }

    private static LockLink withBulkBytes(LockLink link, int bytes) {
        return (LockLink) Proxy.newProxyInstance(
                LockLink.class.getClassLoader(),
                new Class<?>[] {LockLink.class},
                (proxy, method, args) -> method.getName().equals("bulkBytes") ? bytes : method.invoke(link, args));
    }

    /** Takes a lock, and releases it at once. */
    void cycle(String lock, LockOptions options) {
        acquire(lock, options, this::release);
    }

    /** Takes a lock, and keeps it until {@link #releaseAll}. */
    void hold(String lock, LockOptions options) {
        acquire(lock, options, held::add);
    }

    void releaseAll() {
        held.forEach(this::release);
        held.clear();
    }

    private void acquire(String lock, LockOptions options, Consumer<Lease> use) {
        HolderLocks locks = connections.get(scheduler.random().nextInt(connections.size()));
        long askedNanos = scheduler.nowNanos();
        int number = requests;
        unservedSinceNanos.put(number, askedNanos);
        request(() -> locks.acquire(lock, options).onSuccess(lease -> {
            unservedSinceNanos.remove(number);
            longestWaitNanos = Math.max(longestWaitNanos, unexcusedNanos(askedNanos));
            if (askedNanos > forfeitedNanos && fault.nanosSince(askedNanos) == 0) {
                tokensByLeaseId.put(lease.leaseId(), lease.token());
            }
            lease.lost().onSuccess(loss -> violations.accept("NoLoss", lock + ": " + loss));
            use.accept(lease);
        }));
    }

    private void release(Lease lease) {
        long askedNanos = scheduler.nowNanos();
        request(() -> lease.release()
                .recover(failure ->
                        isDueToFault(failure, askedNanos) ? Future.succeededFuture() : Future.failedFuture(failure))
                .onSuccess(
                        released -> longestReleaseNanos = Math.max(longestReleaseNanos, unexcusedNanos(askedNanos))));
    }

    /** A release gives up within the time to live. The fault is to blame if it took most of that time, or a far handover. */
    private boolean isDueToFault(Throwable failure, long askedNanos) {
        return String.valueOf(failure.getMessage()).startsWith("the lease may or may not have ended")
                && (fault.nanosSince(askedNanos) > unexcusedNanos(askedNanos) || fault.hadFarHandoverSince(askedNanos));
    }

    private void request(Supplier<Future<?>> call) {
        requests++;
        open++;
        context.run(() -> call.get()
                .onFailure(failure -> violations.accept("NoRefusal", failure.toString()))
                .onComplete(done -> open--));
    }

    private long unexcusedNanos(long sinceNanos) {
        return scheduler.nowNanos() - sinceNanos - fault.nanosSince(sinceNanos);
    }

    /** How many acquires and releases were made. */
    int requests() {
        return requests;
    }

    boolean isServed() {
        return open == 0;
    }

    Duration longestRelease() {
        return Duration.ofNanos(longestReleaseNanos);
    }

    Duration longestWait() {
        return Duration.ofNanos(unservedSinceNanos.values().stream()
                .mapToLong(this::unexcusedNanos)
                .reduce(longestWaitNanos, Math::max));
    }

    /** Checks that the tokens of each lock rise in the order in which its acquires reached the member. */
    void checkOrder() {
        Map<List<Object>, Long> last = new HashMap<>();
        for (LeaseKey key : arrivals.keySet()) {
            Long token = tokensByLeaseId.get(key.leaseId().value());
            if (token != null && last.merge(List.of(key.lock(), arrivals.get(key)), token, Math::max) > token) {
                violations.accept("Order", key + " overtook an earlier acquire");
            }
        }
    }
}
