package dev.carabiner.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ChildProcess;
import dev.carabiner.Platform;
import dev.carabiner.config.Manifest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs members with the environment that {@code docker/kubernetes.yaml} gives to pods. Each has
 * an address of its own on loopback and a folder in place of its volume, and the file {@code hosts}
 * of the test stands for the DNS of the cluster.
 */
final class PodNamesIT {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
    private static final String SERVICE = "carabiner-members";

    @TempDir
    private Path folder;

    private final Map<String, String> names = new TreeMap<>();
    private final String cluster = "test-" + UUID.randomUUID();
    private final HttpClient http = HttpClient.newHttpClient();
    private final int mesh = TestCluster.freePorts(1).element();

    @Test
    void pods_findEachOtherByName_alsoOneThatComesBackWithAnotherAddress() throws Exception {
        List<ChildProcess> pods = new ArrayList<>();
        try {
            startThree(10, pods);
            assertThat(ready("127.0.77.10")).isEqualTo(200);

            pods.get(1).close(); // Killed, as when its node is lost.
            names.put("carabiner-1." + SERVICE, "127.0.77.21");
            writeNames();
            pods.set(1, start("carabiner-1", "127.0.77.21", Map.of()));
            pods.get(1).awaitLine(line -> line.startsWith("carabiner ready "), START_TIMEOUT);
            awaitVoters("127.0.77.10", 3);

            // Another member knows only the name of the service, which stands for all pods.
            String join = SERVICE + ":" + mesh;
            pods.add(start("carabiner-3", "127.0.77.13", Map.of("CARABINER_CLUSTER_JOIN", join)));
            pods.get(3).awaitLine(line -> line.startsWith("carabiner ready "), START_TIMEOUT);

            Map<String, String> all = Map.of(
                    "carabiner-0", "127.0.77.10",
                    "carabiner-1", "127.0.77.21",
                    "carabiner-2", "127.0.77.12",
                    "carabiner-3", "127.0.77.13");
            TestCluster.awaitUntil(
                    "all are members", () -> members("127.0.77.10").equals(all));
        } finally {
            pods.forEach(ChildProcess::close);
        }
    }

    @Test
    void pods_allKilledAndBackAtOtherAddresses_becomeReadyWithTheirLeases() throws Exception {
        List<ChildProcess> pods = new ArrayList<>();
        try {
            startThree(30, pods);
            awaitVoters("127.0.77.30", 3);
            JsonObject lease = new JsonObject().put("leaseId", "kept").put("ttl", 300_000);
            long token = post("127.0.77.30", "acquire", lease.copy().put("wait", 30_000))
                    .getLong("token");

            pods.forEach(ChildProcess::close);
            pods.clear();
            startThree(40, pods);

            assertThat(ready("127.0.77.41")).isEqualTo(200);
            TestCluster.awaitUntil(
                    "the lease is renewed with its token",
                    () -> post("127.0.77.41", "renew", lease).getLong("token", 0L) == token);
        } finally {
            pods.forEach(ChildProcess::close);
        }
    }

    /** Starts the pods of the manifest at once, at the addresses from this one on, and waits until all are ready. */
    private void startThree(int firstHost, List<ChildProcess> pods) throws Exception {
        Platform.assumeLoopbackAddresses();
        for (int i = 0; i < 3; i++) {
            names.put("carabiner-" + i + "." + SERVICE, "127.0.77." + (firstHost + i));
        }
        writeNames();
        for (int i = 0; i < 3; i++) {
            pods.add(start("carabiner-" + i, "127.0.77." + (firstHost + i), Map.of()));
        }
        for (ChildProcess pod : pods) {
            pod.awaitLine(line -> line.startsWith("carabiner ready "), START_TIMEOUT);
        }
    }

    /** Writes what the DNS of Kubernetes would answer. */
    private void writeNames() throws IOException {
        String each = names.entrySet().stream()
                .map(name -> name.getValue() + " " + name.getKey() + "\n")
                .collect(Collectors.joining());
        String all = names.values().stream()
                .map(address -> address + " " + SERVICE + "\n")
                .collect(Collectors.joining());
        Path unused = Files.writeString(folder.resolve("hosts"), each + all);
    }

    private ChildProcess start(String name, String address, Map<String, String> others) throws IOException {
        Map<String, String> environment = new HashMap<>(Manifest.read().environment(address, name));
        environment.replaceAll((variable, value) -> value.replace(":5901", ":" + mesh));
        environment.putAll(Map.of(
                "CARABINER_CLUSTER_NAME",
                cluster,
                "CARABINER_CLUSTER_MESH_PORT",
                Integer.toString(mesh),
                "CARABINER_CLUSTER_PORT",
                "0",
                "CARABINER_DATA_DIR",
                folder.resolve("data-" + name).toString(),
                "CARABINER_HTTP_HOST",
                address,
                "JAVA_TOOL_OPTIONS",
                "-Djdk.net.hosts.file=" + folder.resolve("hosts")
                        + " -Dsun.net.inetaddr.ttl=1 -Dsun.net.inetaddr.negative.ttl=1"));
        environment.remove("CARABINER_AUTH_MODE");
        environment.remove("CARABINER_AUTH_TOKENS");
        environment.putAll(others);
        return ChildProcess.start(folder, environment, "node", "--insecure");
    }

    private int ready(String address) throws IOException, InterruptedException {
        URI probe = URI.create("http://" + address + ":8080/health/ready");
        return http.send(HttpRequest.newBuilder(probe).build(), BodyHandlers.discarding())
                .statusCode();
    }

    private JsonObject get(String address, String path) {
        return send(HttpRequest.newBuilder(URI.create("http://" + address + ":8080" + path)));
    }

    private JsonObject post(String address, String operation, JsonObject body) {
        return send(HttpRequest.newBuilder(URI.create("http://" + address + ":8080/v1/locks/orders/" + operation))
                .POST(BodyPublishers.ofString(body.encode())));
    }

    private JsonObject send(HttpRequest.Builder request) {
        try {
            return new JsonObject(
                    http.send(request.build(), BodyHandlers.ofString()).body());
        } catch (IOException | InterruptedException failure) {
            throw new IllegalStateException(failure);
        }
    }

    private void awaitVoters(String address, int count) {
        TestCluster.awaitUntil("all votes are taken", () -> {
            JsonObject raft = get(address, "/v1/cluster").getJsonObject("raft");
            return raft.getString("state").startsWith("whole")
                    && raft.getJsonArray("voters").size() == count;
        });
    }

    private Map<String, String> members(String address) {
        JsonArray members = get(address, "/v1/members").getJsonArray("members");
        return members.stream()
                .map(JsonObject.class::cast)
                .collect(Collectors.toMap(member -> member.getString("name"), member -> member.getString("address")
                        .replaceAll(":\\d+$", "")));
    }
}
