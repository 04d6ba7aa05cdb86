package dev.carabiner.examples;

import io.vertx.core.Future;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Tuple;
import java.util.function.Function;

/** Wakes each key at least once after its time. Call {@code poll} every second, from a singleton. */
public record Reminders(Pool db, Function<String, Future<?>> wake) {
    static final String TABLE = "CREATE TABLE reminder (id bigserial PRIMARY KEY, key text, due timestamptz)";

    public Future<?> remind(String key, long seconds) {
        return db.preparedQuery("INSERT INTO reminder (key, due) VALUES ($1, now() + $2::int8 * interval '1 s')")
                .execute(Tuple.of(key, seconds));
    }

    public Future<?> poll() {
        var due = db.query("SELECT id, key FROM reminder WHERE due <= now() ORDER BY due LIMIT 100");
        var delete = db.preparedQuery("DELETE FROM reminder WHERE id = $1");
        return due.execute()
                .compose(rows -> Future.join(rows.stream()
                        .map(row ->
                                wake.apply(row.getString(1)).compose(woken -> delete.execute(Tuple.of(row.getLong(0)))))
                        .toList()));
    }
}
