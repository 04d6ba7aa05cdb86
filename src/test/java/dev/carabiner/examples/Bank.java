package dev.carabiner.examples;

import dev.carabiner.Carabiner;
import dev.carabiner.Entities;
import dev.carabiner.Entity;
import dev.carabiner.EntityOptions;
import io.vertx.core.Future;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Tuple;
import java.util.concurrent.atomic.AtomicLong;

/** Accounts that live in memory. Raise the generation whenever the name or the number of partitions changes. */
public record Bank(Pool db, int generation) {
    static final String TABLE = "CREATE TABLE account (id text PRIMARY KEY, balance int8, generation int, token int8)";
    // The load raises the token. Otherwise a former host could write between this read and our first write.
    private static final String LOAD = """
        INSERT INTO account AS old VALUES ($1, 0, $2, $3) ON CONFLICT (id) DO UPDATE SET generation = $2, token = $3
        WHERE (old.generation, old.token) <= ($2, $3) RETURNING balance""";
    private static final String STORE = """
        UPDATE account SET balance = balance + $4 WHERE (id, generation, token) = ($1, $2, $3) RETURNING balance""";

    public Entities host(Carabiner carabiner, EntityOptions options) {
        return carabiner.keyed().entities("accounts", options, (key, lease) -> load(key, lease.token()));
    }

    Future<Entity> load(String id, long token) {
        Future<AtomicLong> loaded = fenced(LOAD, id, generation, token).map(AtomicLong::new);
        return loaded.map(balance -> deposit -> {
            long next = balance.get() + (Long) deposit.body();
            return next < 0
                    ? Future.failedFuture("no funds")
                    : fenced(STORE, id, generation, token, deposit.body())
                            .onSuccess(balance::set)
                            .map(next);
        });
    }

    private Future<Long> fenced(String sql, Object... values) {
        var result = db.preparedQuery(sql).execute(Tuple.wrap(values)).map(rows -> rows.iterator());
        return result.compose(rows ->
                rows.hasNext() ? Future.succeededFuture(rows.next().getLong(0)) : Future.failedFuture("stale token"));
    }
}
