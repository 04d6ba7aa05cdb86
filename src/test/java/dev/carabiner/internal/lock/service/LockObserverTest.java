package dev.carabiner.internal.lock.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.lock.LockObserver;
import dev.carabiner.internal.lock.RingShift;
import dev.carabiner.internal.lock.Shards;
import dev.carabiner.internal.lock.rules.LockChange;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.lock.rules.Principal;
import dev.carabiner.internal.lock.rules.ShardState;
import dev.carabiner.internal.ports.ManualRing;
import dev.carabiner.internal.ports.ScriptedRegister.Mishap;
import dev.carabiner.internal.values.Grant;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests what an observer is told by one member with one shard. */
final class LockObserverTest {
    private final List<String> told = new ArrayList<>();
    private final List<Long> times = new ArrayList<>();
    private final LockTestCluster cluster = new LockTestCluster();

    LockObserverTest() {
        cluster.observer = new Told();
        cluster.add("m1", LockLimits.DEFAULT, Duration.ZERO);
        cluster.ring(1, List.of("m1"), List.of());
        cluster.time.passMillis(1_000);
    }

    /** Records what it is told. */
    private final class Told implements LockObserver {
        @Override
        public void granted(long nanos) {
            told.add("granted");
            times.add(nanos);
        }

        @Override
        public void waited(WaitEnd end, long nanos) {
            told.add("waited " + end);
            times.add(nanos);
        }

        @Override
        public void leaseChanged(LockChange.Cause cause) {
            told.add(cause.label());
        }

        @Override
        public void confirmed(Confirmation by, int commands, long nanos) {
            told.add(by + " " + commands);
        }

        @Override
        public void commitLost(long nanos) {
            told.add("commit lost");
        }

        @Override
        public void shardLost() {
            told.add("shard lost");
        }

        @Override
        public void indeterminateBegan() {
            told.add("indeterminate");
        }

        @Override
        public void indeterminateEnded() {
            told.add("known");
        }

        @Override
        public void shardClaimed() {
            told.add("claimed");
        }

        @Override
        public void shardHandedOver() {
            told.add("handed over");
        }
    }

    @Test
    void claim_isTold() {
        assertThat(told).contains("claimed").doesNotContain("indeterminate", "shard lost");
    }

    @Test
    void grantAndRelease_areToldWithTheirBatches() {
        told.clear();
        cluster.hold("m1", "a");
        assertThat(told).containsExactly("COMMIT 1", "granted", "granted");
        assertThat(cluster.member("m1").stats()).isEqualTo(new LockStats(1, 0, 0, 1, 0, 0, 0, false, Duration.ZERO, 0));
        told.clear();
        cluster.call(
                "m1",
                from -> new LockCommand.Release(from, LockTestCluster.key("a"), Optional.empty(), Principal.ANYBODY));
        cluster.time.passMillis(100);
        assertThat(told).containsExactly("COMMIT 1", "released");
        assertThat(cluster.member("m1").stats().leases()).isZero();
    }

    @Test
    void look_isARead() {
        told.clear();
        var _ = cluster.call("m1", from -> new LockCommand.Get(from, LockTestCluster.LOCK));
        cluster.time.passMillis(100);
        assertThat(told).containsExactly("READ 1");
    }

    @Test
    void wait_thatIsGranted_isToldOnceWithItsTime() {
        cluster.hold("m1", "a");
        Future<Grant> second = cluster.acquire("m1", "b", 30_000);
        cluster.time.passMillis(500);
        assertThat(cluster.member("m1").stats())
                .usingRecursiveComparison()
                .ignoringFields("oldestWait")
                .isEqualTo(new LockStats(1, 1, 1, 1, 0, 0, 0, false, Duration.ZERO, 0));
        told.clear();
        times.clear();
        cluster.call(
                "m1",
                from -> new LockCommand.Release(from, LockTestCluster.key("a"), Optional.empty(), Principal.ANYBODY));
        cluster.time.passMillis(500);
        assertThat(second.succeeded()).isTrue();
        assertThat(told).containsOnlyOnce("waited GRANTED").doesNotContain("waited OTHER");
        assertThat(times).singleElement().satisfies(nanos -> assertThat(nanos).isBetween(500_000_000L, 1_000_000_000L));
        assertThat(cluster.member("m1").stats()).isEqualTo(new LockStats(1, 0, 0, 1, 0, 0, 0, false, Duration.ZERO, 0));
    }

    @Test
    void wait_thatIsOver_isToldAsATimeout() {
        cluster.hold("m1", "a");
        Future<Grant> second = cluster.acquire("m1", "b", 700);
        told.clear();
        cluster.time.passMillis(2_000);
        assertThat(second.failed()).isTrue();
        assertThat(told.stream().filter(line -> line.startsWith("waited"))).containsExactly("waited TIMEOUT");
    }

    @Test
    void wait_whoseCallerIsGone_isToldAsThat() {
        cluster.hold("m1", "a");
        Future<Grant> second = cluster.acquire("m1", "b", 30_000);
        cluster.time.passMillis(100);
        told.clear();
        cluster.member("m1").coordinator().callerGone(LockTestCluster.key("b"), second);
        cluster.time.passMillis(100);
        assertThat(told.stream().filter(line -> line.startsWith("waited"))).containsExactly("waited OTHER");
    }

    @Test
    void write_thatIsNotAnswered_isIndeterminateUntilItIsKnown() {
        told.clear();
        cluster.register.write(Mishap.SILENT_AFTER);
        Future<Grant> grant = cluster.acquire("m1", "a", 0);
        cluster.time.passMillis(1_001);
        assertThat(told).containsExactly("indeterminate");
        cluster.time.passMillis(500);
        assertThat(grant.succeeded()).isTrue();
        assertThat(told).startsWith("indeterminate", "known", "COMMIT 1").doesNotContain("commit lost");
    }

    @Test
    void write_thatLoses_isToldAsLostWithItsShard() {
        ShardState now = cluster.register.state();
        cluster.register.beforeNextWrite(() -> cluster.register.overwrite(new ShardState(
                now.epoch() + 1, Optional.of("stranger"), "s:1", now.lastToken(), now.leases(), Map.of())));
        told.clear();
        var _ = cluster.acquire("m1", "a", 0);
        cluster.time.passMillis(100);
        assertThat(told).contains("commit lost", "shard lost").doesNotContain("indeterminate");
    }

    @Test
    void handover_isTold() {
        cluster.add("m2", LockLimits.DEFAULT, Duration.ZERO);
        told.clear();
        cluster.ring(2, List.of("m2"), List.of("m1"));
        cluster.time.passMillis(2_000);
        assertThat(told).contains("handed over", "claimed").doesNotContain("shard lost");
        assertThat(cluster.member("m1").stats().serving()).isZero();
    }

    @Test
    void shift_fromOneMemberToAnother_movesAllShardsAndKeys() {
        RingShift shift = RingShift.between(
                ManualRing.viewOf(1, List.of("m1"), List.of()),
                ManualRing.viewOf(2, List.of("m2"), List.of()),
                new Shards(8));
        assertThat(shift).isEqualTo(new RingShift(8, 1.0));
    }
}
