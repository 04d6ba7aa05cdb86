package dev.carabiner.internal.lock.holder.blocking;

import dev.carabiner.BlockingLease;
import dev.carabiner.ErrorCode;
import dev.carabiner.LeasedLock;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;

/** A lock whose lease belongs to a thread. It has no state of its own, so all of one name are the same lock. */
final class ThreadLock implements LeasedLock {
    private final LinkedBlockingLocks locks;
    private final Map<Key, Hold> holds;
    private final String name;
    private final LockOptions options;

    record Key(Thread thread, String name) {}

    /**
     * @param count how often the thread has locked the lock, and not unlocked it
     * @param leave notes that the work of the thread under this lock has ended
     */
    record Hold(BlockingHolding.One lease, LockOptions options, long count, Runnable leave) {
        Hold plus(int more) {
            return new Hold(lease, options, count + more, leave);
        }

        LockOptions.Mode mode() {
            return options.mode() == LockOptions.Mode.EXCLUSIVE && lease.isDowngraded()
                    ? LockOptions.Mode.SHARED
                    : options.mode();
        }
    }

    /** @param holds what the threads of one holder hold; each touches its own entries only */
    ThreadLock(LinkedBlockingLocks locks, Map<Key, Hold> holds, String name, LockOptions options) {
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
            LinkedBlockingLocks.requireTaken(refused);
            return false;
        }
    }

    @Override
    public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
        try {
            lockInterruptibly(options.waitingFor(Duration.ofNanos(Math.max(0, unit.toNanos(time)))));
            return true;
        } catch (LockException refused) {
            LinkedBlockingLocks.requireTaken(refused);
            return false;
        }
    }

    private void enter(BlockingHolding.One lease) {
        holds.put(key(), new Hold(lease, options, 1, lease.shared.work().enter()));
    }

    private boolean reenter() {
        Hold hold = holds.get(key());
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
        holds.put(key(), hold.plus(1));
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
        Hold hold = own();
        boolean lasted;
        if (hold.count() > 1) {
            holds.put(key(), hold.plus(-1));
            lasted = hold.lease().isHeld();
        } else {
            holds.remove(key());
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
        return own().lease();
    }

    private Hold own() {
        Hold hold = holds.get(key());
        if (hold == null) {
            throw new IllegalMonitorStateException(Thread.currentThread() + " does not hold lock " + name);
        }
        return hold;
    }

    private Key key() {
        return new Key(Thread.currentThread(), name);
    }

    @Override
    public Condition newCondition() {
        throw new UnsupportedOperationException("a lock of the cluster has no conditions");
    }

    @Override
    public String toString() {
        return "lock " + name;
    }
}
