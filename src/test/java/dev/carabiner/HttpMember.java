package dev.carabiner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.cluster.TestCluster;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A member, reached over HTTP. Its leases last ten minutes, and end with no process. */
public record HttpMember(String url) {
    private static final Duration TTL = Duration.ofMinutes(10);
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** Returns {@code raft} of {@code /v1/cluster}. */
    public JsonObject raft() {
        return send(request("/v1/cluster")).getJsonObject("raft");
    }

    /** Returns {@code clusterId} of {@code /v1/cluster}; null before the member's first quorum. */
    public @Nullable String clusterId() {
        return send(request("/v1/cluster")).getString("clusterId");
    }

    /** Returns what is left of the first lease of a lock. */
    public long remainingMillis(String lock) {
        return settled(() -> send(request("/v1/locks/" + lock)))
                .getJsonArray("holders")
                .getJsonObject(0)
                .getLong("remaining");
    }

    /** Acquires a lock that must be free, and returns the token. */
    public long acquire(String lock, String leaseId) {
        JsonObject answer = settled(() -> post(lock, "acquire", leaseId));
        assertThat(answer.fieldNames()).as(answer.encode()).contains("token");
        return answer.getLong("token");
    }

    /** Tries to acquire a lock for this time, and returns the result or error. */
    public JsonObject tryAcquire(String lock, Duration ttl) {
        return send(request("/v1/locks/" + lock + "/acquire")
                .POST(HttpRequest.BodyPublishers.ofString(
                        JsonObject.of("ttl", ttl.toMillis()).encode())));
    }

    /** Adds one to a counter, once the member serves, and returns the new value. */
    public long count(String counter) {
        JsonObject _ = settled(() -> send(request("/v1/counters/" + counter)));
        return send(request("/v1/counters/" + counter + "/add")
                        .POST(HttpRequest.BodyPublishers.ofString("{\"delta\": 1}")))
                .getLong("value");
    }

    /** Sends one request, and returns its result or error. */
    public JsonObject post(String lock, String operation, String leaseId) {
        JsonObject args = JsonObject.of("leaseId", leaseId);
        if (!operation.equals("release")) {
            args.put("ttl", TTL.toMillis());
        }
        return send(request("/v1/locks/" + lock + "/" + operation)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(args.encode())));
    }

    /** Breaks a lock, and returns the result or error. */
    public JsonObject breakLock(String lock, String reason) {
        return send(request("/v1/locks/" + lock + "?reason=" + URLEncoder.encode(reason, StandardCharsets.UTF_8))
                .DELETE());
    }

    /** Returns the result or error of {@code cluster.health}. */
    public JsonObject health() {
        return send(request("/v1/cluster/health"));
    }

    public boolean isLive() {
        return "UP".equals(send(request("/health/live")).getString("status"));
    }

    /** Repeats a request for as long as the member says to try again. */
    public static JsonObject settled(Supplier<JsonObject> request) {
        JsonObject answer = new JsonObject();
        TestCluster.awaitUntil(
                "an answer other than unavailable",
                () -> !errorCode(answer.clear().mergeIn(request.get())).equals("unavailable"));
        return answer;
    }

    /** Returns the code of an error; empty for a result. */
    public static String errorCode(JsonObject answer) {
        return answer.getJsonObject("error", JsonObject.of()).getString("code", "");
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(url + path)).timeout(TestCluster.TIMEOUT);
    }

    private static JsonObject send(HttpRequest.Builder request) {
        return new JsonObject(HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join()
                .body());
    }
}
