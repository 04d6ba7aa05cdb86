package dev.carabiner.api.locks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.BlockingLease;
import dev.carabiner.BlockingLocks;
import dev.carabiner.Carabiner;
import dev.carabiner.LockOperator;
import dev.carabiner.LockOptions;
import dev.carabiner.ThreeMembers;
import dev.carabiner.client.BlockingClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

/**
 * A program of {@link VirtualThreadsIT}: 10,000 virtual threads wait at once. The JVM has at most 256
 * carriers, so the queues fill only if a waiter pins none.
 */
public final class VirtualWaiters {
    private static final int THREADS = 10_000;
    /** The default for an address, at a member that does not listen on loopback. */
    private static final Map<String, String> SETTINGS = Map.of("limits.rate", "1000");

    private final Carabiner member;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    private VirtualWaiters(Carabiner member) {
        this.member = member;
    }

    public static void main(String[] args) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            Thread.currentThread().getThreadGroup().uncaughtException(thread, failure);
            System.exit(1);
        });
        new VirtualWaiters(ThreeMembers.start(1, 0, SETTINGS).member(0)).run();
        System.exit(0);
    }

    private void run() throws Exception {
        try (BlockingClient client = BlockingClient.connect(member.http())) {
            for (BlockingLocks locks : List.of(member.locks().blocking(), client.locks())) {
                allWaitAndGetTheirLock(locks, 1);
                allWaitAndGetTheirLock(locks, 1000);
            }
        }
    }

    private void allWaitAndGetTheirLock(BlockingLocks locks, int names) throws Exception {
        LockOptions lasting = LockOptions.defaults().waitingForEver().withTtl(Duration.ofMinutes(10));
        List<BlockingLease> taken = new ArrayList<>();
        for (int i = 0; i < names; i++) {
            taken.add(member.locks().blocking().acquire("lock-" + i, lasting));
        }
        int[] entered = new int[names]; // Guarded by the locks alone.
        List<Future<?>> waiters = new ArrayList<>();
        for (int i = 0; i < THREADS; i++) {
            int index = i % names;
            Lock lock = locks.asLock("lock-" + index);
            waiters.add(threads.submit(() -> {
                lock.lock();
                try {
                    entered[index]++;
                } finally {
                    lock.unlock();
                }
            }));
        }
        LockOperator operator = new LockOperator(member);
        taken.forEach(lease -> operator.awaitWaiting(lease.lock(), THREADS / names));

        taken.forEach(BlockingLease::close);

        for (Future<?> waiter : waiters) {
            waiter.get(8, TimeUnit.MINUTES);
        }
        assertThat(entered).containsOnly(THREADS / names);
    }
}
