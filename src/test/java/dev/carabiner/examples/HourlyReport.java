package dev.carabiner.examples;

import static java.time.Duration.ofMinutes;

import dev.carabiner.BlockingLease;
import dev.carabiner.BlockingLocks;
import dev.carabiner.LockOptions;
import java.util.Optional;
import java.util.function.LongConsumer;

final class HourlyReport {
    private static final LockOptions ONCE = LockOptions.defaults().heldAtLeast(ofMinutes(5));

    /** Each process calls this on the hour. One of them writes the report. */
    static void run(BlockingLocks locks, LongConsumer write) throws InterruptedException {
        Optional<BlockingLease> turn = locks.tryAcquire("jobs/hourly-report", ONCE);
        if (turn.isPresent()) {
            try (BlockingLease lease = turn.get()) {
                write.accept(lease.token());
            }
        }
    }
}
