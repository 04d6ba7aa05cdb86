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
 * register has confirmed the step.
 */
final class Batch {
    final SoftState soft;
    final LockLimits limits;
    final Now now;

    private final ShardState before;
    private PSortedMap<LockName, List<HeldLease>> leases;
    private final Set<GrantId> changedGrants = new LinkedHashSet<>();
    private int size;
    private FencingToken lastToken;
    private boolean changed;
    private boolean someEnded;

    private final List<LockStep.Answer> answers = new ArrayList<>();
    private final Map<FencingToken, LeaseKey> promised = new HashMap<>();
    private final List<Push> pushes = new ArrayList<>();
    private final List<LockStep.Armed> armed = new ArrayList<>();

    /** The time of each lease that this step has kept. No earlier one of that lease counts. */
    private final Map<FencingToken, LockStep.Armed> holds = new LinkedHashMap<>();

    private final List<LockChange> changes = new ArrayList<>();
    private final List<LockStep.Ended> endings = new ArrayList<>();

    Batch(ShardState before, SoftState soft, LockLimits limits, Now now) {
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
        answers.replaceAll(this::unlessItHasEnded);
        if (!holds.isEmpty()) {
            armed.removeIf(earlier -> holds.containsKey(earlier.token()));
            armed.addAll(holds.values());
        }
        return new LockStep(next, changed, changedGrants, answers, pushes, armed, changes, endings);
    }

    /**
     * Lets answers say that this lease was granted or renewed only if it still stands at the end of
     * the batch.
     */
    void mustStand(HeldLease lease) {
        promised.put(lease.token(), lease.key());
    }

    /**
     * Replaces a grant or the answer to a renewal by a refusal if the same batch has ended the
     * lease. A holder that is told of either works on. So the lease must stand in what the register
     * will hold, not only between two commands of the batch.
     */
    private LockStep.Answer unlessItHasEnded(LockStep.Answer answer) {
        if (!someEnded) {
            return answer;
        }
        if (answer.reply() instanceof LockReply.Each each) {
            return new LockStep.Answer(
                    answer.to(),
                    new LockReply.Each(each.replies().stream()
                            .map(reply -> unlessItHasEnded(new LockStep.Answer(answer.to(), reply))
                                    .reply())
                            .toList()));
        }
        FencingToken token = FencingToken.NONE;
        if (answer.reply() instanceof LockReply.Granted granted) {
            token = granted.token();
        } else if (answer.reply() instanceof LockReply.Renewed renewed) {
            token = renewed.token();
        } else if (answer.reply() instanceof LockReply.Downgraded downgraded) {
            token = downgraded.token();
        }
        LeaseKey key = promised.get(token);
        if (key == null || find(key).filter(isOf(token)).isPresent()) {
            return answer;
        }
        return new LockStep.Answer(
                answer.to(),
                soft.tombstones
                        .findEnd(key)
                        .map(ended -> Refusing.lost(key, ended.end()))
                        .orElseGet(() -> Refusing.notHeld(key)));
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

    void answer(AttemptId to, LockReply reply) {
        answers.add(new LockStep.Answer(to, reply));
    }

    void push(Push push) {
        pushes.add(push);
    }

    /** Starts the time of the lease, or starts it anew, when this step is confirmed. */
    void arm(HeldLease lease, long termMillis) {
        if (lease.leftMillis() > 0 && lease.leftMillis() < termMillis) {
            // The next owner would end the lease at its checkpoint, under a holder that counts on this term.
            replace(lease.withLeftMillis(termMillis < lease.ttlMillis() ? termMillis : 0));
        }
        armed.add(new LockStep.Armed(lease.key(), lease.token(), termMillis));
    }

    List<HeldLease> held(LockName lock) {
        return leases.getOrDefault(lock, List.of());
    }

    /** The lease that a holder may speak for. One that is only kept has its tombstone instead. */
    Optional<HeldLease> find(LeaseKey key) {
        LeaseTimer timer = soft.timers.get(key);
        return timer == null || timer.lease.isKept() ? Optional.empty() : Optional.of(timer.lease);
    }

    boolean isFull() {
        return size >= limits.leasesPerShard() || isFullOfBytes();
    }

    /** The last lease may exceed the bound. So a small request never overtakes a large one. */
    boolean isFullOfBytes() {
        return soft.leaseBytes() >= limits.leaseBytes();
    }

    /**
     * Grants a lease with the next token. The token is used up even if the answer is lost, so the
     * grant after it always has a greater one.
     */
    @CanIgnoreReturnValue
    HeldLease grant(LeaseRequest request, InvocationId invocation) {
        lastToken = lastToken.next();
        HeldLease lease = new HeldLease(request, lastToken, request.ttlMillis(), now.wallMillis(), List.of(invocation));
        put(lease, Holders.with(held(request.key().lock()), lease));
        size++;
        happened(lease, LockChange.Cause.GRANTED);
        return lease;
    }

    /**
     * Uses up a token if the shard has granted nothing yet. A register whose newest token is a
     * base looks as if it was created just now, so each owner after a crash would wait for a
     * grace again.
     */
    void recordEndOfGrace() {
        if (lastToken.isBase()) {
            lastToken = lastToken.next();
            changed = true;
        }
    }

    /**
     * Records in the register which invocations may undo the lease, before any caller is told that
     * it is held. An owner that claims the shard later has nothing else to go by: if the record
     * were out of date, a late withdrawal could end a lease that is in use. So the first renewal of
     * a lease is a commit. Later ones are not, unless they ask for a longer time to live.
     */
    @CanIgnoreReturnValue
    HeldLease undoableBy(HeldLease lease, List<InvocationId> invocations) {
        LeaseTimer timer = soft.timers.get(lease.key());
        if (timer != null) {
            timer.undoableBy = invocations;
        }
        if (lease.grantedTo().equals(invocations)) {
            return lease;
        }
        HeldLease next = lease.withGrantedTo(invocations);
        replace(next);
        return next;
    }

    void replace(HeldLease lease) {
        Objects.requireNonNull(soft.timers.get(lease.key())).lease = lease;
        put(lease, Holders.with(held(lease.key().lock()), lease));
    }

    /** Lets a released lease keep its lock for so long from this commit, in place of the time that it had. */
    void keep(HeldLease lease, long millis) {
        HeldLease kept = lease.keptFor(millis);
        replace(kept);
        someEnded = true;
        soft.removeTimer(kept.key());
        LeaseTimer unused = soft.addTimer(kept);
        holds.put(kept.token(), new LockStep.Armed(kept.key(), kept.token(), kept.termMillis()));
    }

    void remove(HeldLease lease, LockChange.Cause cause) {
        put(lease, Holders.without(held(lease.key().lock()), lease.token()));
        someEnded = true;
        size--;
        soft.removeTimer(lease.key());
        happened(lease, cause);
        endings.add(new LockStep.Ended(lease, cause, now.wallMillis()));
    }

    /** Notes what happened to a lease, for the clients that watch its lock. */
    void happened(HeldLease lease, LockChange.Cause cause) {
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

    LockReply.Names names(LockCommand.Names asked) {
        return NamePage.of(asked, leases.navigableKeySet(), soft.waits.lockNames());
    }

    LockView view(LockName lock) {
        return view(lock, Integer.MAX_VALUE);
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
        if (lease.isKept()) {
            long term = timer.armed ? millisUntil(timer.deadlineNanos) : lease.termMillis();
            return new LockView.Holder(lease, term + lease.laterMillis(), 0);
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
