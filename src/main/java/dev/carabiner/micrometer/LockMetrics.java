package dev.carabiner.micrometer;

import dev.carabiner.BlockingLocks;
import dev.carabiner.Lease;
import dev.carabiner.Locks;
import dev.carabiner.internal.holder.blocking.HolderBlockingLocks;
import dev.carabiner.internal.holder.lease.HolderLease;
import dev.carabiner.internal.holder.lease.ServiceErrors;
import dev.carabiner.internal.holder.scope.ScopedLocks;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Measures the waits, holds and losses of one client's or member's locks, from the call of
 * {@link #bindTo} on. The names of the meters begin with {@code carabiner.client}, and no tag
 * contains the name of a lock. The leases of partitions, entities and work shards do not count.
 * Clients with the same tags in one registry add up.
 */
public final class LockMetrics implements MeterBinder {
    /**
     * The value behind each gauge, by its name and tags. A registry keeps only the first source of a
     * gauge, and cannot return it, so later clients find it here.
     */
    private static final Map<MeterRegistry, Map<Level, AtomicInteger>> LEVELS =
            Collections.synchronizedMap(new WeakHashMap<>());

    private final ScopedLocks locks;
    private final Tags tags;

    /** @param tags alternating keys and values, which distinguish clients in one registry */
    public LockMetrics(Locks locks, String... tags) {
        this(locks.blocking(), tags);
    }

    /** The same, for a blocking client. */
    public LockMetrics(BlockingLocks locks, String... tags) {
        if (!(locks instanceof HolderBlockingLocks linked)) {
            throw new IllegalArgumentException(
                    "locks: " + locks + " (expected: those of a Carabiner client or member)");
        }
        this.locks = linked.locks();
        this.tags = Tags.of(tags);
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        locks.observe(new Bound(registry)::onAcquire);
    }

    @SuppressWarnings("ReferenceEquality")
    private AtomicInteger gauge(MeterRegistry registry, String name, String description) {
        AtomicInteger fresh = new AtomicInteger();
        AtomicInteger level = LEVELS.computeIfAbsent(registry, first -> new ConcurrentHashMap<>())
                .computeIfAbsent(new Level(name, tags), first -> fresh);
        // Micrometer warns of a second registration, but the application may have removed the first.
        if (level == fresh || registry.find(name).tags(tags).gauge() == null) {
            Gauge.builder(name, level::get).description(description).tags(tags).register(registry);
        }
        return level;
    }

    private record Level(String name, Tags tags) {}

    private final class Bound {
        private final MeterRegistry registry;
        private final AtomicInteger waiting;
        private final AtomicInteger held;
        private final Timer holds;
        private final Map<Lease.Loss, Counter> losses = new EnumMap<>(Lease.Loss.class);

        // Owned by the holder's context.
        private final Map<String, Timer> waits = new HashMap<>();

        Bound(MeterRegistry registry) {
            this.registry = registry;
            this.holds = Timer.builder("carabiner.client.hold")
                    .description("From the grant to the release or loss")
                    .tags(tags)
                    .register(registry);
            this.waiting = gauge(registry, "carabiner.client.waiting", "Acquires without an outcome");
            this.held = gauge(registry, "carabiner.client.leases", "Leases that are held");
            for (Lease.Loss loss : Lease.Loss.values()) {
                losses.put(
                        loss,
                        Counter.builder("carabiner.client.losses")
                                .description("Leases that ended against their holder's will")
                                .tags(tags.and("reason", loss.name().toLowerCase(Locale.ROOT)))
                                .register(registry));
            }
        }

        private void onAcquire(Future<List<HolderLease>> acquire) {
            Timer.Sample wait = Timer.start(registry);
            waiting.incrementAndGet();
            acquire.onSuccess(leases -> leases.forEach(this::granted)).onComplete(outcome -> {
                waiting.decrementAndGet();
                wait.stop(waits.computeIfAbsent(
                        outcome.succeeded()
                                ? "granted"
                                : ServiceErrors.forCaller(outcome.cause()).code(),
                        this::waitTimer));
            });
        }

        private Timer waitTimer(String outcome) {
            return Timer.builder("carabiner.client.wait")
                    .description("From an acquire to its outcome")
                    .tags(tags.and("outcome", outcome))
                    .register(registry);
        }

        private void granted(HolderLease lease) {
            Timer.Sample hold = Timer.start(registry);
            held.incrementAndGet();
            lease.ended().onComplete(ended -> {
                held.decrementAndGet();
                hold.stop(holds);
            });
            lease.lostHere()
                    .onSuccess(how -> Objects.requireNonNull(losses.get(how)).increment());
        }
    }
}
