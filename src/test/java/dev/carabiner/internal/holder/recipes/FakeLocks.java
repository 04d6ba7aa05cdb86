package dev.carabiner.internal.holder.recipes;

import dev.carabiner.BlockingLocks;
import dev.carabiner.Lease;
import dev.carabiner.LeaseSet;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.LockRequest;
import dev.carabiner.Locks;
import dev.carabiner.PartitionHandler;
import dev.carabiner.Partitions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Fake locks for one thread: exclusive, granted in the order of requests; nothing expires unless a
 * test says so.
 */
public final class FakeLocks implements Locks {
    private final Map<String, Held> held = new HashMap<>();
    private final Map<String, Deque<Promise<Lease>>> waits = new HashMap<>();
    private long lastToken;
    /** The failure of the next acquisitions, if they are to fail. */
    private Optional<LockException> failing = Optional.empty();

    void failing(@Nullable String code) {
        failing = Optional.ofNullable(code).map(word -> new LockException(word, word));
    }

    /** Ends all waits with a time-out. */
    void waitsEnd() {
        waits.values().forEach(queue -> {
            while (!queue.isEmpty()) {
                queue.remove().fail(new LockException("timeout", "timeout"));
            }
        });
    }

    /**
     * Takes the lease from its holder, which is told first, and grants the lock to the
     * next request.
     */
    void lose(String name) {
        Held lease = held.remove(name);
        if (lease != null) {
            lease.lost.complete(Lease.Loss.EXPIRED);
            grantNext(name);
        }
    }

    boolean isHeld(String name) {
        return held.containsKey(name);
    }

    @Override
    public Future<Lease> acquire(String name, LockOptions options) {
        if (failing.isPresent()) {
            return Future.failedFuture(failing.get());
        }
        Promise<Lease> granted = Promise.promise();
        waits.computeIfAbsent(name, fresh -> new ArrayDeque<>()).add(granted);
        grantNext(name);
        return granted.future();
    }

    /** A canceled request keeps its place, and releases the lease once it is granted. */
    @Override
    public LockRequest request(String name, LockOptions options) {
        Future<Lease> granted = acquire(name, options);
        return new LockRequest() {
            @Override
            public Future<Lease> granted() {
                return granted;
            }

            @Override
            public Future<Void> cancel() {
                return granted.compose(Lease::release).otherwiseEmpty();
            }
        };
    }

    private void grantNext(String name) {
        Deque<Promise<Lease>> queue = waits.getOrDefault(name, new ArrayDeque<>());
        if (!held.containsKey(name) && !queue.isEmpty()) {
            Held lease = new Held(name, ++lastToken);
            held.put(name, lease);
            queue.remove().complete(lease);
        }
    }

    @Override
    public <T> Future<T> withLock(String name, LockOptions options, Function<Lease, Future<T>> work) {
        throw new UnsupportedOperationException("withLock");
    }

    @Override
    public Future<LeaseSet> acquireAll(Collection<String> names, LockOptions options) {
        throw new UnsupportedOperationException("acquireAll");
    }

    @Override
    public <T> Future<T> withLocks(Collection<String> names, LockOptions options, Function<LeaseSet, Future<T>> work) {
        throw new UnsupportedOperationException("withLocks");
    }

    @Override
    public Partitions partitions(String name, int count, LockOptions options, PartitionHandler handler) {
        throw new UnsupportedOperationException("partitions");
    }

    @Override
    public BlockingLocks blocking() {
        throw new UnsupportedOperationException("blocking");
    }

    private final class Held implements Lease {
        private final String name;
        private final long token;
        private final Promise<Loss> lost = Promise.promise();

        Held(String name, long token) {
            this.name = name;
            this.token = token;
        }

        @Override
        public String lock() {
            return name;
        }

        @Override
        public String leaseId() {
            return "lease-" + token;
        }

        @Override
        public long token() {
            return token;
        }

        @Override
        public boolean isHeld() {
            return held.get(name) == this;
        }

        @Override
        public Duration remaining() {
            return isHeld() ? Duration.ofDays(1) : Duration.ZERO;
        }

        @Override
        public Future<Void> renew() {
            return Future.succeededFuture();
        }

        @Override
        public Future<Void> downgrade() {
            throw new UnsupportedOperationException("downgrade");
        }

        @Override
        public Future<Void> release() {
            if (held.remove(name, this)) {
                grantNext(name);
            }
            return Future.succeededFuture();
        }

        @Override
        public void close() {
            var _ = release();
        }

        @Override
        public Future<Loss> lost() {
            return lost.future();
        }
    }
}
