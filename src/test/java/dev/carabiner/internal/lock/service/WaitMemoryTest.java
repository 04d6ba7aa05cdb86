package dev.carabiner.internal.lock.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.values.Grant;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LeaseRequest;
import dev.carabiner.internal.values.LockMode;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** {@code m1} owns the shard, and {@code m2} coordinates. One of them has room for three large waits. */
class WaitMemoryTest {
    private final LockTestCluster cluster = LockTestCluster.of();

    private void start(String small) {
        for (String id : List.of("m1", "m2")) {
            cluster.waitBytes = id.equals(small) ? 12_000 : Long.MAX_VALUE;
            cluster.add(id, LockLimits.DEFAULT, Duration.ZERO);
        }
        cluster.ring(1, List.of("m1"), List.of("m2"));
        cluster.time.passMillis(1_000);
        cluster.hold("m1", "holder");
    }

    private void assertRoomForThree(String prefix) {
        List<Future<Grant>> waits = IntStream.range(0, 4)
                .mapToObj(i -> cluster.member("m2")
                        .coordinator()
                        .acquire(
                                new LeaseRequest(
                                        LockTestCluster.key(prefix + i),
                                        LockMode.EXCLUSIVE,
                                        1,
                                        1,
                                        10_000,
                                        "",
                                        "m".repeat(4_000),
                                        ""),
                                2_000,
                                "connection"))
                .toList();
        cluster.time.passMillis(100);

        assertThat(waits.subList(0, 3)).noneMatch(Future::isComplete);
        assertThat(LockTestCluster.code(waits.get(3))).isEqualTo(ErrorCode.TOO_MANY);
        assertThat(waits.get(3).cause()).hasMessageContaining("bytes of waits at one member");
    }

    @Test
    void coordinator_refusesBeyondItsBytes_untilWaitsEnd() {
        start("m2");
        assertRoomForThree("a");

        cluster.time.passMillis(3_000);

        assertRoomForThree("b");
    }

    @Test
    void owner_refusesBeyondItsBytes_andGetsThemBackFromAShardThatMoves() {
        start("m1");
        assertRoomForThree("a");

        cluster.ring(2, List.of("m2"), List.of("m1"));
        cluster.time.passMillis(500);
        cluster.ring(3, List.of("m1"), List.of("m2"));
        cluster.time.passMillis(3_000);

        assertRoomForThree("b");
    }

    @Test
    void owner_thatIsFullOfTheWaitsOfOthers_stillServesItsOwnCallers() {
        start("m1");
        assertRoomForThree("a");
        LeaseKey free = new LeaseKey(new LockName("free"), new LeaseId("own"));

        Future<Grant> own = cluster.member("m1")
                .coordinator()
                .acquire(new LeaseRequest(free, LockMode.EXCLUSIVE, 1, 1, 10_000, "", "{}", ""), 0, "connection");

        assertThat(cluster.now(own).token().value()).isPositive();
    }
}
