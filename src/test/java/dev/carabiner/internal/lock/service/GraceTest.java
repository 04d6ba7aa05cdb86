package dev.carabiner.internal.lock.service;

import static dev.carabiner.internal.lock.service.LockTestCluster.DEFAULT_TTL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.lock.rules.LockLimits;
import dev.carabiner.internal.values.Grant;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How long a shard grants nothing after {@code --begin-anew}, and which members know of that. */
class GraceTest {
    private final LockTestCluster cluster = new LockTestCluster();

    @ParameterizedTest
    @CsvSource({"0, 30", "2, 30", "45, 45"})
    void anew_shardThatTheSurvivorNeverKnew_waitsForTheLongerSetting(int coldSeconds, int expectedSeconds) {
        beginAnew(Duration.ofSeconds(coldSeconds));

        assertFirstGrantAfter(Duration.ofSeconds(expectedSeconds));
    }

    /** Without a cold-start grace, a claim would otherwise move the last token off its base. */
    @Test
    void anew_ownerCrashesInTheGrace_startsItAgain() {
        beginAnew(Duration.ZERO);
        cluster.time.passMillis(10_000);
        crashOwner();

        assertFirstGrantAfter(DEFAULT_TTL);
    }

    @Test
    void anew_handoverInTheGrace_keepsItsEnd() {
        beginAnew(Duration.ofSeconds(2));
        cluster.time.passMillis(10_000);
        cluster.ring(2, List.of("m2"), List.of("m1"));

        assertFirstGrantAfter(DEFAULT_TTL.minusSeconds(10));
    }

    @Test
    void anew_ownerCrashesAfterTheGrace_startsNoOther() {
        beginAnew(Duration.ofSeconds(2));
        cluster.time.passMillis(31_000);
        crashOwner();
        cluster.time.passMillis(1_000);

        assertThat(cluster.member("m2").graceLeft()).isEmpty();
        cluster.hold("m2", "a");
    }

    @Test
    void graceLeft_atAMemberThatJoinsLater_isKnownWithinASecond() {
        beginAnew(Duration.ofSeconds(2));
        cluster.time.passMillis(9_000);
        cluster.add("m3", LockLimits.DEFAULT, Duration.ofSeconds(2));
        cluster.ring(2, List.of("m1"), List.of("m2", "m3"));
        cluster.time.passMillis(1_100);

        assertThat(cluster.member("m3").graceLeft().map(Duration::toSeconds)).contains(19L);
    }

    private void beginAnew(Duration coldStartGrace) {
        cluster.register.beginAnew();
        cluster.add("m1", LockLimits.DEFAULT, coldStartGrace);
        cluster.add("m2", LockLimits.DEFAULT, coldStartGrace);
        cluster.time.passMillis(300);
        cluster.ring(1, List.of("m1"), List.of("m2"));
    }

    private void crashOwner() {
        cluster.kill("m1");
        cluster.ring(2, List.of("m2"), List.of());
    }

    private void assertFirstGrantAfter(Duration grace) {
        Future<Grant> waiting = cluster.acquire("m2", "a", 60_000);
        cluster.time.passMillis(grace.toMillis() - 1);
        assertThat(waiting.isComplete()).isFalse();
        cluster.time.passMillis(200);
        assertThat(waiting.succeeded()).isTrue();
        assertThat(cluster.member("m2").graceLeft()).isEmpty();
    }
}
