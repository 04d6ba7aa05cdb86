package dev.carabiner.sim.service;

import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.internal.holder.HolderLocks;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.operations.CoordinatorLink;
import dev.carabiner.internal.protocol.LockBounds;
import dev.carabiner.sim.SimMembers;
import dev.carabiner.sim.SimMembers.SimMember;
import dev.carabiner.sim.SimScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** One member of a {@link TimedCluster}, with a production holder whose leases last 10 s. */
final class TimedHost {
    private static final LockOptions OPTIONS =
            LockOptions.defaults().withTtl(Duration.ofSeconds(10)).waitingFor(Duration.ofMinutes(1));
    private static final LockBounds BOUNDS =
            new LockBounds(Duration.ofSeconds(10), Duration.ofSeconds(1), Duration.ofHours(1), Duration.ofHours(1));
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    final SimMember member;
    final LockMember service;

    /** How long each acquire has taken, and each acquire together with its release. */
    final List<Duration> acquires = new ArrayList<>();

    final List<Duration> cycles = new ArrayList<>();

    private final SimMembers members;
    private final SimScheduler scheduler;
    private final HolderLocks locks;
    private int lostLeases;
    private int names;

    TimedHost(SimMembers members, SimMember member, LockMember service) {
        this.members = members;
        this.scheduler = members.scheduler();
        this.member = member;
        this.service = service;
        CoordinatorLink link = new CoordinatorLink(Principal.ANYBODY, BOUNDS, member::id, Optional.empty());
        link.joined(service, member.membership());
        this.locks = new HolderLocks(new SimulationHolder(scheduler, member.context()), link, member.id());
    }

    String name() {
        return member.name();
    }

    int lostLeases() {
        return lostLeases;
    }

    /** An acquire that fails counts as a lost lease. */
    void acquire(String lock, Consumer<Lease> holder) {
        member.context()
                .run(() -> locks.acquire(lock, OPTIONS)
                        .onFailure(failure -> lostLeases++)
                        .onSuccess(holder::accept));
    }

    /** Takes leases at different times, and renews them for ever. */
    void keep(int leases) {
        for (int i = 0; i < leases; i++) {
            afterAtMost(
                    Duration.ofSeconds(3),
                    () -> acquire(freeLock(), lease -> lease.lost().onSuccess(loss -> lostLeases++)));
        }
    }

    /** Starts a caller that takes and releases one free lock after another. A failure counts as a lost lease. */
    void cycle(Duration longestPause) {
        afterAtMost(longestPause, () -> {
            Duration began = scheduler.elapsed();
            locks.acquire(freeLock(), OPTIONS)
                    .andThen(ended -> acquires.add(scheduler.elapsed().minus(began)))
                    .compose(Lease::release)
                    .onFailure(failure -> lostLeases++)
                    .onComplete(ended -> {
                        cycles.add(scheduler.elapsed().minus(began));
                        cycle(longestPause);
                    });
        });
    }

    void forgetTimes() {
        acquires.clear();
        cycles.clear();
    }

    /** Without any acquire that has ended, the median is the whole wait. */
    Duration medianAcquire() {
        return acquires.stream().sorted().skip(acquires.size() / 2).findFirst().orElse(Duration.ofMinutes(1));
    }

    /** Shuts down as after SIGTERM. The member must have no holders. */
    void terminate() {
        member.context().run(() -> {
            members.prepareToLeave(member);
            member.membership().leave().onComplete(left -> exitWhenIdle());
        });
    }

    private void exitWhenIdle() {
        if (!service.isIdle()) {
            member.context().runAfter(POLL_INTERVAL, this::exitWhenIdle);
            return;
        }
        service.close();
        member.membership()
                .remove()
                .andThen(out -> member.membership().close())
                .eventually(() -> members.release(member))
                .onComplete(released -> members.kill(member));
    }

    private String freeLock() {
        return member.id() + "/" + ++names;
    }

    private void afterAtMost(Duration pause, Runnable task) {
        member.context().runAfter(scheduler.between(Duration.ZERO, pause), task);
    }
}
