package dev.carabiner.internal.entities;

import dev.carabiner.Lease;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The instances of one partition, under one lease. Owned by the host's context.
 *
 * <p>To stop, it sends back the messages that wait, takes no more, and closes each instance when
 * its step has ended. But a step may wait for a message to another key of this very partition, or
 * hang. {@link Admission} decides which messages get in meanwhile.
 */
final class HostedPartition {
    private static final Duration TICK_INTERVAL = Duration.ofMillis(50);

    /** Closes count as advancing if one has ended within this time. */
    private static final long ADVANCE_NANOS = Duration.ofSeconds(1).toNanos();

    final Lease lease;
    private final InstancePool pool;
    private final LongSupplier openings;
    private final Runnable whileBlocked;
    private final Map<String, EntityInstance> instances = new HashMap<>();
    private final Promise<Void> stopped = Promise.promise();
    private long opening;
    private boolean lost;

    /** Null until the partition begins to stop. */
    private @Nullable Admission admission;

    /** @param whileBlocked runs repeatedly while steps keep the partition from stopping */
    HostedPartition(Lease lease, InstancePool pool, LongSupplier openings, Runnable whileBlocked) {
        this.lease = lease;
        this.pool = pool;
        this.openings = openings;
        this.whileBlocked = whileBlocked;
        this.opening = openings.getAsLong();
    }

    /** Empty while the partition takes no messages. */
    Optional<Openings.Opening> opening(boolean forThisMember) {
        checkLease();
        return isEnding()
                ? Optional.empty()
                : Optional.of(
                        new Openings.Opening(opening, admission == null ? 0 : admission.leastDepth(forThisMember)));
    }

    /**
     * Whether the partition takes a message that names this opening. Only senders check the depth,
     * because they send a key's earlier, shallower messages ahead of an admitted call.
     */
    boolean takes(long named) {
        checkLease();
        return named == opening && !isEnding();
    }

    void offer(EntityMessage message) {
        instances
                .computeIfAbsent(message.key(), key -> new EntityInstance(this, pool, key))
                .offer(message);
    }

    /** Completes when all instances are closed, or the lease is lost. */
    Future<Void> stop() {
        checkLease();
        if (admission == null) {
            admission = new Admission(pool.ports.ticker().nanoTime());
            endOpening();
            tick(admission);
        }
        return stopped.future();
    }

    /** Ends the partition for good if its lease is not held, even before {@code lost()} fires. */
    void checkLease() {
        if (!lost && !lease.isHeld()) {
            lost = true;
            instances.values().forEach(EntityInstance::leaseLost);
            endOpening();
            stopped.tryComplete();
            finishIfEmpty();
        }
    }

    boolean isStopping() {
        return admission != null;
    }

    /** Whether the partition takes no messages, and its instances are to be closed. */
    boolean isEnding() {
        return lost || (admission != null && (!admission.isOpen() || instances.isEmpty()));
    }

    void remove(String key) {
        instances.remove(key);
        finishIfEmpty();
    }

    private void tick(Admission stopping) {
        finishIfEmpty();
        if (stopped.future().isComplete()) {
            return;
        }
        long now = pool.ports.ticker().nanoTime();
        boolean wasOpen = stopping.isOpen();
        stopping.update(
                instances.values().stream().flatMap(instance -> instance.step().stream()),
                now - pool.closedForStopNanos < ADVANCE_NANOS,
                now);
        pool.ports.timers().after(TICK_INTERVAL, () -> tick(stopping));
        if (stopping.isOpen()) {
            whileBlocked.run();
        } else if (wasOpen) {
            endOpening();
        }
    }

    private void endOpening() {
        opening = openings.getAsLong();
        instances.values().forEach(instance -> {
            instance.failWaiting(all -> true, EntityMessage.Failure.MOVED, "its partition moves");
            instance.wake();
        });
    }

    private void finishIfEmpty() {
        if (!instances.isEmpty()) {
            return;
        }
        if (lost) {
            // A late renewal may have revived the lease, which would keep other hosts out.
            var _ = lease.release();
        } else if (admission != null) {
            stopped.tryComplete();
        }
    }
}
