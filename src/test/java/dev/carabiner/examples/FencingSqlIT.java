package dev.carabiner.examples;

import static dev.carabiner.cluster.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import io.vertx.sqlclient.Pool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the SQL of the section "Fencing tokens" on PostgreSQL. */
@ExtendWith(VertxExtension.class)
final class FencingSqlIT {
    @Test
    void statements_onARowWithoutAToken_acceptTheFirstHolder_andRefuseAStaleOne(Vertx vertx, @TempDir Path folder)
            throws Exception {
        List<String> statements = Files.readString(Path.of("src/site/markdown/concepts.md"))
                .replaceFirst("(?s).*?```sql\n(.*?)```.*", "$1")
                .lines()
                .toList();
        assertThat(statements).hasSize(2);

        try (Postgres server = new Postgres(folder)) {
            Pool pool = Postgres.connect(vertx, server.port);
            var _ = await(pool.query("CREATE TABLE t (id int, text text, token bigint)")
                    .execute());
            for (String statement : statements) {
                var _ = await(pool.query("DELETE FROM t; INSERT INTO t (id) VALUES (1)")
                        .execute());

                assertThat(List.of(7, 7, 6, 8))
                        .map(token -> changedRows(pool, statement, token))
                        .as(statement)
                        .containsExactly(1, 1, 0, 1);
            }
            await(pool.close());
        }
    }

    private static int changedRows(Pool pool, String statement, int token) {
        String sql = statement.replace(":id", "1").replace(":text", "'new'").replace(":token", "" + token);
        return await(pool.query(sql).execute()).rowCount();
    }
}
