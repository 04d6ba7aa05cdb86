package dev.carabiner.sim.service;

import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.internal.holder.HolderLocks;
import dev.carabiner.internal.holder.lease.LockLink;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.operations.CoordinatorLink;
import dev.carabiner.internal.protocol.LockBounds;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockName;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimScheduler;
import io.vertx.core.Future;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Production holders in one member, each on a connection of its own, and what became of their requests. */
final class LoadCallers {
    static final LockOptions DILIGENT =
            LockOptions.defaults().withTtl(Duration.ofSeconds(10)).waitingFor(Duration.ofMinutes(3));

    private static final LockBounds BOUNDS =
            new LockBounds(Duration.ofSeconds(10), Duration.ofSeconds(1), Duration.ofHours(1), Duration.ofHours(1));

    private final SimScheduler scheduler;
    private final SimContext context;
    private final BiConsumer<String, String> violations;
    private final List<HolderLocks> connections = new ArrayList<>();

    // Owned by the simulation, which has one thread.
    private final List<Lease> held = new ArrayList<>();
    private final Set<LeaseKey> arrivals = new LinkedHashSet<>();
    private final Map<String, Long> tokensByLeaseId = new HashMap<>();
    private final Map<Integer, Long> unservedSinceNanos = new HashMap<>();
    private int requests;
    private int open;
    private long longestWaitNanos;
    private long longestReleaseNanos;

    /** @param violations gets the name of each violated invariant, and what happened */
    LoadCallers(SimScheduler scheduler, LoadCluster.Host host, int count, BiConsumer<String, String> violations) {
        this.scheduler = scheduler;
        this.context = host.member().context();
        this.violations = violations;
        SimulationHolder holder = new SimulationHolder(scheduler, context);
        for (int i = 0; i < count; i++) {
            CoordinatorLink link = new CoordinatorLink(Principal.ANYBODY, BOUNDS, context::name, Optional.empty());
            link.joined(host.locks(), host.member().membership());
            connections.add(new HolderLocks(holder, notingArrivals(link), context.name()));
        }
    }

    /** A holder may pace its requests, so only its link knows in which order they reach the member. */
    private LockLink notingArrivals(LockLink link) {
        return (LockLink) Proxy.newProxyInstance(
                LockLink.class.getClassLoader(), new Class<?>[] {LockLink.class}, (proxy, method, args) -> {
                    if (args != null && args[0] instanceof LeaseRequest request) {
                        arrivals.add(request.key());
                    }
                    return method.invoke(link, args);
                });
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
            longestWaitNanos = Math.max(longestWaitNanos, scheduler.nowNanos() - askedNanos);
            tokensByLeaseId.put(lease.leaseId(), lease.token());
            lease.lost().onSuccess(loss -> violations.accept("NoLoss", lock + ": " + loss));
            use.accept(lease);
        }));
    }

    private void release(Lease lease) {
        long askedNanos = scheduler.nowNanos();
        request(() -> lease.release()
                .onSuccess(released ->
                        longestReleaseNanos = Math.max(longestReleaseNanos, scheduler.nowNanos() - askedNanos)));
    }

    private void request(Supplier<Future<?>> call) {
        requests++;
        open++;
        context.run(() -> call.get()
                .onFailure(failure -> violations.accept("NoRefusal", failure.toString()))
                .onComplete(done -> open--));
    }

    /** How many acquires and releases were made. */
    int requests() {
        return requests;
    }

    boolean sharesMemberWith(LoadCallers others) {
        return context.equals(others.context);
    }

    boolean isServed() {
        return open == 0;
    }

    Duration longestRelease() {
        return Duration.ofNanos(longestReleaseNanos);
    }

    Duration longestWait() {
        return Duration.ofNanos(unservedSinceNanos.values().stream()
                .mapToLong(since -> scheduler.nowNanos() - since)
                .reduce(longestWaitNanos, Math::max));
    }

    /** Checks that the tokens of each lock rise in the order in which its acquires reached the member. */
    void checkOrder() {
        Map<LockName, Long> last = new HashMap<>();
        for (LeaseKey key : arrivals) {
            Long token = tokensByLeaseId.get(key.leaseId().value());
            if (token != null && last.merge(key.lock(), token, Math::max) > token) {
                violations.accept("Order", key + " overtook an earlier acquire");
            }
        }
    }
}
