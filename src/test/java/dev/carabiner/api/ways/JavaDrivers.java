package dev.carabiner.api.ways;

import static dev.carabiner.api.ways.Driver.result;
import static dev.carabiner.cluster.TestCluster.await;

import dev.carabiner.AsyncLease;
import dev.carabiner.BlockingLease;
import dev.carabiner.Lease;
import dev.carabiner.LeaseSet;
import dev.carabiner.LeasedLock;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.LockRequest;
import dev.carabiner.Locks;
import dev.carabiner.Warnings;
import dev.carabiner.api.ways.Driver.Target;
import dev.carabiner.client.AsyncClient;
import dev.carabiner.client.BlockingClient;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.cluster.CarabinerClusterManager;
import dev.carabiner.cluster.ClusterSettings;
import io.vertx.core.Vertx;
import io.vertx.core.VertxException;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.shareddata.Lock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;

/** Drives the Java APIs. */
final class JavaDrivers {
    private JavaDrivers() {}

    /** Takes a lock, and keeps no reference to its lease. */
    interface Acquire {
        void andDrop(String lock, LockOptions options) throws Exception;
    }

    record JavaDriver(Driver driver, Acquire acquire, Runnable closer) implements Driver {
        JavaDriver(Driver driver, Acquire acquire) {
            this(driver, acquire, () -> {});
        }

        JavaDriver closing(Runnable closer) {
            return new JavaDriver(driver, acquire, closer);
        }

        @Override
        public void withLocks(List<String> locks, Wait wait, Work work) throws Exception {
            driver.withLocks(locks, wait, work);
        }

        @Override
        public void acquireAndDrop(String lock, Duration ttl) throws Exception {
            acquire.andDrop(lock, Wait.LONG.options().withTtl(ttl));
        }

        @Override
        public void close() {
            closer.run();
        }
    }

    static JavaDriver locks(Locks locks) {
        Driver driver = (names, wait, work) -> {
            if (names.size() > 1) {
                LeaseSet set = result(locks.acquireAll(names, wait.options()));
                work.run(set.lost()::isComplete);
                result(set.release());
                return;
            }
            LockRequest request = locks.request(names.get(0), wait.options());
            try {
                Lease lease = result(request.granted());
                work.run(lease.lost()::isComplete);
                result(lease.release());
            } catch (InterruptedException cancelled) {
                result(request.cancel());
                throw cancelled;
            }
        };
        return new JavaDriver(driver, (name, options) -> {
            var _ = result(locks.acquire(name, options));
        });
    }

    static Driver carabinerClient(Target target) throws Exception {
        Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
        try {
            CarabinerClient client = result(CarabinerClient.connect(vertx, target.clientOptions()));
            return locks(client.locks()).closing(() -> await(vertx.close()));
        } catch (ExecutionException failed) {
            await(vertx.close());
            throw failed;
        }
    }

    static Driver blockingClient(Target target) {
        BlockingClient client = BlockingClient.connect(target.clientOptions());
        Driver driver = (names, wait, work) -> {
            if (names.size() > 1) {
                try (var set = client.locks().acquireAll(names, wait.options())) {
                    work.run(() -> !set.isHeld());
                }
                return;
            }
            try (BlockingLease lease = client.locks().acquire(names.get(0), wait.options())) {
                work.run(isLost(lease));
            }
        };
        Acquire acquire = (name, options) -> {
            var _ = client.locks().acquire(name, options);
        };
        return new JavaDriver(driver, acquire, client::close);
    }

    static Driver asyncClient(Target target) throws Exception {
        AsyncClient client = AsyncClient.connect(target.clientOptions(), ForkJoinPool.commonPool())
                .toCompletableFuture()
                .get();
        Driver driver = (names, wait, work) -> {
            if (names.size() > 1) {
                var set = client.acquireAll(names, wait.options())
                        .toCompletableFuture()
                        .get();
                work.run(() -> !set.isHeld());
                set.release().toCompletableFuture().get();
                return;
            }
            CompletableFuture<AsyncLease> request =
                    client.acquire(names.get(0), wait.options()).toCompletableFuture();
            try {
                AsyncLease lease = request.get();
                work.run(lease.lost().toCompletableFuture()::isDone);
                lease.release().toCompletableFuture().get();
            } catch (InterruptedException cancelled) {
                request.cancel(false);
                throw cancelled;
            }
        };
        Acquire acquire = (name, options) -> {
            var _ = client.acquire(name, options).toCompletableFuture().get();
        };
        return new JavaDriver(
                driver, acquire, () -> client.close().toCompletableFuture().join());
    }

    static Driver asLock(Target target) {
        BlockingClient client = BlockingClient.connect(target.clientOptions());
        Driver driver = (names, wait, work) -> {
            LeasedLock lock = client.locks().asLock(names.get(0));
            if (!lock.tryLock(wait.millis, TimeUnit.MILLISECONDS)) {
                throw new LockException("not_acquired", "tryLock has returned false");
            }
            try {
                work.run(isLost(lock.lease()));
            } finally {
                unlock(lock);
            }
        };
        return new JavaDriver(
                driver, (name, options) -> client.locks().asLock(name, options).lock(), client::close);
    }

    private static void unlock(LeasedLock lock) {
        try {
            lock.unlock();
        } catch (IllegalMonitorStateException lost) {
            throw new LockException("lost", lost.toString());
        }
    }

    static Callable<Boolean> isLost(BlockingLease lease) {
        CompletableFuture<Lease.Loss> loss = new CompletableFuture<>();
        lease.onLost(loss::complete);
        return loss::isDone;
    }

    /** Every failure is a timeout, which gives a reason unless the lock was held. Only the log tells of a loss. */
    static JavaDriver getLock(Vertx vertx) {
        Driver driver = (names, wait, work) -> {
            String name = names.get(0);
            try (Warnings log = Warnings.open()) {
                Lock lock = result(vertx.sharedData().getLockWithTimeout(name, wait.millis));
                work.run(() -> !log.with(name + " was lost while held").isEmpty());
                lock.release();
            } catch (ExecutionException failed) {
                String timeout = "Timed out waiting to get lock " + name + " after " + wait.millis + " ms";
                String text = failed.getCause() instanceof VertxException cause ? "" + cause.getMessage() : "";
                if (!text.startsWith(timeout)) {
                    throw failed;
                }
                throw new LockException(text.equals(timeout) ? "timeout" : "unavailable", text);
            }
        };
        return new JavaDriver(driver, (name, options) -> {
            var _ = result(vertx.sharedData().getLock(name)); // Its time to live is a setting.
        });
    }

    /** Starts an application in remote mode. */
    static Driver pod(Target target) {
        Map<String, String> settings = new HashMap<>(Map.of("remote.members", target.joinedUrls()));
        target.token().ifPresent(token -> settings.put("remote.credential", token));
        Vertx vertx = await(Vertx.builder()
                .with(new VertxOptions().setEventBusOptions(new EventBusOptions().setHost("127.0.0.1")))
                .withClusterManager(new CarabinerClusterManager(new ClusterSettings(1, settings).nextMember(Map.of())))
                .buildClustered());
        return getLock(vertx).closing(() -> await(vertx.close()));
    }
}
