package dev.carabiner.internal.entities;

import dev.carabiner.EntityOptions;
import dev.carabiner.internal.ports.Timers;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Bounds the instances of one host and their mailboxes, in number and in time. Owned by the host's context. */
final class InstancePool {
    static final String EXPIRED = "the message waited at its host for longer than its time-out";

    private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(1);
    /** How many idle instances begin to close in one iteration of the event loop. */
    private static final int SWEEP_LIMIT = 1_000;

    final EntityHost.Ports ports;
    private final EntityOptions options;
    private final long idleNanos;
    /** The one that has been idle for longest comes first. */
    private final Set<EntityInstance> idle = new LinkedHashSet<>();

    private final Set<EntityInstance> withoutRoom = new LinkedHashSet<>();
    private final Set<EntityInstance> withMail = new LinkedHashSet<>();
    private final Set<EntityInstance> evicted = new HashSet<>();
    private int live;
    private int waiting;
    private boolean sweeping;

    InstancePool(EntityOptions options, EntityHost.Ports ports) {
        this.options = options;
        this.ports = ports;
        this.idleNanos = TimeUnit.NANOSECONDS.convert(options.idleTime());
    }

    /** Counts a message that has to wait, or refuses it. */
    boolean admits(EntityInstance instance, EntityMessage message) {
        if (waiting >= options.maxWaiting()) {
            message.fail(
                    EntityMessage.Failure.REFUSED,
                    "messages that wait at the host: " + waiting + " (expected: fewer than maxWaiting)");
            return false;
        }
        waiting++;
        withMail.add(instance);
        if (!sweeping) {
            sweepAfter(SWEEP_INTERVAL);
        }
        return true;
    }

    void taken(EntityInstance instance, int messages, int left) {
        waiting -= messages;
        if (left == 0) {
            withMail.remove(instance);
        }
    }

    void busy(EntityInstance instance) {
        idle.remove(instance);
    }

    void idle(EntityInstance instance) {
        instance.idleSinceNanos = ports.ticker().nanoTime();
        idle.add(instance);
        makeRoom();
    }

    void askForRoom(EntityInstance instance) {
        withoutRoom.add(instance);
        makeRoom();
    }

    void left(EntityInstance instance, int rooms) {
        live -= rooms;
        withoutRoom.remove(instance);
        evicted.remove(instance);
        makeRoom();
    }

    private void makeRoom() {
        while (!withoutRoom.isEmpty() && live < options.maxInstances()) {
            EntityInstance next = withoutRoom.iterator().next();
            withoutRoom.remove(next);
            live++;
            next.gotRoom();
        }
        while (evicted.size() < withoutRoom.size() && !idle.isEmpty()) {
            EntityInstance oldest = idle.iterator().next();
            evicted.add(oldest);
            oldest.evict();
        }
    }

    private void sweepAfter(Duration delay) {
        sweeping = true;
        var unused = ports.timers().after(delay, this::sweep);
    }

    private void sweep() {
        long now = ports.ticker().nanoTime();
        List<EntityInstance> old = idle.stream()
                .takeWhile(instance -> now - instance.idleSinceNanos >= idleNanos)
                .limit(SWEEP_LIMIT)
                .toList();
        old.forEach(EntityInstance::evict);
        if (old.size() == SWEEP_LIMIT) {
            sweepAfter(Timers.NEXT_ITERATION);
            return;
        }
        // Otherwise one entity that hangs would use up the room for the messages of all, or for their instances.
        List.copyOf(withMail)
                .forEach(instance -> instance.failWaiting(
                        message -> now - message.deadlineNanos() >= 0, EntityMessage.Failure.REFUSED, EXPIRED));
        evicted.clear();
        sweeping = false;
        if (live + waiting > 0) {
            sweepAfter(SWEEP_INTERVAL);
        }
    }
}
