package dev.carabiner.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ConsumerProcess;
import dev.carabiner.SharedMembers;
import dev.carabiner.TestAuthority;
import dev.carabiner.ThreeMembers;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.examples.Postgres;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import io.vertx.sqlclient.Pool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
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
        var unused = rows("""
                CREATE TABLE ledger (id text);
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
    void testsOfTheApplication_pass(String module) throws IOException {
        TestAuthority.Leaf own = TestAuthority.named("ca").leaf("client");
        Files.writeString(folder.resolve("own.pem"), own.certificate());
        Files.writeString(folder.resolve("own.key"), own.key());

        try (ConsumerProcess tests = ConsumerProcess.start(
                folder, module, module, "checks.RunTests", member, jdbcUrl(), folder.toString())) {
            assertThat(tests.await(Pattern.compile("tests passed: (.*)")).group(1))
                    .as(tests.text())
                    .matches("\\d\\d+, failed: 0");
        }
    }

    @ParameterizedTest
    @CsvSource({"with-lock, with-lock-3", "with-lock-3, with-lock"})
    void frozenHolder_writesNothingAfterItsRival_andWarnsOfWorkThatOutlastsSigterm(String holding, String competing)
            throws Exception {
        try (ConsumerProcess holder = application(holding);
                ConsumerProcess rival = application(competing)) {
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

    private ConsumerProcess application(String module) {
        return ConsumerProcess.start(
                folder,
                module,
                module,
                "app.Application",
                "--console=on",
                "--carabiner.client.members=" + member,
                "--spring.datasource.url=" + jdbcUrl());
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
