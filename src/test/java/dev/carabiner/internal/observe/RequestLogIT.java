package dev.carabiner.internal.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Carabiner;
import dev.carabiner.LogLines;
import dev.carabiner.ThreeMembers;
import dev.carabiner.cluster.TestCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that a request can be found in the logs of both members that handled it. */
final class RequestLogIT {
    @Test
    void request_toALockOfAnotherMember_isNamedOnBoth() throws Exception {
        try (ThreeMembers cluster = ThreeMembers.start(2, 0, Map.of("locks.spread", "true"));
                LogLines coordinator = LogLines.of("dev.carabiner.internal.gateway.RequestLog");
                LogLines owner = LogLines.of("dev.carabiner.internal.lock.owner.RequestLogContext")) {
            Carabiner asked = cluster.member(0);
            String lock = lockServedBy(cluster.member(1).name(), asked);
            int tries = 1;
            HttpResponse<String> answer = post(asked, lock, "trail 1/\"a\"");
            while (answer.statusCode() == 503 && tries < 10) { // The member was paused: ask again.
                answer = post(asked, lock, "trail " + ++tries + "/\"a\"");
            }
            String id = "trail " + tries + "/\"a\"";

            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
            assertThat(answer.headers().firstValue("X-Request-Id")).contains(id);
            // A request that takes over a second is sent to the owner again, and answered as often.
            TestCluster.awaitUntil(
                    "both have logged it",
                    Duration.ofSeconds(20),
                    () -> !owner.with("request " + id + ": Acquire for shard").isEmpty()
                            && owner.with("request " + id + ": ").stream()
                                    .anyMatch(line -> line.contains("answers Granted"))
                            && !coordinator
                                    .with("request " + id + ": lock.acquire (http) completed in")
                                    .isEmpty());
            assertThat(coordinator.with("request " + id + ": lock.acquire (http) completed in"))
                    .hasSize(1);
            // A request without a usable id gets a new one.
            assertThat(post(asked, lock, "x".repeat(200)).headers().firstValue("X-Request-Id"))
                    .hasValueSatisfying(made -> assertThat(made).matches("[0-9a-z]+-[0-9a-z]+"));
        }
    }

    private static String lockServedBy(String name, Carabiner asked) throws Exception {
        String[] found = new String[1];
        TestCluster.awaitUntil("a lock of " + name, Duration.ofSeconds(20), () -> {
            for (int i = 0; i < 64; i++) {
                if (get(asked, "/v1/locks/trail-" + i).contains("\"owner\":\"" + name + "\"")) {
                    found[0] = "trail-" + i;
                    return true;
                }
            }
            return false;
        });
        return found[0];
    }

    private static String get(Carabiner member, String path) {
        try {
            return HttpClient.newHttpClient()
                    .send(
                            HttpRequest.newBuilder(URI.create(member.http() + path))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
        } catch (IOException | InterruptedException failed) {
            throw new AssertionError(failed);
        }
    }

    private static HttpResponse<String> post(Carabiner member, String lock, String id) throws Exception {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create(member.http() + "/v1/locks/" + lock + "/acquire"))
                                .header("X-Request-Id", id)
                                .POST(HttpRequest.BodyPublishers.ofString("{\"leaseId\": \"a\"}"))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }
}
