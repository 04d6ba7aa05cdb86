package dev.carabiner.internal.entities;

import dev.carabiner.EntityOptions;
import dev.carabiner.internal.base.trouble.TroubleLog;
import dev.carabiner.internal.ports.Timers;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * What the instances of one host share. It bounds their mailboxes, and sweeps once a second: for
 * idle instances, messages that have timed out, and steps that hang. Owned by the host's context.
 */
final class InstancePool {
    static final String EXPIRED = "the message waited at its host for longer than its time-out";

    private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(1);

    /** How many idle instances begin to close in one iteration of the event loop. */
    private static final int SWEEP_LIMIT = 1_000;

    final EntityHost.Ports ports;
    final InstanceLimit rooms;
    final TroubleLog log;
    final OpenSteps steps;
    private final int maxWaiting;
    private final long idleNanos;
    private final Set<EntityInstance> withMail = new LinkedHashSet<>();

    private int waiting;
    private int partitions;
    private boolean sweeping;

    /** When an instance of a stopping partition last finished its close. */
    long closedForStopNanos;

    InstancePool(EntityOptions options, EntityHost.Ports ports) {
        this.ports = ports;
        this.rooms = new InstanceLimit(options.maxInstances());
        this.log = new TroubleLog(ports.timers(), ports.ticker()::nanoTime);
        this.steps = new OpenSteps(ports, log);
        this.maxWaiting = options.maxWaiting();
        this.idleNanos = TimeUnit.NANOSECONDS.convert(options.idleTime());
        this.closedForStopNanos = ports.ticker().nanoTime();
    }

    /** Counts a message that has to wait, or refuses it. */
    boolean admits(EntityInstance instance, EntityMessage message) {
        if (waiting >= maxWaiting || instance.mailboxSize() >= maxWaiting - maxWaiting / 10) {
            message.fail(
                    EntityMessage.Failure.REFUSED,
                    "messages that wait at the host: " + waiting
                            + " (expected: fewer than maxWaiting, and than nine tenths of it for one key)");
            return false;
        }
        added(instance);
        return true;
    }

    /** Counts mail that has to wait. */
    void added(EntityInstance instance) {
        waiting++;
        withMail.add(instance);
        if (!sweeping) {
            sweepAfter(SWEEP_INTERVAL);
        }
    }

    boolean isIdleForLong(EntityInstance instance) {
        return ports.ticker().nanoTime() - instance.idleSinceNanos >= idleNanos;
    }

    void partitionsAre(int count) {
        partitions = count;
        publishLevels();
    }

    private void publishLevels() {
        steps.publish(rooms.occupied(), partitions, waiting);
    }

    void taken(EntityInstance instance, int messages, int left) {
        waiting -= messages;
        if (left == 0) {
            withMail.remove(instance);
        }
    }

    private void sweepAfter(Duration delay) {
        sweeping = true;
        ports.timers().after(delay, this::sweep);
    }

    private void sweep() {
        long now = ports.ticker().nanoTime();
        List<EntityInstance> old = rooms.idleFor(idleNanos, now, SWEEP_LIMIT);
        old.forEach(EntityInstance::evict);
        if (old.size() == SWEEP_LIMIT) {
            sweepAfter(Timers.NEXT_ITERATION);
            return;
        }
        // Fail expired messages, or one hung entity would use up maxWaiting for all keys.
        List.copyOf(withMail)
                .forEach(instance -> instance.failWaiting(
                        message -> now - message.deadlineNanos() >= 0, EntityMessage.Failure.REFUSED, EXPIRED));
        rooms.sweep();
        steps.reportHung();
        publishLevels();
        sweeping = false;
        if (waiting > 0 || rooms.occupied() > 0) {
            sweepAfter(SWEEP_INTERVAL);
        }
    }
}
