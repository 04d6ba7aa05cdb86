package dev.carabiner.examples;

import dev.carabiner.BlockingLease;
import dev.carabiner.BlockingLocks;
import java.util.List;

final class LongExport {
    static void run(BlockingLocks locks, List<Runnable> steps, Runnable abortStep) throws InterruptedException {
        try (BlockingLease lease = locks.acquire("export")) {
            lease.onLost(how -> abortStep.run());
            for (Runnable step : steps) {
                lease.checkHeld();
                step.run();
            }
        }
    }
}
