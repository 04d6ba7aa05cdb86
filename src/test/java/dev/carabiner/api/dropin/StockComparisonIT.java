package dev.carabiner.api.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ConsumerProcess;
import dev.carabiner.TestJvm;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.cli.Main;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs three {@link Shop}s through a pause, a kill and a restart. Their users must see the same on each manager. */
final class StockComparisonIT {
    /** Twice what a node tolerates by default. */
    private static final Duration PAUSE = Duration.ofSeconds(10);

    private static final Seen ALL_IS_WELL = new Seen(Set.of("in"), Set.of("out"), 1, Set.of("paid"));

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String cluster = "test-" + UUID.randomUUID();
    private final List<Integer> ports = List.copyOf(TestCluster.freePorts(8));
    private final List<ConsumerProcess> processes = new ArrayList<>();
    private final List<String> shops = new ArrayList<>();

    @TempDir
    private Path logs;

    enum Setup {
        STOCK,
        CARABINER,
        CARABINER_WITH_A_NODE_AS_THE_OLDEST
    }

    /** The states of the users who stayed and of those who logged out, and what the HA verticle does. */
    private record Seen(Set<String> stayed, Set<String> left, int cashiers, Set<String> payments) {}

    @AfterEach
    void stop() {
        processes.forEach(ConsumerProcess::close);
    }

    @ParameterizedTest
    @EnumSource
    void users_throughAPauseAKillAndARestart_seeTheSame(Setup setup) throws Exception {
        if (setup == Setup.CARABINER_WITH_A_NODE_AS_THE_OLDEST) {
            startNode();
        }
        for (int i = 0; i < 3; i++) {
            startShop(setup);
        }
        ConsumerProcess victim = processes.get(processes.size() - 1);
        assertThat(get(shops.get(2) + "/hire", "").join().statusCode()).isEqualTo(200);
        awaitRest();
        List<String> staying = logIn(20);
        List<String> leaving = logIn(60);

        victim.signal("STOP");
        var logouts = leaving.stream()
                .map(cookie -> get(shops.get(0) + "/user/logout", cookie))
                .toList();
        Thread.sleep(PAUSE.toMillis());
        victim.signal("CONT");
        assertThat(logouts).extracting(logout -> logout.join().body()).containsOnly("out");
        assertThat(look(staying, leaving)).as("after the pause").isEqualTo(ALL_IS_WELL);

        victim.close();
        processes.remove(victim);
        shops.remove(2);
        assertThat(look(staying, leaving)).as("after the kill").isEqualTo(ALL_IS_WELL);

        startShop(setup);
        assertThat(look(staying, leaving)).as("after the restart").isEqualTo(ALL_IS_WELL);
    }

    private void startNode() throws IOException {
        Map<String, String> settings = new HashMap<>(nextSettings());
        settings.put("CARABINER_CLUSTER_EXPEL_AFTER", "60s");
        processes.add(ConsumerProcess.start(logs, settings, Main.class, "node", "--port", "0"));
        processes.get(0).await(Pattern.compile("carabiner ready"));
    }

    private void startShop(Setup setup) throws IOException {
        ConsumerProcess shop = ConsumerProcess.start(logs, nextSettings(), Shop.class, setup.name());
        processes.add(shop);
        shops.add(shop.await(Pattern.compile("serves (http\\S+)")).group(1));
    }

    /** The first process is the only voter. A process that replaces another one gets its ports. */
    private Map<String, String> nextSettings() {
        return Map.of(
                "CARABINER_CLUSTER_NAME",
                cluster,
                "CARABINER_CLUSTER_RAFT",
                "1",
                "CARABINER_DATA_DIR",
                processes.isEmpty() ? logs.resolve("data").toString() : "",
                "CARABINER_CLUSTER_JOIN",
                "127.0.0.1:" + ports.get(0),
                "CARABINER_CLUSTER_MESH_PORT",
                ports.get(2 * processes.size()).toString(),
                "CARABINER_CLUSTER_PORT",
                ports.get(2 * processes.size() + 1).toString());
    }

    /** Returns the cookies of so many users. */
    private List<String> logIn(int users) {
        return Stream.generate(() -> get(shops.get(0) + "/user/login", "").join())
                .limit(users)
                .map(response -> response.headers()
                        .firstValue("set-cookie")
                        .orElseThrow()
                        .replaceFirst(";.*", ""))
                .toList();
    }

    private Seen look(List<String> staying, List<String> leaving) {
        awaitRest();
        return new Seen(
                states(staying), states(leaving), cashiers(), askAll("/pay").collect(Collectors.toSet()));
    }

    private void awaitRest() {
        String all = Integer.toString(processes.size());
        TestCluster.awaitUntil(
                "one cluster with its backups, and a cashier",
                TestJvm.TIMEOUT,
                () -> askAll("/nodes").allMatch(all::equals)
                        // Not before, because this would wait two minutes for a killed member.
                        && askAll("/safe").allMatch("true"::equals)
                        && cashiers() > 0);
    }

    private int cashiers() {
        return askAll("/cashiers").mapToInt(Integer::parseInt).sum();
    }

    private Set<String> states(List<String> cookies) {
        // All at once, because Vert.x Web looks for a missing session for a while.
        var responses = cookies.stream()
                .flatMap(cookie -> shops.stream().map(shop -> get(shop + "/user/state", cookie)))
                .toList();
        return responses.stream().map(response -> response.join().body()).collect(Collectors.toSet());
    }

    private Stream<String> askAll(String path) {
        return shops.stream().map(shop -> get(shop + path, "").join().body());
    }

    private CompletableFuture<HttpResponse<String>> get(String url, String cookie) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .header("Cookie", cookie)
                .timeout(TestJvm.TIMEOUT)
                .build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString());
    }
}
