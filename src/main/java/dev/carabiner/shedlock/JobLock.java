package dev.carabiner.shedlock;

import dev.carabiner.BlockingLease;
import dev.carabiner.ErrorCode;
import dev.carabiner.LockException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;

/** The lease of one run of a job, until it is unlocked or extended. */
final class JobLock extends AbstractSimpleLock {
    private static final long RETRY_DELAY_MILLIS = 250;
    private static final Set<String> RETRYABLE_CODES =
            Set.of(ErrorCode.UNAVAILABLE.label(), ErrorCode.TOO_MANY.label());

    private final BlockingLease lease;

    /** Whether the lease lasts longer than ShedLock has asked for. */
    private final boolean roundedUp;

    /** Gives the lease the minimum hold that the configuration has left. */
    static SimpleLock of(BlockingLease lease, LockConfiguration configuration, Duration ttl) {
        Duration left = Duration.between(ClockProvider.now(), configuration.getLockAtLeastUntil());
        // ShedLock's clock counts whole milliseconds. A fraction would become a minimum hold.
        lease.holdAtLeast(Duration.ofMillis(Math.max(0, left.toMillis())));
        return new JobLock(lease, configuration, ttl);
    }

    /** Turns a failure into the exception that ShedLock's providers throw. An interrupt stays set. */
    static RuntimeException failed(String verb, LockConfiguration configuration, Exception failure) {
        String reason = failure.getMessage();
        if (failure instanceof InterruptedException) {
            Thread.currentThread().interrupt();
            reason = "the thread was interrupted";
        }
        return new net.javacrumbs.shedlock.support.LockException(
                "lock " + configuration.getName() + " was not " + verb + ": " + reason, failure);
    }

    private JobLock(BlockingLease lease, LockConfiguration configuration, Duration ttl) {
        super(configuration);
        this.lease = lease;
        this.roundedUp = ttl.compareTo(configuration.getLockAtMostFor()) > 0;
    }

    @Override
    protected void doUnlock() {
        release();
    }

    @Override
    protected Optional<SimpleLock> doExtend(LockConfiguration next) {
        if (roundedUp && ClockProvider.now().isAfter(lockConfiguration.getLockAtMostUntil())) {
            release();
            return Optional.empty();
        }
        try {
            return JobTtl.within(next.getLockAtMostFor(), ttl -> {
                renewWhileHeld(ttl);
                return Optional.of(of(lease, next, ttl));
            });
        } catch (LockException | InterruptedException failure) {
            if (failure instanceof LockException refused && refused.code().equals(ErrorCode.LOST.label())) {
                // ShedLock allows no unlock after this, and the members may still have the lease.
                release();
                return Optional.empty();
            }
            throw failed("extended", next, failure);
        }
    }

    /** In ShedLock, a lock ends at {@code lockAtMostFor}, and a later unlock is no failure. */
    private void release() {
        try {
            lease.close();
        } catch (LockException failure) {
            if (!failure.code().equals(ErrorCode.LOST.label())) {
                throw failure;
            }
        }
    }

    /** Retries until {@code lost}, because {@code KeepAliveLockProvider} may stop at one failure. */
    private void renewWhileHeld(Duration ttl) throws InterruptedException {
        while (true) {
            try {
                lease.renew(ttl);
                return;
            } catch (LockException failure) {
                if (!RETRYABLE_CODES.contains(failure.code())) {
                    throw failure;
                }
                Thread.sleep(RETRY_DELAY_MILLIS);
            }
        }
    }
}
