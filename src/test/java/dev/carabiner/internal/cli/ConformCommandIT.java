package dev.carabiner.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.carabiner.ChildProcess;
import dev.carabiner.TestJvm;
import dev.carabiner.client.JavaScript;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the JavaScript client with the conformance kit. {@code ConformanceIT} tests the
 * Java client.
 */
class ConformCommandIT {
    private static final Pattern URL = Pattern.compile("http://\\S+?(?=/task)");

    @TempDir
    private Path directory;

    @Test
    void conform_ofTheJavaScriptClient_findsAllRulesKept() throws Exception {
        String node = JavaScript.node().toString();
        try (ChildProcess kit = ChildProcess.start(directory, Map.of(), "conform", "--port", "0", "--json")) {
            kit.awaitStart("waiting for a client", TestJvm.TIMEOUT);
            Process program = new ProcessBuilder(node, "src/test/js/conform.mjs", urlIn(kit))
                    .inheritIO()
                    .start();
            try {
                int status = kit.awaitExit(Duration.ofMinutes(5));
                JsonObject result = new JsonObject(kit.out().get(0));

                assertThat(result.getJsonArray("rules").stream().map(JsonObject.class::cast))
                        .hasSizeGreaterThan(15)
                        .allSatisfy(rule -> assertThat(rule.getJsonArray("breaches"))
                                .as(rule.getString("rule"))
                                .isEmpty());
                assertThat(result.getJsonArray("warnings")).isEmpty();
                assertThat(status).isZero();
            } finally {
                program.destroyForcibly();
            }
        }
    }

    @Test
    void conform_ofAWrongClient_namesTheRuleAndExitsWith1() throws Exception {
        Outcome outcome = runWrongClient("H6", "unknown-fields");

        assertThat(outcome.out()).anyMatch(line -> line.matches("H6 +broken .*"));
        assertThat(outcome.status()).isEqualTo(1);
    }

    @Test
    void conform_ofAClientThatFailsOverTooSoon_warnsAndExitsWith0() throws Exception {
        Outcome outcome = runWrongClient("hasty", "no-quorum");

        assertThat(outcome.out())
                .anyMatch(line -> line.startsWith("warning in no-quorum: "))
                .anyMatch(line -> line.matches("R3 +not seen .*"));
        assertThat(outcome.status()).isZero();
    }

    private record Outcome(int status, List<String> out) {}

    /** Gives one task to a client of {@code wrong.mjs}. Skips the test if the kit could not judge it. */
    private Outcome runWrongClient(String client, String task) throws Exception {
        try (ChildProcess kit = ChildProcess.start(directory, Map.of(), "conform", "--port", "0", "--only", task)) {
            kit.awaitStart("waiting for a client", TestJvm.TIMEOUT);
            Process program = JavaScript.start("wrong.mjs", client + "=" + urlIn(kit));
            try {
                int status = kit.awaitExit(Duration.ofMinutes(1));
                assumeTrue(kit.out().stream().noneMatch(line -> line.contains("too busy")), "the machine is too busy");
                return new Outcome(status, kit.out());
            } finally {
                program.destroyForcibly();
            }
        }
    }

    private static String urlIn(ChildProcess kit) {
        Optional<String> url = kit.err().stream()
                .flatMap(line -> URL.matcher(line).results())
                .map(MatchResult::group)
                .findFirst();
        return url.orElseThrow();
    }
}
