package app;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import org.springframework.boot.CommandLineRunner;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.stereotype.Component;

/** Works under a lock of the registry, and prints who else gets that lock meanwhile. */
@Component
public class Stock implements CommandLineRunner {
    private final LockRegistry registry;

    Stock(LockRegistry registry) {
        this.registry = registry;
    }

    @Override
    public void run(String... args) {
        Lock lock = registry.obtain("stock");
        lock.lock();
        try {
            boolean other = CompletableFuture.supplyAsync(this::isGranted).join();
            System.out.println("stock: granted to this thread " + isGranted() + ", to another " + other);
        } finally {
            lock.unlock();
        }
    }

    private boolean isGranted() {
        Lock lock = registry.obtain("stock");
        boolean granted = lock.tryLock();
        if (granted) {
            lock.unlock();
        }
        return granted;
    }
}
