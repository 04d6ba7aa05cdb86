package dev.carabiner.internal.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.ProgramRun;
import dev.carabiner.internal.gateway.Gateway;
import dev.carabiner.internal.gateway.GatewayGauges;
import dev.carabiner.internal.member.MemberStats;
import io.vertx.core.Future;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the metrics page against the conventions of Prometheus. */
class MetricNamesTest {
    @Test
    @Tag("slow")
    void promtool_objectsOnlyToTwoReleasedNamesOfMicrometer() throws Exception {
        ProgramRun run = ProgramRun.of(page(), Map.of(), "promtool", "check", "metrics");

        assertThat(run.output().lines().map(line -> line.replaceFirst(" .*", "")))
                .as(run.output())
                .containsOnly("process_cpu_time_ns_total", "system_cpu_count");
    }

    private static String page() {
        Observation observation = Observation.begin("1");
        try {
            // These counters are registered on first use.
            observation.gateways().responded(200);
            observation.gateways().refused(Gateway.HTTP, ErrorCode.BAD_REQUEST);
            return observation
                    .watch(() -> Future.succeededFuture(MemberStats.UNKNOWN))
                    .metrics()
                    .orElseThrow()
                    .write("", new GatewayGauges(0, 0, 0))
                    .result()
                    .body();
        } finally {
            observation.close();
        }
    }
}
