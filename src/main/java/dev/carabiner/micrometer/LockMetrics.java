package dev.carabiner.micrometer;

import dev.carabiner.BlockingLocks;
import dev.carabiner.Lease;
import dev.carabiner.Locks;
import dev.carabiner.internal.holder.blocking.LinkedBlockingLocks;
import dev.carabiner.internal.holder.lease.LinkedLease;
import dev.carabiner.internal.holder.lease.ServiceErrors;
import dev.carabiner.internal.holder.scope.ScopedLocks;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.vertx.core.Future;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Measures the waits, holds and losses of one client's or member's locks, from the call of
 * {@link #bindTo} on. The names of the meters begin with {@code carabiner.client}, and no tag
 * contains the name of a lock.
 */
public final class LockMetrics implements MeterBinder {
    private final ScopedLocks locks;
    private final Tags tags;

    /** @param tags alternating keys and values, which distinguish clients in one registry */
    public LockMetrics(Locks locks, String... tags) {
        this(locks.blocking(), tags);
    }

    /** The same, for a blocking client. */
    public LockMetrics(BlockingLocks locks, String... tags) {
        if (!(locks instanceof LinkedBlockingLocks linked)) {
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

    private final class Bound {
        private final MeterRegistry registry;
        private final AtomicInteger waiting = new AtomicInteger();
        private final AtomicInteger held = new AtomicInteger();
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
            Gauge.builder("carabiner.client.waiting", waiting::get)
                    .description("Acquires without an outcome")
                    .tags(tags)
                    .register(registry);
            Gauge.builder("carabiner.client.leases", held::get)
                    .description("Leases that are held")
                    .tags(tags)
                    .register(registry);
            for (Lease.Loss loss : Lease.Loss.values()) {
                losses.put(
                        loss,
                        Counter.builder("carabiner.client.losses")
                                .description("Leases that ended against their holder's will")
                                .tags(tags.and("reason", loss.name().toLowerCase(Locale.ROOT)))
                                .register(registry));
            }
        }

        private void onAcquire(Future<List<LinkedLease>> acquire) {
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

        private void granted(LinkedLease lease) {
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
