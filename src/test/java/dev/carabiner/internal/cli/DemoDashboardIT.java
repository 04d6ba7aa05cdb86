package dev.carabiner.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ChildProcess;
import dev.carabiner.TestJvm;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DemoDashboardIT {
    private final HttpClient http = HttpClient.newHttpClient();

    @Test
    void demo_untilItIsStopped_namesItsDashboardAndKeepsItsOwnLocksBusy(@TempDir Path directory) throws Exception {
        try (ChildProcess demo = ChildProcess.start(directory, Map.of(), "demo")) {
            demo.awaitLine(line -> line.startsWith("locked 5"), TestJvm.TIMEOUT);
            String dashboard = demo.out().stream()
                    .dropWhile(line -> !line.endsWith("on the dashboard:"))
                    .toList()
                    .get(1)
                    .strip();
            Set<Long> tokens = new HashSet<>();

            TestCluster.awaitUntil("twenty grants", () -> {
                for (Object each : read(dashboard + "v1/locks").getJsonArray("locks", JsonArray.of())) {
                    JsonObject lock = (JsonObject) each;
                    assertThat(lock.getString("lock")).matches("(demo/|carabiner\\.).*");
                    tokens.add(lock.getLong("newestToken"));
                }
                return tokens.size() >= 20;
            });

            assertThat(read(dashboard + "v1/cluster").getString("cluster")).isEqualTo("demo");
            demo.terminate();
            assertThat(demo.awaitExit(TestJvm.TIMEOUT)).isZero();
        }
    }

    private JsonObject read(String url) {
        return new JsonObject(
                http.sendAsync(HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString())
                        .join()
                        .body());
    }
}
