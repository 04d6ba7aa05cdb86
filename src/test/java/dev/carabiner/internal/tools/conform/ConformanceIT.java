package dev.carabiner.internal.tools.conform;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class ConformanceIT {
    @Test
    void javaClient_keepsAllRules(Vertx vertx) throws Exception {
        Conformance conformance =
                TestCluster.await(Conformance.open(vertx, Conformance.scenarios(), 0, progress -> {}));
        new JavaProgram("http://127.0.0.1:" + conformance.port()).run();

        Conformance.Result result = TestCluster.await(conformance.result());
        assertThat(result.verdicts()).noneMatch(RuleVerdict::isBroken);
        assertThat(result.warnings()).isEmpty();
    }
}
