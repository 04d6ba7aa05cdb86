package dev.carabiner.internal.operations;

import dev.carabiner.OperationFailure;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Bounds how much of one kind of work is in progress. The rest waits, and the connections take
 * turns. Work is refused with {@code too_many} if too much waits, or if its turn does not come in
 * time.
 */
final class FairQueue {
    static final Duration WAIT_TIMEOUT = Duration.ofSeconds(3);

    private final Timers timers;
    private final Bounds bounds;
    private final Function<String, OperationFailure> refusal;

    // Owned by the coordination context.
    /** The connection that is next comes first. */
    private final Map<Object, Set<Turn<?>>> byConnection = new LinkedHashMap<>();

    private long running;
    private long waiting;
    private boolean admitting;

    /**
     * The limits on the total weight of the work. The last piece may exceed them.
     *
     * @param unit says in a refusal what the weights count
     */
    record Bounds(String unit, long running, long waiting) {}

    /** @param refusal creates the error for work that is refused */
    FairQueue(Timers timers, Bounds bounds, Function<String, OperationFailure> refusal) {
        this.timers = timers;
        this.bounds = bounds;
        this.refusal = refusal;
    }

    /** Whether the next piece of work would begin at once. */
    boolean isFree() {
        return byConnection.isEmpty() && running < bounds.running();
    }

    /** Whether the next piece of work would be refused at once. */
    boolean isFull() {
        return waiting >= bounds.waiting();
    }

    /** Begins the work in its turn, which lasts until the future of the work has completed. */
    <T> Future<T> take(Object connection, long weight, Supplier<Future<T>> work) {
        Turn<T> turn = new Turn<>(connection, weight, work);
        if (isFree()) {
            turn.begin();
        } else if (isFull()) {
            turn.refuse("below " + bounds.waiting());
        } else {
            turn.enqueue();
        }
        return turn.outcome.future();
    }

    private void admit() {
        if (admitting) {
            return; // Work that ends at once must not make this recursive.
        }
        admitting = true;
        while (!byConnection.isEmpty() && running < bounds.running()) {
            Set<Turn<?>> turns = byConnection.values().iterator().next();
            Turn<?> next = turns.iterator().next();
            byConnection.remove(next.connection);
            byConnection.put(next.connection, turns);
            next.dequeue();
            next.begin();
        }
        admitting = false;
    }

    private final class Turn<T> {
        private final Object connection;
        private final long weight;
        private final Supplier<Future<T>> work;
        private final Promise<T> outcome = Promise.promise();
        private Timers.Timer timeout = () -> {};

        Turn(Object connection, long weight, Supplier<Future<T>> work) {
            this.connection = connection;
            this.weight = weight;
            this.work = work;
        }

        void enqueue() {
            byConnection
                    .computeIfAbsent(connection, first -> new LinkedHashSet<>())
                    .add(this);
            waiting += weight;
            timeout = timers.after(WAIT_TIMEOUT, () -> {
                dequeue();
                refuse("a turn within " + WAIT_TIMEOUT.toSeconds() + " s");
            });
        }

        void dequeue() {
            timeout.cancel();
            waiting -= weight;
            byConnection.computeIfPresent(
                    connection, (same, turns) -> turns.remove(this) && turns.isEmpty() ? null : turns);
        }

        void begin() {
            running += weight;
            // Inside compose, work that throws fails its future, and so ends its turn too.
            Future.succeededFuture().compose(now -> work.get()).onComplete((result, failure) -> {
                running -= weight;
                outcome.complete(result, failure);
                admit();
            });
        }

        void refuse(String expected) {
            outcome.fail(refusal.apply(
                    bounds.unit() + " waiting at this member: " + waiting + " (expected: " + expected + ")"));
        }
    }
}
