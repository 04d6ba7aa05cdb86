package dev.carabiner.shedlock;

import dev.carabiner.BlockingLocks;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import java.util.Objects;
import java.util.Optional;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;

/**
 * Gives ShedLock the locks of a cluster. A job takes the lock of its name. May be used by any thread
 * that may block.
 *
 * <ul>
 *   <li>{@code lockAtMostFor} is the time to live of a lease that is not renewed. It counts from the
 *       grant, is rounded up to {@code locks.ttl.min}, and must not exceed {@code locks.ttl.max}.
 *   <li>{@code lockAtLeastFor} is a minimum hold. It counts from when the configuration was created.
 *   <li>{@link SimpleLock#extend} renews the lease and replaces the minimum hold. It never brings the
 *       end of the lease nearer. In an outage it keeps trying while the lease is held.
 *       If it throws, the old lock stays valid, and is still to be unlocked.
 * </ul>
 */
public final class CarabinerLockProvider implements ExtensibleLockProvider {
    private final BlockingLocks locks;

    /** @param locks those of a client or a member, which the caller closes */
    public CarabinerLockProvider(BlockingLocks locks) {
        this.locks = Objects.requireNonNull(locks, "locks");
    }

    /**
     * Takes the lock of a job, without waiting.
     *
     * @return empty if another caller has the lock, or its minimum hold is not over
     * @throws net.javacrumbs.shedlock.support.LockException if the service refused the request or did
     *     not answer, or if the thread was interrupted, which stays set. The caller holds nothing then
     */
    @Override
    public Optional<SimpleLock> lock(LockConfiguration configuration) {
        LockOptions options = LockOptions.defaults().withoutRenewal();
        try {
            return JobTtl.within(configuration.getLockAtMostFor(), ttl -> locks.tryAcquire(
                            configuration.getName(), options.withTtl(ttl))
                    .map(lease -> JobLock.of(lease, configuration, ttl)));
        } catch (LockException | InterruptedException failure) {
            throw JobLock.failed("taken", configuration, failure);
        }
    }
}
