package dev.carabiner.client;

import dev.carabiner.BlockingLease;
import dev.carabiner.Lease;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import java.io.File;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;

/** The program of {@link BlockingClientIT}. It imports nothing of Vert.x, and prints what its clients leave behind. */
public final class PlainApplication {
    private final Set<Thread> before = Thread.getAllStackTraces().keySet();

    private PlainApplication() {}

    /** Takes the addresses of a member, of one that refuses the credentials, and of one that is down. */
    public static void main(String[] args) throws Exception {
        PlainApplication application = new PlainApplication();
        application.loseALease(args[0]);
        application.failToConnect(ClientOptions.of(args[1]));
        application.failToConnect(ClientOptions.of(args[2]).connectingFor(Duration.ofSeconds(1)));
        Thread.currentThread().interrupt();
        application.failToConnect(ClientOptions.of(args[2]).connectingFor(Duration.ofMinutes(10)));
        System.out.println("interrupted: " + Thread.interrupted());
        lockInTheCommonPool(args[0]);
    }

    private void loseALease(String address) throws Exception {
        LockOptions brief =
                LockOptions.defaults().waitingForEver().withoutRenewal().withTtl(Duration.ofSeconds(1));
        try (BlockingClient client = BlockingClient.connect(address);
                BlockingLease lease = client.locks().acquire("plain-application", brief)) {
            CompletableFuture<Lease.Loss> loss = new CompletableFuture<>();
            lease.onLost(loss::complete);
            System.out.println("lost: " + loss.get());
        } catch (LockException failure) {
            System.out.println("close: " + failure.code());
        }
        printWhatIsLeft("closed");
    }

    private void failToConnect(ClientOptions options) {
        try {
            BlockingClient.connect(options).close();
        } catch (LockException failure) {
            printWhatIsLeft(failure.code());
        }
    }

    private void printWhatIsLeft(String event) {
        List<String> left = new ArrayList<>();
        Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !before.contains(thread))
                .forEach(thread -> left.add(thread.getName()));
        left.addAll(List.of(new File(System.getProperty("java.io.tmpdir")).list()));
        System.out.println(event + ", left: " + left);
    }

    /** A thread of the pool that waits for a lock has further tasks for that lock in its own queue. */
    private static void lockInTheCommonPool(String address) {
        AtomicInteger done = new AtomicInteger();
        try (BlockingClient client = BlockingClient.connect(address)) {
            Lock lock = client.locks().asLock("plain-application/pool");
            Runnable task = () -> {
                lock.lock();
                try {
                    done.incrementAndGet();
                } finally {
                    lock.unlock();
                }
            };
            CompletableFuture.completedFuture(0)
                    .thenComposeAsync(begun -> {
                        CompletableFuture<?>[] others = new CompletableFuture<?>[19];
                        for (int i = 0; i < others.length; i++) {
                            others[i] = CompletableFuture.runAsync(task);
                        }
                        task.run();
                        return CompletableFuture.allOf(others);
                    })
                    .join();
        }
        System.out.println("tasks of the common pool: " + done);
    }
}
