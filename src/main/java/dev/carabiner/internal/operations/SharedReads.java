package dev.carabiner.internal.operations;

import dev.carabiner.internal.lock.service.LockMember;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets the requests that ask for the same thing share one read. A request never joins a read in
 * flight, because that may return a state from before the request. All requests that arrive during
 * one read share the next.
 *
 * @param <K> says what is read
 * @param <V> the result, which must be immutable
 */
final class SharedReads<K, V> {
    /** How long the next read waits for a slow one. A request then still ends within 2 s. */
    private static final Duration DELAY_LIMIT = Duration.ofMillis(100);

    private final LockMember locks;

    // Owned by the coordination context.
    /** For each key, the newest read in flight. */
    private final Map<K, Read> newest = new HashMap<>();

    private int waiting;

    SharedReads(LockMember locks) {
        this.locks = locks;
    }

    /** Returns the outcome of a read that begins now or later: {@code work}, or one like it. */
    Future<V> read(K key, Supplier<Future<V>> work) {
        Read inFlight = newest.get(key);
        if (inFlight == null) {
            return new Read(key, work).begin();
        }
        if (waiting >= LockMember.CALL_LIMIT) {
            return Future.failedFuture(locks.coordinator()
                    .capacity()
                    .refuse("reads waiting at this member: " + waiting + " (expected: below " + LockMember.CALL_LIMIT
                            + ")"));
        }
        waiting++;
        return inFlight.next(work).onComplete(outcome -> waiting--);
    }

    private final class Read {
        private final K key;
        private final Supplier<Future<V>> work;
        private final Promise<V> outcome = Promise.promise();
        private @Nullable Read next;
        private Timers.Timer delay = () -> {};

        Read(K key, Supplier<Future<V>> work) {
            this.key = key;
            this.work = work;
        }

        Future<V> begin() {
            newest.put(key, this);
            work.get().onComplete((result, failure) -> {
                if (newest.remove(key, this)) {
                    beginNext();
                }
                outcome.complete(result, failure);
            });
            return outcome.future();
        }

        Future<V> next(Supplier<Future<V>> nextWork) {
            if (next == null) {
                next = new Read(key, nextWork);
                delay = locks.timers().after(DELAY_LIMIT, this::beginNext);
            }
            return next.outcome.future();
        }

        private void beginNext() {
            if (next != null) {
                delay.cancel();
                var _ = next.begin();
            }
        }
    }
}
