package dev.carabiner.internal.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.ports.ManualTime;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.protocol.LockFailures;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RequestPacerTest {
    private final ManualTime time = new ManualTime();
    private boolean awaitsOwner;
    private final RequestPacer pacer = new RequestPacer(time, () -> awaitsOwner, LockFailures::saturated);
    private final List<String> run = new ArrayList<>();

    private void take(String op, String id) {
        pacer.submit("lock." + op, JsonObject.of("lock", "L", "leaseId", id), () -> run.add(op + " " + id));
    }

    @Test
    void burst_takesSeveralTurns_andOnlyTheUpkeepOfOtherLeasesPassesIt() {
        IntStream.range(0, 2_000).forEach(i -> take("acquire", "a" + i));
        take("release", "a1999");
        take("renew", "other");
        pacer.afterQueued(() -> run.add("close"));
        time.settle();
        assertThat(run).hasSize(513).endsWith("acquire a511", "renew other");

        time.pass(Timers.NEXT_ITERATION);
        assertThat(run).hasSize(1_025);

        time.passMillis(1);
        assertThat(run).hasSize(2_003).endsWith("acquire a1999", "release a1999", "close");
        assertThat(time.pendingMillis()).isEmpty();
    }

    @Test
    void healthCheck_passesABurst() {
        IntStream.range(0, 2_000).forEach(i -> take("acquire", "a" + i));

        pacer.submit("cluster.health", JsonObject.of(), () -> run.add("health"));

        assertThat(run).endsWith("acquire a511", "health");
    }

    @Test
    void burst_whileAnOwnerIsSilent_takesShorterTurns() {
        IntStream.range(0, 100).forEach(i -> take("acquire", "before" + i));
        awaitsOwner = true;

        IntStream.range(0, 2_000).forEach(i -> take("acquire", "a" + i));
        time.pass(Timers.NEXT_ITERATION);
        assertThat(run).hasSize(100 + 16);
        awaitsOwner = false;
        time.pass(Timers.NEXT_ITERATION);

        assertThat(run).hasSize(100 + 16 + 512);
    }
}
