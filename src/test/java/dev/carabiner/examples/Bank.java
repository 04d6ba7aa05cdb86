package dev.carabiner.examples;

import dev.carabiner.Carabiner;
import dev.carabiner.EntityOptions;
import dev.carabiner.EntityRefusal;
import dev.carabiner.EntityType;
import dev.carabiner.TypedEntities;
import dev.carabiner.TypedEntity;
import io.vertx.core.Future;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/** Accounts that live in memory. Raise the generation whenever the name or the number of partitions changes. */
public record Bank(Pool db, int generation) {
    public sealed interface Command {
        UUID id();

        int amount();
    }

    public record Deposit(UUID id, int amount) implements Command {}

    public record Withdraw(UUID id, int amount) implements Command {}

    static final EntityType<Command, Long> ACCOUNTS =
            EntityType.of("accounts", Command.class, Long.class).openToClients(Command.class);
    static final String TABLES = """
        CREATE TABLE account (id text PRIMARY KEY, balance int8, generation int, token int8, version int8);
        CREATE TABLE ledger (message uuid, account text, change int8)""";
    // The token keeps a former host from loading. The version keeps every former instance from writing.
    private static final String LOAD = """
        INSERT INTO account AS old VALUES ($1, 0, $2, $3, 1) ON CONFLICT (id) DO UPDATE
        SET generation = $2, token = $3, version = old.version + 1
        WHERE (old.generation, old.token) <= ($2, $3) RETURNING balance, version""";
    private static final String STORE = """
        WITH changed AS (UPDATE account SET balance = balance + $3 WHERE (id, version) = ($1, $2) RETURNING balance),
        noted AS (INSERT INTO ledger SELECT $4, $1, $3 FROM changed) SELECT balance FROM changed""";

    public TypedEntities<Command, Long> host(Carabiner carabiner, EntityOptions options) {
        return carabiner.keyed().entities(ACCOUNTS, options, context -> load(context.key(), context.token()));
    }

    Future<TypedEntity<Command, Long>> load(String id, long token) {
        return fenced(LOAD, id, generation, token)
                .map(row -> account(id, row.getLong(1), new AtomicLong(row.getLong(0))));
    }

    private TypedEntity<Command, Long> account(String id, long version, AtomicLong balance) {
        return command -> {
            long change = command instanceof Deposit ? command.amount() : -(long) command.amount();
            if (command.amount() < 1 || balance.get() + change < 0) {
                return Future.failedFuture(new EntityRefusal(command.amount() < 1 ? "no amount" : "no funds"));
            }
            // If this fails, the write may have happened. The instance ends, and the next one reads the truth.
            return fenced(STORE, id, version, change, command.id()).map(row -> balance.addAndGet(change));
        };
    }

    private Future<Row> fenced(String sql, Object... values) {
        var result = db.preparedQuery(sql).execute(Tuple.wrap(values)).map(rows -> rows.iterator());
        return result.compose(
                rows -> rows.hasNext() ? Future.succeededFuture(rows.next()) : Future.failedFuture("stale"));
    }
}
