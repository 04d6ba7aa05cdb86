package dev.carabiner.internal.consensus.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.lock.messages.ShardStateCodec;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.lock.rules.ShardState;
import dev.carabiner.internal.lock.service.LockTestCluster;
import dev.carabiner.internal.values.Grant;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Raises the tokens of a shard beneath its owner. */
class ShardTokensTest {
    private final ShardTokens tokens = new ShardTokens();
    private final LockTestCluster cluster = LockTestCluster.of();

    @BeforeEach
    void serve() {
        cluster.add("m1", LockLimits.DEFAULT, Duration.ofSeconds(2));
        cluster.ring(1, List.of("m1"), List.of());
        cluster.time.passMillis(3_000);
    }

    private Buffer stored() {
        return Objects.requireNonNull(cluster.register.value());
    }

    private long raise(boolean incomplete) {
        long floor = tokens.floorAbove(Map.of("shard/0", stored()), 0);
        cluster.register.overwrite(ShardStateCodec.decode(
                tokens.raise("shard/0", stored(), floor, incomplete).orElseThrow()));
        return floor;
    }

    @Test
    void owner_keepsLeasesAndWaits_andGrantsAboveTheFloor() {
        Grant first = cluster.hold("m1", "first");
        Future<Grant> second = cluster.acquire("m1", "second", 9_000);
        cluster.time.passMillis(100);

        long floor = raise(false);
        assertThat(cluster.holders()).containsExactly("first");
        var _ = cluster.release("m1", "first");
        cluster.time.passMillis(1_000);

        assertThat(floor)
                .as("although the clock is far behind")
                .isGreaterThan(first.token().value());
        assertThat(cluster.now(second).token().value()).isGreaterThan(floor);
        assertThat(tokens.raise("shard/0", stored(), floor, false)).isEmpty();
    }

    @Test
    void shard_thatMayLackLeases_grantsNothingDuringTheGrace() {
        long floor = raise(true);

        Future<Grant> grant = cluster.acquire("m1", "first", 9_000);
        cluster.time.passMillis(1_900);
        assertThat(grant.isComplete()).isFalse();

        cluster.time.passMillis(500);
        assertThat(cluster.now(grant).token().value()).isGreaterThan(floor);
    }

    @Test
    void otherValues_stayAndLeaveTheFloorToTheClock() {
        Buffer other = Buffer.buffer("{}");

        assertThat(tokens.floorAbove(Map.of("ring", other, "shard/1", other), 7_000))
                .isEqualTo(7L << 20);
        assertThat(tokens.raise("shard/1", other, 7L << 20, false)).isEmpty();
    }

    @Test
    void shard_thatMayLackAClaim_forgetsTheRemainingTimesOfAHandover() {
        cluster.hold("m1", "first");
        ShardState held = cluster.register.state();
        cluster.register.overwrite(new ShardState(
                held.epoch(),
                Optional.empty(),
                "m1:9",
                held.lastToken(),
                held.leases(),
                Map.of(LockTestCluster.key("first"), 1L)));

        var _ = raise(true);

        assertThat(cluster.register.state().remainingMillis()).isEmpty();
    }
}
