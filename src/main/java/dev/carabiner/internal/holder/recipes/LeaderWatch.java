package dev.carabiner.internal.holder.recipes;

import dev.carabiner.Leader;
import dev.carabiner.internal.holder.lease.HolderContext;
import dev.carabiner.internal.holder.lease.LockLink;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reads the holders of a lock, and notifies its observer of changes. Events only trigger a read,
 * because they may be lost, duplicated or late. A new connection has no subscriptions, so each
 * periodic read also subscribes again. At most one read is in flight, so that an older response
 * never follows a newer one.
 */
final class LeaderWatch {

    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final HolderContext context;
    private final LockLink link;
    private final String lock;
    private final Kind kind;
    private final Consumer<List<Leader>> observer;
    private final Promise<Void> ended = Promise.promise();

    // Owned by the holder's context.
    private Optional<Timers.Timer> timer = Optional.empty();
    private Optional<List<Leader>> lastNotified = Optional.empty();
    private boolean reading;
    private boolean readAgain;
    private boolean stopped;

    /** How many holders the watch reports, and how long a lost event may hide a change. */
    enum Kind {
        ELECTION(1, Duration.ofSeconds(5)),
        GROUP(Integer.MAX_VALUE, Duration.ofSeconds(2));

        private final int holders;
        private final Duration pollInterval;

        Kind(int holders, Duration pollInterval) {
            this.holders = holders;
            this.pollInterval = pollInterval;
        }
    }

    LeaderWatch(HolderContext context, LockLink link, String lock, Kind kind, Consumer<List<Leader>> observer) {
        this.context = context;
        this.link = link;
        this.lock = lock;
        this.kind = kind;
        this.observer = observer;
    }

    String lock() {
        return lock;
    }

    /** Returns a future that completes when this watch has ended. */
    Future<Void> begin() {
        if (!stopped) {
            subscribe();
        }
        return ended.future();
    }

    private void subscribe() {
        read(() -> link.watch(lock));
    }

    /** Reads the holders again, because they may have changed. */
    void refresh() {
        if (reading) {
            readAgain = true; // The response in flight may be older than this change.
        } else if (!stopped && !readAgain) {
            readSoon();
        }
    }

    private void readSoon() {
        Duration delay = GroupPollDelays.afterEvent(holderCount());
        if (delay.isZero()) {
            read(this::get);
        } else {
            readAgain = true;
            timer.ifPresent(Timers.Timer::cancel);
            timer = Optional.of(context.after(delay, () -> read(this::get)));
        }
    }

    private Future<List<Leader>> get() {
        return link.holders(lock);
    }

    private void read(Supplier<Future<List<Leader>>> query) {
        timer.ifPresent(Timers.Timer::cancel);
        reading = true;
        readAgain = false;
        query.get()
                // A client that may not watch, or has too many topics already, can still read.
                .recover(unwatched -> get())
                .onComplete(leader -> context.run(() -> {
                    reading = false;
                    if (stopped) {
                        return;
                    }
                    if (leader.succeeded()) {
                        notifyIfChanged(
                                leader.result().stream().limit(kind.holders).toList());
                    }
                    if (readAgain) {
                        readSoon();
                    } else {
                        timer = Optional.of(
                                context.after(leader.succeeded() ? pollInterval() : RETRY_DELAY, this::subscribe));
                    }
                }));
    }

    private Duration pollInterval() {
        return GroupPollDelays.betweenGroupReads(kind.pollInterval, holderCount());
    }

    private int holderCount() {
        return lastNotified.map(List::size).orElse(0);
    }

    private void notifyIfChanged(List<Leader> leader) {
        if (!lastNotified.equals(Optional.of(leader))) {
            lastNotified = Optional.of(leader);
            observer.accept(leader);
        }
    }

    void end() {
        if (!stopped) {
            stopped = true;
            timer.ifPresent(Timers.Timer::cancel);
            ended.complete();
        }
    }
}
