package dev.carabiner.internal.observe;

import dev.carabiner.ChildProcess;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A real Prometheus that scrapes ports of loopback every 2 s, and evaluates {@code docker/alerts.yaml}. */
public final class Prometheus implements AutoCloseable {
    private final HttpClient http = HttpClient.newHttpClient();
    private final String address = "127.0.0.1:" + TestCluster.freePorts(1).remove();
    private final ChildProcess process;

    public Prometheus(Path folder, List<Integer> ports) throws IOException, InterruptedException {
        List<String> targets = ports.stream().map(port -> "127.0.0.1:" + port).toList();
        JsonObject settings = JsonObject.of(
                "global", JsonObject.of("scrape_interval", "2s", "evaluation_interval", "2s"),
                "rule_files",
                        List.of(Path.of("docker/alerts.yaml").toAbsolutePath().toString()),
                "scrape_configs",
                        List.of(Map.of("job_name", "locks", "static_configs", List.of(Map.of("targets", targets)))));
        process = ChildProcess.start(
                folder,
                new ProcessBuilder(
                        "prometheus",
                        "--config.file=" + Files.writeString(folder.resolve("prometheus.yaml"), settings.encode()),
                        "--storage.tsdb.path=" + folder.resolve("tsdb"),
                        "--web.listen-address=" + address));
        process.awaitError("Server is ready", TestCluster.TIMEOUT);
    }

    /** Returns the present value of each series, by the values of its labels other than the job. */
    public Map<String, Double> query(String expression) {
        URI uri = URI.create(
                "http://" + address + "/api/v1/query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8));
        JsonObject response =
                new JsonObject(http.sendAsync(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                        .join()
                        .body());
        if (response.containsKey("error")) {
            throw new AssertionError(expression + ": " + response.getString("error"));
        }
        Map<String, Double> values = new TreeMap<>();
        JsonArray all = response.getJsonObject("data").getJsonArray("result");
        all.stream()
                .map(JsonObject.class::cast)
                .forEach(series -> values.put(
                        series.getJsonObject("metric").stream()
                                .filter(label -> !List.of("__name__", "job").contains(label.getKey()))
                                .map(label -> label.getValue().toString())
                                .collect(Collectors.joining(" ")),
                        Double.valueOf(series.getJsonArray("value").getString(1))));
        return values;
    }

    @Override
    public void close() {
        process.close();
    }
}
