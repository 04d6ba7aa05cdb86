package dev.carabiner.internal.holder.lease;

import dev.carabiner.internal.ports.Timers;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Retries the acquires of one holder that a saturated member has refused. It sends them in order
 * and in small batches, and pauses at each refusal. So the retries do not grow with the number of
 * callers. Renewals and releases never wait here. Runs on the holder's context.
 */
public final class RetryQueue {
    private static final int BATCH_LIMIT = 128;
    private static final Duration BATCH_INTERVAL = Duration.ofMillis(10);

    private final HolderContext context;

    // Owned by the holder's context.
    private final TreeSet<Retry> waiting = new TreeSet<>();
    private Optional<Timers.Timer> timer = Optional.empty();
    private boolean paused;
    private long lastSerial;

    RetryQueue(HolderContext context) {
        this.context = context;
    }

    /**
     * Runs {@code retry} when the queue reaches it, or {@code late} at the deadline, whichever
     * comes first.
     *
     * @param sinceNanos when the acquire began; the oldest goes first
     * @return cancels both
     */
    public Timers.Timer add(Duration pause, long sinceNanos, long deadlineNanos, Runnable retry, Runnable late) {
        Retry added = new Retry(sinceNanos, deadlineNanos, retry, late);
        waiting.add(added);
        if (!paused) {
            paused = true;
            resumeAfter(pause);
        }
        return added;
    }

    /**
     * Queues a new acquire behind the refused ones, so that these do not starve. It is sent at its
     * deadline at the latest. Returns empty if the queue is empty or the deadline has passed.
     */
    public Optional<Timers.Timer> join(long sinceNanos, long deadlineNanos, Runnable send) {
        if (waiting.isEmpty() || deadlineNanos - context.nanoTime() <= 0) {
            return Optional.empty();
        }
        Retry added = new Retry(sinceNanos, deadlineNanos, send, send);
        waiting.add(added);
        return Optional.of(added);
    }

    private void resumeAfter(Duration delay) {
        timer.ifPresent(Timers.Timer::cancel);
        timer = Optional.of(context.after(delay, this::resume));
    }

    private void resume() {
        paused = false;
        for (int i = 0; i < BATCH_LIMIT && !paused && !waiting.isEmpty(); i++) {
            Retry next = waiting.first();
            next.cancel();
            next.task.run();
        }
        if (!paused && !waiting.isEmpty()) {
            resumeAfter(BATCH_INTERVAL);
        }
    }

    private final class Retry implements Timers.Timer, Comparable<Retry> {
        private final long serial = ++lastSerial;
        private final long sinceNanos;
        private final Runnable task;
        private final Timers.Timer deadline;

        Retry(long sinceNanos, long deadlineNanos, Runnable task, Runnable late) {
            this.sinceNanos = sinceNanos;
            this.task = task;
            this.deadline = context.after(Duration.ofNanos(deadlineNanos - context.nanoTime()), () -> {
                waiting.remove(this);
                late.run();
            });
        }

        @Override
        public void cancel() {
            waiting.remove(this);
            deadline.cancel();
        }

        @Override
        public int compareTo(Retry other) {
            return sinceNanos == other.sinceNanos
                    ? Long.compare(serial, other.serial)
                    : Long.signum(sinceNanos - other.sinceNanos);
        }
    }
}
