package dev.carabiner.internal.holder.blocking;

import dev.carabiner.BlockingLease;
import dev.carabiner.ErrorCode;
import dev.carabiner.LeasedLock;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import org.jspecify.annotations.Nullable;

/**
 * A lock whose lease belongs to a thread. Instances with the same name act as one lock, because
 * their state is in {@link ThreadHolds}.
 */
final class ThreadLock implements LeasedLock {
    private final HolderBlockingLocks locks;
    private final ThreadHolds holds;
    private final String name;
    private final LockOptions options;

    /**
     * @param count the reentrant hold count: the thread's locks minus its unlocks
     * @param writes how many of these holds are exclusive
     * @param leave records that the thread's work under this lock has ended
     */
    record Hold(BlockingHolding.One lease, LockOptions options, long count, long writes, Runnable leave) {
        /** Any instance may unlock. If its mode has no holds, the other mode's count drops. */
        Hold plus(int more, LockOptions.Mode mode) {
            long newWrites = mode == LockOptions.Mode.EXCLUSIVE ? writes + more : writes;
            return new Hold(lease, options, count + more, Math.max(0, Math.min(newWrites, count + more)), leave);
        }

        LockOptions.Mode mode() {
            return options.mode() == LockOptions.Mode.EXCLUSIVE && lease.isDowngraded()
                    ? LockOptions.Mode.SHARED
                    : options.mode();
        }
    }

    ThreadLock(HolderBlockingLocks locks, ThreadHolds holds, String name, LockOptions options) {
        this.locks = locks;
        this.holds = holds;
        this.name = name;
        this.options = options;
    }

    @Override
    public void lock() {
        if (!reenter()) {
            enter(locks.acquireUninterruptibly(name, options.waitingForEver()));
        }
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        lockInterruptibly(options.waitingForEver());
    }

    private void lockInterruptibly(LockOptions waiting) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        if (!reenter()) {
            enter(locks.acquire(name, waiting));
        }
    }

    @Override
    public boolean tryLock() {
        try {
            if (!reenter()) {
                enter(locks.acquireUninterruptibly(name, options.waitingFor(Duration.ZERO)));
            }
            return true;
        } catch (LockException refused) {
            HolderBlockingLocks.rethrowUnlessHeld(refused);
            return false;
        }
    }

    @Override
    public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
        try {
            lockInterruptibly(options.waitingFor(Duration.ofNanos(Math.max(0, unit.toNanos(time)))));
            return true;
        } catch (LockException refused) {
            HolderBlockingLocks.rethrowUnlessHeld(refused);
            return false;
        }
    }

    private void enter(BlockingHolding.One lease) {
        holds.put(name, new Hold(lease, options, 0, 0, lease.enter()).plus(1, options.mode()));
    }

    private boolean reenter() {
        Hold hold = holds.get(name);
        if (hold == null) {
            return false;
        }
        hold.lease().checkHeld();
        if (!isCoveredBy(hold)) {
            throw new LockException(new LockException(
                    ErrorCode.CONFLICT.label(),
                    "this thread holds " + name + " in mode " + label(hold.mode())
                            + ", which does not cover this request in mode " + label(options.mode())
                            + ": it would wait for itself (expected: an unlock first)"));
        }
        holds.put(name, hold.plus(1, options.mode()));
        return true;
    }

    private boolean isCoveredBy(Hold hold) {
        return switch (options.mode()) {
            case EXCLUSIVE -> hold.mode() == LockOptions.Mode.EXCLUSIVE;
            case SHARED -> hold.mode() != LockOptions.Mode.PERMIT;
            case PERMIT ->
                hold.mode() == LockOptions.Mode.PERMIT
                        && hold.options().limit() == options.limit()
                        && hold.options().permits() >= options.permits();
        };
    }

    private static String label(LockOptions.Mode mode) {
        return mode.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public void unlock() {
        Hold hold = requireHold();
        boolean lasted;
        if (hold.count() > 1) {
            Hold rest = hold.plus(-1, options.mode());
            holds.put(name, rest);
            if (rest.writes() == 0 && rest.mode() == LockOptions.Mode.EXCLUSIVE) {
                rest.lease().downgradeWithTimeout();
            }
            lasted = hold.lease().isHeld();
        } else {
            holds.remove(name);
            hold.leave().run();
            lasted = hold.lease().release();
        }
        if (!lasted) {
            throw new IllegalMonitorStateException("the lease of " + name
                    + " was lost before it was unlocked; the work may have overlapped with another holder's");
        }
    }

    @Override
    public BlockingLease lease() {
        return requireHold().lease();
    }

    private Hold requireHold() {
        Hold hold = holds.get(name);
        if (hold == null) {
            throw new IllegalMonitorStateException(Thread.currentThread() + " does not hold lock " + name);
        }
        return hold;
    }

    @Override
    public Condition newCondition() {
        throw new UnsupportedOperationException("a lock of the cluster has no conditions");
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ThreadLock lock && identity().equals(lock.identity());
    }

    @Override
    public int hashCode() {
        return identity().hashCode();
    }

    private List<Object> identity() {
        return List.of(locks, name, options.mode(), options.permits(), options.limit());
    }

    @Override
    public String toString() {
        return "lock " + name;
    }
}
