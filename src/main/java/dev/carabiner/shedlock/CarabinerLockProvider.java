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
 * A ShedLock provider for the locks of a cluster. A job acquires the lock that has its name. May be
 * used by any thread that may block.
 *
 * <ul>
 *   <li>{@code lockAtMostFor} is the time to live of a lease that is not renewed. It counts from the
 *       grant, is rounded up to {@code locks.ttl.min}, and must not exceed {@code locks.ttl.max}.
 *   <li>{@code lockAtLeastFor} is a minimum hold. It counts from when the configuration was created.
 *   <li>{@link SimpleLock#extend} renews the lease and replaces the minimum hold. It never shortens
 *       the lease. During an outage it retries for as long as the lease is held. If it throws, the
 *       old lock stays valid, and the caller must still unlock it.
 * </ul>
 */
public final class CarabinerLockProvider implements ExtensibleLockProvider {
    private final BlockingLocks locks;

    /** @param locks the locks of a client or member; this provider never closes them */
    public CarabinerLockProvider(BlockingLocks locks) {
        this.locks = Objects.requireNonNull(locks, "locks");
    }

    /**
     * Acquires the lock of a job, without waiting.
     *
     * @return empty if another caller has the lock, or its minimum hold is not over
     * @throws net.javacrumbs.shedlock.support.LockException if the cluster refused the request or
     *     did not respond, or if the thread was interrupted (its interrupt status stays set). The
     *     caller then holds nothing
     */
    @Override
    public Optional<SimpleLock> lock(LockConfiguration configuration) {
        LockOptions options = LockOptions.defaults().withoutRenewal();
        try {
            return JobTtl.within(
                    configuration.getLockAtMostFor(),
                    ttl -> locks.tryAcquire(configuration.getName(), options.withTtl(ttl))
                            .map(lease -> JobLock.of(lease, configuration, ttl)));
        } catch (LockException | InterruptedException failure) {
            throw JobLock.failed("taken", configuration, failure);
        }
    }
}
