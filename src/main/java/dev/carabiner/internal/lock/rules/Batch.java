package dev.carabiner.internal.lock.rules;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.GrantId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.pcollections.PSortedMap;

/**
 * The working copy of one step: the leases as the commands change them, and what to send once the
 * register has verified the step.
 */
final class Batch {
    final SoftState soft;
    final LockLimits limits;
    final ClockReading now;

    private final ShardState before;
    private PSortedMap<LockName, List<HeldLease>> leases;
    private final Set<GrantId> changedGrants = new LinkedHashSet<>();
    private int size;
    private FencingToken lastToken;
    private boolean changed;
    private boolean someEnded;

    private final List<LockStep.AddressedReply> replies = new ArrayList<>();
    private final Map<FencingToken, LeaseKey> promised = new HashMap<>();
    private final List<Push> pushes = new ArrayList<>();
    private final List<LockStep.Armed> armed = new ArrayList<>();

    /** The terms of the minimum holds that this step starts. Each replaces its lease's term. */
    private final Map<FencingToken, LockStep.Armed> minimumHolds = new LinkedHashMap<>();

    private final List<LockChange> changes = new ArrayList<>();
    private final List<LockStep.Ended> endedLeases = new ArrayList<>();
    private final Map<LockName, LockView> finalViews = new HashMap<>();

    Batch(ShardState before, SoftState soft, LockLimits limits, ClockReading now) {
        this.before = before;
        this.soft = soft;
        this.limits = limits;
        this.now = now;
        this.leases = before.leases();
        this.size = soft.leases();
        this.lastToken = before.lastToken();
    }

    LockStep toStep() {
        ShardState next = changed
                ? new ShardState(
                        before.epoch(), before.owner(), before.commitId(), lastToken, leases, before.remainingMillis())
                : before;
        replies.replaceAll(this::refuseIfEnded);
        if (!minimumHolds.isEmpty()) {
            armed.removeIf(earlier -> minimumHolds.containsKey(earlier.token()));
            armed.addAll(minimumHolds.values());
        }
        return new LockStep(next, changed, changedGrants, replies, pushes, armed, changes, endedLeases);
    }

    /** Lets replies report this lease as held only if it is still live when the batch ends. */
    void requireLiveAtEnd(HeldLease lease) {
        promised.put(lease.token(), lease.key());
    }

    /**
     * Replaces a reply that reports a lease as held with a refusal, if the same batch has ended the
     * lease. A holder that receives such a reply continues its work. So the lease must be in the
     * state that is committed, not only live between two commands of the batch.
     */
    private LockStep.AddressedReply refuseIfEnded(LockStep.AddressedReply addressed) {
        if (!someEnded) {
            return addressed;
        }
        if (addressed.reply() instanceof LockReply.Each each) {
            return new LockStep.AddressedReply(
                    addressed.to(),
                    new LockReply.Each(each.replies().stream()
                            .map(reply -> refuseIfEnded(new LockStep.AddressedReply(addressed.to(), reply))
                                    .reply())
                            .toList()));
        }
        FencingToken token = FencingToken.NONE;
        if (addressed.reply() instanceof LockReply.Granted granted) {
            token = granted.token();
        } else if (addressed.reply() instanceof LockReply.Renewed renewed) {
            token = renewed.token();
        } else if (addressed.reply() instanceof LockReply.Downgraded downgraded) {
            token = downgraded.token();
        }
        LeaseKey key = promised.get(token);
        if (key == null || find(key).filter(isOf(token)).isPresent()) {
            return addressed;
        }
        return new LockStep.AddressedReply(
                addressed.to(),
                soft.tombstones
                        .findEnd(key)
                        .map(ended -> Refusals.lost(key, ended.end()))
                        .orElseGet(() -> Refusals.notHeld(key)));
    }

    private static Predicate<HeldLease> isOf(FencingToken token) {
        return lease -> lease.token().equals(token);
    }

    /**
     * Whether the register held this grant before the batch. Only then can a caller have seen
     * its token.
     */
    boolean wasCommitted(FencingToken token) {
        return token.compareTo(before.lastToken()) <= 0;
    }

    void reply(AttemptId to, LockReply reply) {
        replies.add(new LockStep.AddressedReply(to, reply));
    }

    void push(Push push) {
        pushes.add(push);
    }

    /**
     * Has the term start anew once the step is verified. Rewrites a checkpoint that is too short.
     */
    void startTermWhenVerified(HeldLease lease, long termMillis) {
        if (lease.checkpointMillis() > 0 && lease.checkpointMillis() < termMillis) {
            // The next owner would end the lease at its checkpoint, before this term is over.
            replace(lease.withCheckpointMillis(termMillis < lease.ttlMillis() ? termMillis : 0));
        }
        armed.add(new LockStep.Armed(lease.key(), lease.token(), termMillis));
    }

    List<HeldLease> held(LockName lock) {
        return leases.getOrDefault(lock, List.of());
    }

    /** Returns the live lease. A lease in its minimum hold counts as released, and is absent. */
    Optional<HeldLease> find(LeaseKey key) {
        LeaseTimer timer = soft.timers.get(key);
        return timer == null || timer.lease.isInMinimumHold() ? Optional.empty() : Optional.of(timer.lease);
    }

    boolean isFull() {
        return size >= limits.leasesPerShard() || isFullOfBytes();
    }

    /** The last lease may exceed the limit, so a small request never overtakes a large one. */
    boolean isFullOfBytes() {
        return soft.leaseBytes() >= limits.leaseBytes();
    }

