package dev.carabiner.examples;

import dev.carabiner.BlockingLocks;
import dev.carabiner.LeasedLock;
import java.util.function.LongConsumer;

final class StockRoom {
    static void reserve(BlockingLocks locks, LongConsumer write) {
        LeasedLock lock = locks.asLock("stock");
        lock.lock();
        try {
            write.accept(lock.lease().token());
        } finally {
            lock.unlock();
        }
    }
}
