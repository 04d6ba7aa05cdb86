package dev.carabiner.internal.gateway.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.build.Seeds;
import dev.carabiner.internal.gateway.Await;
import dev.carabiner.internal.gateway.ScriptedOperations;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Attacks real gateways for a few seconds, with nothing behind them that could be slow. */
@ExtendWith(VertxExtension.class)
class HostileIT {
    private final ScriptedOperations operations = new ScriptedOperations();
    private Vertx vertx;
    private Gateways gateways;

    @BeforeEach
    void open(Vertx unclustered) throws Exception {
        vertx = unclustered;
        gateways = ScriptedGateways.open(
                vertx, operations, TestGatewaySettings.of("127.0.0.1", 0, 1, 65_536, 65_536, 10_000));
    }

    @Test
    void strangers_doNoHarm() throws Exception {
        long seed = Seeds.forInputs();
        HostileRun run = HostileRun.against(
                gateways.actualPort(), Duration.ofSeconds(Integer.getInteger("carabiner.hostile.seconds", 5)), seed);
        System.out.println(run);

        assertThat(run.tally().violations())
                .as("with -Dcarabiner.fuzz.seed=" + seed)
                .isEmpty();
        assertThat(run.attacks()).isGreaterThan(50);
        assertThat(run.honest()).isPositive();
        assertThat(run.descriptors()).isLessThanOrEqualTo(5);
        Await.until(
                "each session closed once", () -> operations.sessions.stream().allMatch(s -> s.closes.size() == 1));
    }
}
