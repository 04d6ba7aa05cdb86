package dev.carabiner.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
class BenchProcessTest {
    private static final JsonObject ORDER = new JsonObject();

    @Test
    void tell_processThatPrintsOtherLinesToo_returnsItsAnswer() throws Exception {
        try (BenchProcess process =
                shell("read order; echo a warning; echo 'half a line answer {\"holders\":1}'; cat")) {
            assertThat(process.tell(ORDER).await(10, TimeUnit.SECONDS)).isEqualTo(new JsonObject("{\"holders\":1}"));
        }
    }

    @Test
    void tell_processThatEnds_failsWithItsLastWords() throws Exception {
        try (BenchProcess process = shell("read order; echo Error: no memory; echo ' at somewhere'; exit 3")) {
            assertThatThrownBy(() -> process.tell(ORDER).await(10, TimeUnit.SECONDS))
                    .hasMessage("a member exited with status 3: Error: no memory");
            assertThatThrownBy(process::requireRunning).hasMessage("a member exited with status 3: Error: no memory");
            assertThatThrownBy(() -> process.tell(ORDER).await(10, TimeUnit.SECONDS))
                    .hasMessage("a member exited with status 3: Error: no memory");
        }
    }

    @Test
    void tell_processThatIsKilled_doesNotTakeItsLastWordsForTheReason() throws Exception {
        try (BenchProcess process = shell("read order; echo a warning; kill -KILL $$")) {
            assertThatThrownBy(() -> process.tell(ORDER).await(10, TimeUnit.SECONDS))
                    .hasMessage("a member exited with status 137");
        }
    }

    @Test
    void close_endsTheProcess() throws IOException {
        BenchProcess process = shell("cat");

        process.close();

        assertThat(process.handle().isAlive()).isFalse();
    }

    private static BenchProcess shell(String script) throws IOException {
        return BenchProcess.start(new ProcessBuilder("sh", "-c", script).redirectErrorStream(true));
    }
}
