package dev.carabiner.internal.entities;

import dev.carabiner.Lease;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * The instances of one partition, under one lease. Owned by the host's context.
 *
 * <p>To stop, it pauses: it takes no more messages, waits for the steps in progress, and closes all
 * instances. But a step may hang, or wait for a message to another key of this very partition. So
 * it prefers a moment at which no step runs. If a pause is long, it opens again until those steps
 * have ended.
 */
final class HostedPartition {
    /** Well below the default time-out of the messages that wait meanwhile. */
    private static final long PATIENCE_LIMIT_NANOS = 15_000_000_000L;

    /** How long the partition waits for a quiet moment, and at least for the end of a pause. */
    private static final Duration PAUSE_DELAY = Duration.ofMillis(250);

    final Lease lease;
    private final InstancePool pool;
    private final LongSupplier openings;
    private final Map<String, EntityInstance> instances = new HashMap<>();
    private final Set<EntityInstance> busy = new HashSet<>();
    /** Those whose steps have kept the partition from stopping. */
    private final Set<EntityInstance> slow = new HashSet<>();

    private final Promise<Void> stopped = Promise.promise();
    private Phase phase = Phase.OPEN;
    private long opening;
    private long patienceNanos;
    private long reopenedNanos;
    private boolean stopping;
    private Timers.Timer timer = () -> {};

    private enum Phase {
        OPEN,
        PAUSED,
        CLOSING,
        LOST
    }

    HostedPartition(Lease lease, InstancePool pool, LongSupplier openings) {
        this.lease = lease;
        this.pool = pool;
        this.openings = openings;
        this.opening = openings.getAsLong();
    }

    /** Empty while the partition takes no messages. */
    OptionalLong opening() {
        checkLease();
        return phase == Phase.OPEN ? OptionalLong.of(opening) : OptionalLong.empty();
    }

    void offer(EntityMessage message) {
        instances
                .computeIfAbsent(message.key(), key -> new EntityInstance(this, pool, key))
                .offer(message);
    }

    /** Completes when all instances are closed, or the lease is lost. */
    Future<Void> stop() {
        checkLease();
        if (!stopping) {
            stopping = true;
            after(PAUSE_DELAY, this::pause);
            goOn();
        }
        return stopped.future();
    }

    /** Ends the partition for good if its lease is not held. The news of that may still be on its way. */
    void checkLease() {
        if (phase != Phase.LOST && !lease.isHeld()) {
            phase = Phase.LOST;
            instances.values().forEach(EntityInstance::leaseLost);
            sendBack();
            instances.values().forEach(EntityInstance::wake);
            stopped.tryComplete();
            goOn();
        }
    }

    boolean isEnding() {
        return phase == Phase.CLOSING || phase == Phase.LOST;
    }

    void busy(EntityInstance instance) {
        busy.add(instance);
    }

    void rests(EntityInstance instance) {
        busy.remove(instance);
    }

    void remove(String key) {
        instances.remove(key);
    }

    void stepEnded(EntityInstance instance) {
        if (!slow.isEmpty() && slow.remove(instance) && slow.isEmpty()) {
            patienceNanos = Math.min(PATIENCE_LIMIT_NANOS, (pool.ports.ticker().nanoTime() - reopenedNanos) * 3 / 2);
            after(PAUSE_DELAY, this::pause);
        }
        goOn();
    }

    private void pause() {
        if (phase == Phase.OPEN) {
            phase = Phase.PAUSED;
            after(PAUSE_DELAY.plusNanos(patienceNanos), this::reopen);
            sendBack();
            goOn();
        }
    }

    private void reopen() {
        if (!stopped.future().isComplete()) {
            phase = Phase.OPEN;
            opening = openings.getAsLong();
            slow.addAll(busy);
            reopenedNanos = pool.ports.ticker().nanoTime();
        }
    }

    private void sendBack() {
        instances
                .values()
                .forEach(instance ->
                        instance.failWaiting(all -> true, EntityMessage.Failure.MOVED, "its partition moves"));
    }

    private void after(Duration delay, Runnable step) {
        timer.cancel();
        timer = pool.ports.timers().after(delay, step);
    }

    private void goOn() {
        if (stopping && busy.isEmpty()) {
            pause();
        }
        if (phase == Phase.PAUSED && busy.isEmpty()) {
            phase = Phase.CLOSING;
            instances.values().forEach(EntityInstance::wake);
        }
        if (phase == Phase.CLOSING && instances.isEmpty()) {
            stopped.tryComplete();
        }
        if (phase == Phase.LOST && instances.isEmpty()) {
            // A late renewal may have revived the lease, and nobody would serve these keys.
            Future<Void> unused = lease.release();
        }
    }
}
