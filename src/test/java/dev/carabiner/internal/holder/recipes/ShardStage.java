package dev.carabiner.internal.holder.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.LockOptions;
import dev.carabiner.ShardHandler;
import dev.carabiner.internal.base.trouble.HandlerCalls;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Runs one shard on two members, in one thread. The test fails if both work on it at the same time.
 */
final class ShardStage {
    static final String NAME = "work/3";

    final FakeLocks locks = new FakeLocks();
    private final Deque<Runnable> soon = new ArrayDeque<>();
    private final List<Runnable> paused = new ArrayList<>();
    final List<Duration> pauses = new ArrayList<>();
    final List<String> story = new ArrayList<>();
    /** The member that is working on the shard, if any. */
    private String active = "";

    final Part a = new Part("a");
    final Part b = new Part("b");

    /** A member's part in the shard. */
    final class Part implements ShardHandler, Timers {
        private final String member;
        final ShardLoop loop;
        final Deque<Promise<Void>> starts = new ArrayDeque<>();
        final Deque<Promise<Void>> stops = new ArrayDeque<>();
        boolean owner;

        Part(String member) {
            this.member = member;
            this.loop = new ShardLoop(
                    NAME,
                    3,
                    LockOptions.defaults(),
                    this,
                    new ShardLoop.Ports(
                            locks::acquire,
                            () -> owner,
                            new HandlerCalls((delay, task) -> () -> {}, System::nanoTime, this),
                            this));
        }

        void owns(boolean now) {
            owner = now;
            loop.reconcile();
            settle();
        }

        @Override
        public Future<Void> started(int shard, long token) {
            assertThat(shard).isEqualTo(3);
            story.add(member + " start " + token);
            assertThat(active).as("%s", story).isEmpty();
            active = member;
            starts.add(Promise.promise());
            // Work that has begun goes on, even if the member was told to stop meanwhile.
            return starts.getLast().future().onComplete(ended -> active = ended.succeeded() ? member : "");
        }

        @Override
        public Future<Void> stopped(int shard) {
            story.add(member + " stop");
            stops.add(Promise.promise());
            return stops.getLast().future().onSuccess(ended -> active = "");
        }

        void started() {
            starts.remove().complete();
            settle();
        }

        void stopped() {
            stops.remove().complete();
            settle();
        }

        /** No shard cancels its timers. */
        @Override
        public Timer after(Duration delay, Runnable task) {
            if (delay.isZero()) {
                soon.add(task);
            } else {
                pauses.add(delay);
                paused.add(task);
            }
            return () -> {
                throw new UnsupportedOperationException("cancel");
            };
        }
    }

    /** Runs all tasks that are due soon. */
    void settle() {
        while (!soon.isEmpty()) {
            soon.remove().run();
        }
    }

    /** Ends all pauses. */
    void pausesEnd() {
        List<Runnable> due = List.copyOf(paused);
        paused.clear();
        due.forEach(Runnable::run);
        settle();
    }
}
