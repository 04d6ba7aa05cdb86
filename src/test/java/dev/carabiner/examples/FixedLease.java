package dev.carabiner.examples;

import dev.carabiner.BlockingLocks;
import dev.carabiner.LeasedLock;
import dev.carabiner.LockOptions;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

final class FixedLease {
    static boolean run(BlockingLocks locks, LongConsumer write) throws InterruptedException {
        // Was: lock = redisson.getLock("report"), and lock.tryLock(1, 60, SECONDS)
        LeasedLock lock = locks.asLock(
                "report", LockOptions.defaults().withTtl(Duration.ofSeconds(60)).withoutRenewal());
        if (!lock.tryLock(1, TimeUnit.SECONDS)) {
            return false;
        }
        try {
            write.accept(lock.lease().token());
            return true;
        } finally {
            lock.unlock();
        }
    }
}
