package dev.carabiner.examples;

import dev.carabiner.BlockingLocks;
import dev.carabiner.LockOptions;
import java.util.List;
import java.util.function.LongBinaryOperator;

final class MoneyTransfer {
    static long move(BlockingLocks locks, String from, String to, LongBinaryOperator book) throws InterruptedException {
        return locks.withLocks(
                List.of(from, to),
                LockOptions.defaults().waitingForEver(),
                leases -> book.applyAsLong(
                        leases.get(from).token(), leases.get(to).token()));
    }
}
