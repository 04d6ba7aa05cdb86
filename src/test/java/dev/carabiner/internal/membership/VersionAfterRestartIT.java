package dev.carabiner.internal.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ThreeMembers;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a client that knows a version of the members sees after all of them have started again. */
final class VersionAfterRestartIT {
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void longPoll_withTheVersionOfTheRunBefore_returnsAtOnce(boolean sameDirectory, @TempDir Path directory)
            throws Exception {
        Map<String, String> settings = new HashMap<>(Map.of("cluster.name", "versions-" + directory.getFileName()));
        if (sameDirectory) {
            settings.put("data.dir", directory.toString());
        }
        long known;
        try (ThreeMembers before = ThreeMembers.start(1, 0, settings)) {
            known = before.member(0).ring().version();
        }

        try (ThreeMembers after = ThreeMembers.start(1, 0, settings)) {
            for (String path : List.of("/v1/members", "/v1/ring")) {
                HttpResponse<String> polled = get(after, path + "?wait=300000&version=" + known);
                assertThat(new JsonObject(polled.body()).getLong("version")).isStrictlyBetween(known, 1L << 53);
            }
            assertThat(get(after, "/v1/ring/diff?from=" + known).statusCode())
                    .as("only the same data directory has the earlier rings")
                    .isEqualTo(sameDirectory ? 200 : 404);
        }
    }

    private HttpResponse<String> get(ThreeMembers cluster, String path) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(cluster.urls().get(0) + path))
                .timeout(TestCluster.TIMEOUT)
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString());
    }
}
