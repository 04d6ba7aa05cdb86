package dev.carabiner.spring;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.BlockingLease;
import dev.carabiner.ErrorCode;
import dev.carabiner.LeasedLock;
import dev.carabiner.LockException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A lock that a call of a method with {@link WithLock} needs. */
record NamedLock(String name, LeasedLock lock, Duration waitFor) {
    boolean isHeldByThisThread() {
        try {
            var _ = lock.lease();
            return true;
        } catch (IllegalMonitorStateException notHeld) {
            return false;
        }
    }

    /** @throws LockException if the lock was not granted */
    void acquire() throws InterruptedException {
        if (!lock.tryLock(waitFor.toMillis(), TimeUnit.MILLISECONDS)) {
            throw waitFor.isZero()
                    ? LockInterceptor.failure(ErrorCode.HELD, "another lease holds lock " + name)
                    : LockInterceptor.failure(
                            ErrorCode.TIMEOUT,
                            "lock " + name + " was not granted within " + waitFor.toMillis() + " ms");
        }
    }

    /** Empty only for a mock. */
    Optional<BlockingLease> lease() {
        return Optional.ofNullable(lock.lease());
    }

    /** Returns whether the lease has lasted until now. */
    @CanIgnoreReturnValue
    boolean unlock() {
        try {
            lock.unlock();
            return true;
        } catch (IllegalMonitorStateException lost) {
            return false;
        }
    }
}
