package dev.carabiner.internal.lock.owner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.lock.EndedLeases;
import dev.carabiner.internal.lock.LockObserver;
import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.LockSettings;
import dev.carabiner.internal.lock.messages.MemberMessage.HandedOver.HandoverState;
import dev.carabiner.internal.lock.messages.StoredShard;
import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.LockChange;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.Push;
import dev.carabiner.internal.lock.rules.ShardState;
import dev.carabiner.internal.lock.service.LockTestCluster;
import dev.carabiner.internal.ports.Distances;
import dev.carabiner.internal.ports.ManualRing;
import dev.carabiner.internal.ports.ManualTime;
import dev.carabiner.internal.ports.ScriptedBus;
import dev.carabiner.internal.ports.ScriptedRegister;
import dev.carabiner.internal.ports.ScriptedRegister.Mishap;
import dev.carabiner.internal.protocol.Reach;
import dev.carabiner.internal.values.FencingToken;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests the outcome of a write when the register fails, returns wrong answers, is slow, or belongs
 * to another owner.
 */
final class CommitTest {
    private final ManualTime time = new ManualTime();
    private final ScriptedRegister register = new ScriptedRegister(time);
    private final LaneServices services = new LaneServices(
            new LockPorts(
                    "m1",
                    time,
                    time,
                    new ScriptedBus(),
                    shard -> register,
                    () -> Distances.NONE,
                    () -> Reach.NONE,
                    LockObserver.NONE),
            new ManualRing(),
            new LockSettings(1, true, Duration.ZERO, Duration.ZERO, LockLimits.DEFAULT, 10, Long.MAX_VALUE, 0),
            new Watermarks(LockLimits.DEFAULT),
            new Silence(),
            new RequestLogContext("m1"));

    private static ShardState state(long epoch, String owner) {
        return new ShardState(epoch, Optional.of(owner), owner + ":" + epoch, new FencingToken(7), Map.of(), Map.of());
    }

    private Future<Optional<StoredShard>> write() {
        register.overwrite(state(1, "m1"));
        return new Commit(services, register, register.value(), state(2, "m1")).run();
    }

    private void assertStands(Future<Optional<StoredShard>> outcome) {
        StoredShard committed = outcome.result().orElseThrow();
        assertThat(committed.bytes()).isEqualTo(register.value());
        assertThat(committed.state()).isEqualTo(register.state());
        assertThat(register.state().epoch()).isEqualTo(2);
        assertThat(register.history()).hasSize(2);
    }

    @Test
    void run_plainYes_standsWithoutAReading() {
        Future<Optional<StoredShard>> outcome = write();
        time.passMillis(1);
        assertStands(outcome);
        assertThat(register.readCount()).isZero();
    }

    @Test
    void run_appliedButFailed_stands() {
        register.write(Mishap.FAILS_AFTER);
        Future<Optional<StoredShard>> outcome = write();
        time.passMillis(10);
        assertStands(outcome);
    }

    @Test
    void run_falseThoughApplied_stands() {
        register.write(Mishap.LIES);
        Future<Optional<StoredShard>> outcome = write();
        time.passMillis(10);
        assertStands(outcome);
    }

    @Test
    void run_appliedAndSilent_isResolvedAfterASecond() {
        register.write(Mishap.SILENT_AFTER);
        Future<Optional<StoredShard>> outcome = write();
        time.passMillis(999);
        assertThat(outcome.isComplete()).isFalse();
        time.passMillis(10);
        assertStands(outcome);
    }

    @Test
    void run_notApplied_isWrittenAgainUntilItStands() {
        register.write(Mishap.FAILS_BEFORE, Mishap.SILENT, Mishap.FAILS_BEFORE);
        Future<Optional<StoredShard>> outcome = write();
        time.passMillis(3_000);
        assertStands(outcome);
    }

    @Test
    void run_appliedLateAfterARewrite_exactlyOneOfTheWritesWins() {
        register.write(Mishap.LATE, Mishap.FAILS_BEFORE);
        Future<Optional<StoredShard>> outcome = write();
        time.passMillis(5_000);
        assertStands(outcome);
        assertThat(register.history()).hasSize(2);
    }

    @Test
    void run_lateWriteWinsOverItsRewrites_stands() {
        register.write(Mishap.LATE);
        for (int i = 0; i < 100; i++) {
            register.write(Mishap.FAILS_BEFORE);
        }
        Future<Optional<StoredShard>> outcome = write();
        time.passMillis(1_900);
        assertThat(outcome.isComplete()).isFalse();
        time.passMillis(300);
        assertStands(outcome);
    }

    @Test
    void run_readFails_isReadAgainAndNothingIsSaidBefore() {
        register.write(Mishap.FAILS_AFTER).reading(Mishap.FAILS_AFTER, Mishap.SILENT, Mishap.FAILS_AFTER);
        Future<Optional<StoredShard>> outcome = write();
        time.passMillis(1_000);
        assertThat(outcome.isComplete()).isFalse();
        time.passMillis(1_000);
        assertStands(outcome);
    }

    @Test
    void run_anotherOwnersValue_isLost() {
        Future<Optional<StoredShard>> outcome = write();
        register.overwrite(state(9, "m2"));
        time.passMillis(10);
        assertThat(outcome.result()).isEmpty();
        assertThat(register.state().epoch()).isEqualTo(9);
    }

    @Test
    void run_overwrittenBeforeItWasSeen_isLostForWhatItCameToIsNotKnown() {
        register.write(Mishap.SILENT_AFTER);
        Future<Optional<StoredShard>> outcome = write();
        time.passMillis(500);
        register.overwrite(state(9, "m2"));
        time.passMillis(1_000);
        assertThat(outcome.result()).isEmpty();
    }

    @Test
    void run_registerGone_isLost() {
        register.write(Mishap.FAILS_BEFORE);
        Future<Optional<StoredShard>> outcome = write();
        register.lose();
        time.passMillis(10);
        assertThat(outcome.result()).isEmpty();
    }

    @Test
    void run_firstValue_isWrittenOverNothing() {
        register.write(Mishap.FAILS_BEFORE);
        Future<Optional<StoredShard>> outcome = new Commit(services, register, null, state(2, "m1")).run();
        time.passMillis(100);
        assertThat(outcome.result()).isPresent();
        assertThat(register.history()).hasSize(1);
    }

    @Test
    void run_unsoundState_failsAndWritesNothing() {
        ShardState unsound = new ShardState(
                1,
                Optional.of("m1"),
                "",
                new FencingToken(1),
                Map.of(LockTestCluster.LOCK, java.util.List.of()),
                Map.of());
        assertThat(new Commit(services, register, null, unsound).run().failed()).isTrue();
        time.passMillis(10);
        assertThat(register.history()).isEmpty();
    }

    /** Ignores the output of a lane. */
    private static final class Silence implements LaneOutput {
        @Override
        public EndedLeases ended() {
            return leases -> {};
        }

        @Override
        public void reply(AttemptId to, LockReply reply) {}

        @Override
        public void push(Push push) {}

        @Override
        public void changed(List<LockChange> changes) {}

        @Override
        public void broadcastClaim(int shard, long epoch) {}

        @Override
        public void requestHandover(String owner, int shard, long epoch) {}

        @Override
        public void handOver(String successor, int shard, Optional<HandoverState> handed) {}
    }
}
