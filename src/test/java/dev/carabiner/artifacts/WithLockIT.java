package dev.carabiner.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ConsumerProcess;
import dev.carabiner.SharedMembers;
import dev.carabiner.TestJvm;
import dev.carabiner.ThreeMembers;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.examples.Postgres;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import io.vertx.sqlclient.Pool;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code src/it/consumers/with-lock} on Spring Boot 4 and 3.5, against real members and PostgreSQL. */
@ExtendWith({SharedMembers.class, VertxExtension.class})
final class WithLockIT {
    /** The orders, named after the point at which their holder is frozen. */
    private static final List<String> PAUSES = List.of("before-update", "before-commit", "after-commit");

    /** The libraries whose versions differ between Boot 3.5 and 4. Spring Retry has one for both. */
    private static final Predicate<String> OF_SPRING_BOOT = Pattern.compile(
                    "\\Worg.(springframework(?!.retry)|hibernate|jboss)\\W|jakarta\\.[\\w.]+-api|commons-logging")
            .asPredicate();

    private static final int CALLERS = 8;

    @TempDir
    private Path folder;

    private Postgres postgres;
    private Pool database;
    private String member;

    @BeforeEach
    void start(@TempDir Path data, Vertx vertx, ThreeMembers members) throws Exception {
        member = members.urls().get(0);
        postgres = new Postgres(data);
        database = Postgres.connect(vertx, postgres.port);
        var _ = rows("""
                CREATE TABLE ledger (id text);
                CREATE TABLE cached (id text PRIMARY KEY, total bigint);
                CREATE TABLE orders (id text PRIMARY KEY, total bigint DEFAULT 0, token bigint DEFAULT 0);
                INSERT INTO orders VALUES ('1'), ('2'), ('before-update'), ('before-commit'), ('after-commit');
                """);
    }

    @AfterEach
    void stop() throws IOException {
        if (postgres != null) {
            TestCluster.await(database.close());
            postgres.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"with-lock", "with-lock-3"})
    void testsOfTheApplication_pass(String module) {
        assertThat(passedTests(
                        module,
                        ConsumerProcess.libraries(module).stream(),
                        "app",
                        "test.node=" + member,
                        "carabiner.client.members=" + member,
                        "spring.datasource.url=" + jdbcUrl()))
                .isEqualTo(4);
    }