    /**
     * Grants a lease with the next token. The token is used up even if the reply is lost, so the
     * next grant always has a greater token.
     */
    @CanIgnoreReturnValue
    HeldLease grant(LeaseRequest request, InvocationId invocation) {
        lastToken = lastToken.next();
        HeldLease lease = new HeldLease(request, lastToken, request.ttlMillis(), now.wallMillis(), List.of(invocation));
        put(lease, Holders.with(held(request.key().lock()), lease));
        size++;
        recordChange(lease, LockChange.Cause.GRANTED);
        return lease;
    }

    /**
     * Uses up a token if the shard has granted nothing yet. A register whose last token is a base
     * counts as new, so each owner after a crash would start another grace period.
     */
    void recordEndOfGrace() {
        if (lastToken.isBase()) {
            lastToken = lastToken.next();
            changed = true;
        }
    }

    /**
     * Records in the register which invocations may undo the lease, before any reply reports it as
     * held. The next owner has no other source: if the record were out of date, a late withdrawal
     * could end a lease that is in use. So the first renewal of a lease is a commit. Later renewals
     * are reads, unless they raise the time to live or extend the lease beyond its checkpoint.
     */
    @CanIgnoreReturnValue
    HeldLease setUndoableBy(HeldLease lease, List<InvocationId> invocations) {
        LeaseTimer timer = soft.timers.get(lease.key());
        if (timer != null) {
            timer.undoableBy = invocations;
        }
        if (lease.undoableBy().equals(invocations)) {
            return lease;
        }
        HeldLease next = lease.withUndoableBy(invocations);
        replace(next);
        return next;
    }

    void replace(HeldLease lease) {
        Objects.requireNonNull(soft.timers.get(lease.key())).lease = lease;
        put(lease, Holders.with(held(lease.key().lock()), lease));
    }

    /** Replaces the lease's term with a minimum hold of {@code millis} from this commit. */
    void startMinimumHold(HeldLease lease, long millis) {
        HeldLease inMinimumHold = lease.withMinimumHold(millis);
        replace(inMinimumHold);
        someEnded = true;
        soft.removeTimer(inMinimumHold.key());
        var _ = soft.addTimer(inMinimumHold);
        minimumHolds.put(
                inMinimumHold.token(),
                new LockStep.Armed(inMinimumHold.key(), inMinimumHold.token(), inMinimumHold.termMillis()));
    }

    void remove(HeldLease lease, LockChange.Cause cause) {
        put(lease, Holders.without(held(lease.key().lock()), lease.token()));
        someEnded = true;
        size--;
        soft.removeTimer(lease.key());
        recordChange(lease, cause);
        endedLeases.add(new LockStep.Ended(lease, cause, now.wallMillis()));
    }

    /** Records what happened to a lease, for the clients that watch its lock. */
    void recordChange(HeldLease lease, LockChange.Cause cause) {
        boolean held =
                cause == LockChange.Cause.RENEWED || !held(lease.key().lock()).isEmpty();
        changes.add(LockChange.of(lease, cause, held));
    }

    private void put(HeldLease lease, List<HeldLease> held) {
        LockName lock = lease.key().lock();
        changed = true;
        changedGrants.add(lease.id());
        leases = held.isEmpty() ? leases.minus(lock) : leases.plus(lock, held);
    }

    LockReply.Names names(LockCommand.Names query) {
        return NamePage.of(query, leases.navigableKeySet(), soft.waits.lockNames());
    }

    /** Returns the view that all reads of this lock share. Call it only after the last change. */
    LockView finalView(LockName lock) {
        return finalViews.computeIfAbsent(lock, first -> view(lock, Integer.MAX_VALUE));
    }

    /** @param holders how many holders are shown at most */
    LockView view(LockName lock, int holders) {
        List<HeldLease> held = held(lock);
        List<Waiter> first = soft.waits.first(lock, LockView.MAX_WAITERS);
        Optional<LeaseRequest> use = held.isEmpty()
                ? first.stream().map(waiter -> waiter.request).findFirst()
                : Optional.of(held.get(0).request());
        return new LockView(
                lock,
                use.map(LeaseRequest::mode),
                Math.min(
                        use.map(LeaseRequest::limit).orElse(1),
                        Holders.permits(held).limit()),
                held.isEmpty() ? lastToken : held.get(held.size() - 1).token(),
                held.stream().limit(holders).map(this::view).toList(),
                first.stream().map(this::view).toList(),
                soft.waits.size(lock));
    }

    private LockView.Holder view(HeldLease lease) {
        LeaseTimer timer = soft.timers.get(lease.key());
        if (timer == null) {
            return new LockView.Holder(lease, lease.ttlMillis(), 0);
        }
        if (lease.isInMinimumHold()) {
            long term = timer.armed ? millisUntil(timer.deadlineNanos) : lease.termMillis();
            return new LockView.Holder(lease, term + lease.holdAfterTermMillis(), 0);
        }
        long remaining = timer.armed ? millisUntil(timer.deadlineNanos) : timer.ttlMillis;
        return new LockView.Holder(lease.withTtlMillis(timer.ttlMillis), remaining, timer.renewals);
    }

    private LockView.Waiter view(Waiter waiter) {
        return new LockView.Waiter(waiter.request, (now.nanos() - waiter.sinceNanos) / 1_000_000);
    }

    private long millisUntil(long nanos) {
        return Math.max(0, (nanos - now.nanos()) / 1_000_000);
    }
}
