package dev.carabiner.internal.holder.scope;

import dev.carabiner.LockException;
import dev.carabiner.internal.holder.lease.Acquisition;
import dev.carabiner.internal.holder.lease.HolderLease;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The open waits, leases, observers and singletons of one verticle, or of all callers outside
 * verticles. Owned by the holder's context.
 */
public final class CallerScope {
    /** The pending acquires. The value is true if the verticle was stopping at the request. */
    private final Map<Acquisition, Boolean> pendingAcquires = new LinkedHashMap<>();

    private final Map<HolderLease, Use> leases = new LinkedHashMap<>();
    private final Set<Runnable> closeTasks = new LinkedHashSet<>();
    private Optional<LockException> refusal = Optional.empty();

    /** How the caller uses a lease, as far as the holder knows. */
    public enum Use {
        /** The caller may have passed the lease on, so the lease outlasts the verticle. */
        UNKNOWN,
        /** Only the verticle uses the lease, so the lease ends with the verticle. */
        VERTICLE,
        /** Work runs under the lease until it is released. */
        WORK
    }

    /** The error with which a closed scope refuses requests; empty while the scope is open. */
    public Optional<LockException> refusal() {
        return refusal;
    }

    public void add(Acquisition acquisition, boolean whileStopping) {
        pendingAcquires.put(acquisition, whileStopping);
        acquisition.settled().onComplete(settled -> pendingAcquires.remove(acquisition));
    }

    public void add(HolderLease lease, Use use) {
        leases.put(lease, use);
        lease.settled().onComplete(settled -> leases.remove(lease));
    }

    /**
     * Runs a task when this scope closes, or at once if it is already closed.
     *
     * @return cancels the task
     */
    public Runnable onClose(Runnable task) {
        if (refusal.isPresent()) {
            task.run();
        } else {
            closeTasks.add(task);
        }
        return () -> closeTasks.remove(task);
    }

    /** Completes when the work that runs now has ended, or has lost its leases. */
    public Future<Void> workEnded() {
        return Future.join(held(Use.WORK).stream().map(HolderLease::ended).toList())
                .mapEmpty();
    }

    List<HolderLease> held(Use use) {
        return leases.keySet().stream()
                .filter(lease -> leases.get(lease) == use && !lease.ended().isComplete())
                .toList();
    }

    /** Cancels all waits. */
    void cancelWaits(LockException why) {
        List.copyOf(pendingAcquires.keySet()).forEach(acquisition -> acquisition.giveUp(why));
    }

    /** Cancels the waits that began before the verticle started to stop. */
    void cancelEarlierWaits(LockException why) {
        new LinkedHashMap<>(pendingAcquires).forEach((acquisition, whileStopping) -> {
            if (!whileStopping) {
                acquisition.giveUp(why);
            }
        });
    }

    /**
     * Refuses further requests, cancels the waits, and ends the observers and singletons.
     *
     * @return completes when the service has confirmed the cancels
     */
    Future<Void> close(LockException why) {
        if (refusal.isEmpty()) {
            refusal = Optional.of(why);
            cancelWaits(why);
            List.copyOf(closeTasks).forEach(Runnable::run);
        }
        return Future.join(pendingAcquires.keySet().stream()
                        .map(Acquisition::settled)
                        .toList())
                .mapEmpty();
    }

    /**
     * Ends the leases with these uses, and notifies their holders first. A lease under which work
     * still runs is left to expire; the others are released.
     *
     * @return completes when the service has confirmed the releases
     */
    Future<Void> revoke(Set<Use> uses) {
        List<Future<Void>> settled = new ArrayList<>();
        new LinkedHashMap<>(leases).forEach((lease, use) -> {
            if (uses.contains(use)) {
                settled.add(lease.settled());
                if (use == Use.WORK) {
                    lease.abandon();
                } else {
                    lease.revoke();
                }
            }
        });
        return Future.join(settled).mapEmpty();
    }
}