    /** The build itself runs them on Boot 3.5. */
    @Test
    void testsOfTheSpringPackage_passOnBoot4() {
        Stream<String> own = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1));
        Stream<String> jars = Stream.concat(
                ConsumerProcess.libraries("with-lock").stream().filter(OF_SPRING_BOOT),
                own.filter(OF_SPRING_BOOT.negate()));
        String ports = "carabiner.fork=" + System.getProperty("carabiner.fork", "1");

        assertThat(passedTests("with-lock", jars, "dev.carabiner.spring", ports))
                .isGreaterThan(40);
    }

    @ParameterizedTest
    @ValueSource(strings = {"with-lock", "with-lock-3"})
    void twoProcesses_withoutOpenInView_keepEachUpdate(String module) throws Exception {
        try (ConsumerProcess one = application(module, "--spring.jpa.open-in-view=false");
                ConsumerProcess other = application(module, "--spring.jpa.open-in-view=false")) {
            assertThat(statuses("/fenced/1", 1_000, one, other)).containsOnly(200);
            assertThat(statuses("/cached/2", 1_000, one, other)).containsOnly(200);

            assertThat(rows("SELECT id || ': ' || total FROM orders WHERE total > 0"))
                    .containsExactlyInAnyOrder("1: 1000", "2: 1000");
            assertThat(one.text() + other.text()).doesNotContain("@WithLock");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"with-lock", "with-lock-3"})
    void application_withOpenInView_refusesARequestThatHasLoadedTheOrder(String module) throws Exception {
        try (ConsumerProcess application = application(module)) {
            assertThat(statuses("/fenced/1", CALLERS, application)).containsOnly(500);
            assertThat(statuses("/cached/2", CALLERS, application)).containsOnly(500);

            application.await(Pattern.compile("CachedBilling.bill: .*spring.jpa.open-in-view=false"));
            assertThat(rows("SELECT id FROM orders WHERE total > 0 OR token > 0"))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"with-lock, with-lock-3", "with-lock-3, with-lock"})
    void frozenHolder_writesNothingAfterItsRival_andWarnsOfWorkThatOutlastsSigterm(String holding, String competing)
            throws Exception {
        try (ConsumerProcess holder = application(holding, "--console=on");
                ConsumerProcess rival = application(competing, "--console=on")) {
            rival.await(Pattern.compile("Started Application"));
            for (String order : PAUSES) {
                holder.tell("hold " + order);
                holder.await(Pattern.compile(order + ": pausing"));
            }

            holder.signal("STOP");
            for (String order : PAUSES) {
                rival.tell("compete " + order);
                rival.await(Pattern.compile(order + ": done"));
            }
            holder.signal("CONT");

            holder.await(Pattern.compile("before-update: .* a later holder has written it"));
            holder.await(Pattern.compile("before-commit: lost"));
            holder.await(Pattern.compile("after-commit: done"));
            assertThat(holder.text())
                    .contains("lock orders/after-commit was found lost after its method had committed");
            assertThat(rows("SELECT id FROM ledger")).containsExactly("after-commit");
            assertThat(rows("SELECT id FROM orders WHERE total = 100")).hasSameElementsAs(PAUSES);

            holder.tell("hold endless");
            holder.await(Pattern.compile("endless: pausing"));
            holder.signal("TERM");
            holder.await(Pattern.compile("work under lock orders/endless did not end in time"));
        }
    }

    private int passedTests(String module, Stream<String> jars, String... args) {
        List<String> classPath = Stream.concat(Stream.of(ConsumerProcess.testClasses(module)), jars)
                .toList();
        try (ConsumerProcess tests = ConsumerProcess.start(folder, module, classPath, "app.RunTests", args)) {
            MatchResult summary = tests.await(Pattern.compile("tests passed: (\\d+), failed: (\\d+)"));
            assertThat(summary.group(2)).as(tests.text()).isEqualTo("0");
            return Integer.parseInt(summary.group(1));
        }
    }

    private ConsumerProcess application(String module, String... settings) {
        Stream<String> common = Stream.of(
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--carabiner.client.members=" + member,
                "--spring.datasource.url=" + jdbcUrl());
        return ConsumerProcess.start(
                folder,
                module,
                module,
                "app.Application",
                Stream.concat(common, Stream.of(settings)).toArray(String[]::new));
    }

    /** Sends this many bills, from concurrent callers that take the applications in turns. */
    private static List<Integer> statuses(String path, int count, ConsumerProcess... applications) throws Exception {
        List<HttpRequest> requests = Stream.of(applications)
                .map(application -> application
                        .await(Pattern.compile("Tomcat started on port (\\d+)"))
                        .group(1))
                .map(port -> HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .POST(HttpRequest.BodyPublishers.noBody())
                        .timeout(TestJvm.TIMEOUT)
                        .build())
                .toList();
        HttpClient client = HttpClient.newHttpClient();
        ExecutorService callers = Executors.newFixedThreadPool(CALLERS);
        try {
            List<Callable<Integer>> bills = IntStream.range(0, count)
                    .<Callable<Integer>>mapToObj(i -> () -> status(client, requests.get(i % requests.size())))
                    .toList();
            return callers.invokeAll(bills).stream().map(Future::resultNow).toList();
        } finally {
            callers.shutdownNow();
        }
    }

    /** Repeats a request whose wait has timed out, because the manual's 5 s are short for a busy machine. */
    private static int status(HttpClient client, HttpRequest request) throws IOException, InterruptedException {
        HttpResponse<String> response;
        int tries = 0;
        do {
            response = client.send(request, HttpResponse.BodyHandlers.ofString());
        } while (response.body().equals("timeout") && ++tries < 20);
        return response.statusCode();
    }

    private String jdbcUrl() {
        return "jdbc:postgresql://127.0.0.1:" + postgres.port + "/postgres?user=bank";
    }

    private List<String> rows(String sql) {
        return TestCluster.await(database.query(sql).execute()).stream()
                .map(row -> row.getString(0))
                .toList();
    }
}
