package dev.carabiner.internal.lock.owner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.ports.ManualTime;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests when lanes may form their batches. */
final class GroupCommitTest {
    private static final long HOLD_MILLIS = GroupCommit.DELAY_LIMIT.toMillis();

    private final ManualTime time = new ManualTime();
    private final long startNanos = time.nanoTime();
    private final List<String> batches = new ArrayList<>();
    private final GroupCommit group = new GroupCommit(time, time, () -> false);

    /** Acts as a {@link ShardLane} does, with commits that take a fixed time. */
    private final class Lane implements Runnable {
        private final String name;
        private final long commitMillis;
        private int inbox;
        private boolean busy;

        Lane(String name, long commitMillis) {
            this.name = name;
            this.commitMillis = commitMillis;
        }

        void offer(int commands) {
            inbox += commands;
            run();
        }

        @Override
        public void run() {
            if (!busy && inbox > 0 && group.mayFormBatch(this, inbox)) {
                batches.add(name + inbox + " at " + (time.nanoTime() - startNanos) / 1_000_000);
                inbox = 0;
                busy = true;
                group.track(commit()).onComplete(done -> {
                    busy = false;
                    run();
                });
            }
        }

        private Future<Void> commit() {
            Promise<Void> done = Promise.promise();
            var _ = time.after(Duration.ofMillis(commitMillis), done::complete);
            return done.future();
        }
    }

    private final Lane a = new Lane("a", 4);
    private final Lane b = new Lane("b", 4);

    @Test
    void oneCaller_neverWaits() {
        for (Lane lane : List.of(a, b, b)) {
            lane.offer(1);
            time.passMillis(4);
        }
        assertThat(batches).containsExactly("a1 at 0", "b1 at 4", "b1 at 8");
    }

    @Test
    void commandsOfOneTurn_shareARound() {
        a.offer(1);
        b.offer(1);
        a.offer(1);
        time.settle();
        assertThat(batches).containsExactly("a2 at 0", "b1 at 0");
    }

    @Test
    void commandsDuringARound_allShareTheNext() {
        a.offer(1);
        time.passMillis(1);
        b.offer(1);
        a.offer(1);
        time.passMillis(2);
        b.offer(1);
        time.passMillis(1);
        assertThat(batches).containsExactly("a1 at 0", "b2 at 4", "a1 at 4");
    }

    @Test
    void callersThatAskAgain_areAwaited() {
        a.offer(8);
        time.passMillis(1);
        b.offer(2);
        time.passMillis(4);
        b.offer(3);
        time.passMillis(1);
        a.offer(1);
        time.settle();
        assertThat(batches).containsExactly("a8 at 0", "b5 at 6", "a1 at 6");
    }

    @Test
    void callersThatStayAway_areAwaitedOnlyAsLongAsTheirRoundTook() {
        a.offer(8);
        time.passMillis(1);
        b.offer(1);
        time.passMillis(100);
        assertThat(batches).containsExactly("a8 at 0", "b1 at 8");
    }

    @Test
    void commandLongAfterALargeRound_doesNotWait() {
        a.offer(8);
        time.passMillis(8);
        b.offer(1);
        time.settle();
        assertThat(batches).containsExactly("a8 at 0", "b1 at 8");
    }

    @Test
    void steadyRate_roundsDoNotGrow() {
        for (int millis = 0; millis < 100; millis++) {
            a.offer(1);
            time.passMillis(1);
        }
        assertThat(batches.subList(1, batches.size())).hasSize(25).allMatch(batch -> batch.matches("a[34] at .*"));
    }

    @Test
    void commitThatHangs_holdsOtherLanesOnce_andNotForLong() {
        new Lane("stuck", 2 * HOLD_MILLIS + 1).offer(8);
        time.passMillis(1);
        b.offer(1);
        time.passMillis(2 * HOLD_MILLIS - 1);
        // The hanging commit ends during this round, and must not end it too.
        b.offer(1);
        time.settle();
        a.offer(1);
        time.passMillis(100);
        assertThat(batches)
                .containsExactly(
                        "stuck8 at 0",
                        "b1 at " + HOLD_MILLIS,
                        "b1 at " + 2 * HOLD_MILLIS,
                        "a1 at " + (2 * HOLD_MILLIS + 4));
    }

    @Test
    void afterAnOutage_callersAreAwaitedOnlyBriefly() {
        new Lane("slow", 5_000).offer(8);
        time.passMillis(5_000);
        b.offer(1);
        time.passMillis(5_000);
        assertThat(batches).containsExactly("slow8 at 0", "b1 at " + (5_000 + HOLD_MILLIS));
    }

    @Test
    void roundWithoutACommit_holdsNoLaneBack() {
        assertThat(group.mayFormBatch(() -> {}, 8)).isFalse();
        time.settle();
        a.offer(1);
        time.settle();
        assertThat(batches).containsExactly("a1 at 0");
    }

    @Test
    void laneThatThrows_leavesTheRoundToTheOthers() {
        Runnable broken = () -> {
            throw new IllegalStateException("expected by this test");
        };
        assertThat(group.mayFormBatch(broken, 1)).isFalse();
        a.offer(1);
        time.passMillis(1);
        b.offer(1);
        time.passMillis(3);
        assertThat(batches).containsExactly("a1 at 0", "b1 at 4");
    }
}
