package dev.carabiner.examples;

import dev.carabiner.Carabiner;
import dev.carabiner.EntityContext;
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

    public record Transfer(UUID id, int amount, String to) implements Command {}

    public static final EntityType<Command, Long> ACCOUNTS =
            EntityType.of("accounts", Command.class, Long.class).openToClients(Command.class);
    public static final String TABLES = """
        CREATE TABLE account (id text PRIMARY KEY, balance int8, generation int, token int8, version int8);
        CREATE TABLE ledger (message uuid, account text, change int8, repeats int DEFAULT 0,
        payee text, credit uuid DEFAULT gen_random_uuid(), PRIMARY KEY (message, account));
        CREATE INDEX ON ledger (credit) WHERE payee IS NOT NULL""";
    // The token keeps a former host from loading. The version keeps every former instance from writing.
    private static final String LOAD = """
        INSERT INTO account AS old VALUES ($1, 0, $2, $3, 1) ON CONFLICT (id) DO UPDATE
        SET generation = $2, token = $3, version = old.version + 1
        WHERE (old.generation, old.token) <= ($2, $3) RETURNING balance, version""";
    // The ledger has the id of each message, so a repeat changes no balance.
    private static final String STORE = """
        WITH changed AS (UPDATE account SET balance = balance +
        CASE WHEN EXISTS (SELECT FROM ledger WHERE (message, account) = ($4, $1)) THEN 0 ELSE $3::int8 END
        WHERE (id, version) = ($1, $2) RETURNING balance),
        noted AS (INSERT INTO ledger (message, account, change, payee) SELECT $4, $1, $3, nullif($5, '') FROM changed
        ON CONFLICT (message, account) DO UPDATE SET repeats = ledger.repeats + 1) SELECT balance FROM changed""";
    private static final String IS_BOOKED = "SELECT EXISTS (SELECT FROM ledger WHERE (message, account) = ($1, $2))";

    public TypedEntities<Command, Long> host(Carabiner carabiner, EntityOptions options) {
        return carabiner.keyed().entities(ACCOUNTS, options, this::open);
    }

    Future<TypedEntity<Command, Long>> open(EntityContext context) {
        return load(context.key(), context.token()).map(account -> command -> {
            String caller = context.caller().orElse(""); // Empty for members, and without authentication.
            boolean allowed = caller.isEmpty() || caller.equals(command instanceof Deposit ? "teller" : context.key());
            return allowed ? account.handle(command) : refuse("not allowed");
        });
    }

    Future<TypedEntity<Command, Long>> load(String id, long token) {
        return fenced(LOAD, id, generation, token)
                .map(row -> account(id, row.getLong(1), new AtomicLong(row.getLong(0))));
    }

    private TypedEntity<Command, Long> account(String id, long version, AtomicLong balance) {
        return command -> {
            long change = command instanceof Deposit ? command.amount() : -(long) command.amount();
            String payee = command instanceof Transfer transfer ? transfer.to() : "";
            if (command.amount() < 1 || (command instanceof Transfer && !payee.matches("[\\w-]{1,64}"))) {
                return refuse("no amount, or no payee");
            }
            if (balance.get() + change < 0) {
                return fenced(IS_BOOKED, command.id(), id)
                        .compose(row -> row.getBoolean(0) ? Future.succeededFuture(balance.get()) : refuse("no funds"));
            }
            // If this fails, the write may have happened. The instance ends, and the next one reads the truth.
            return fenced(STORE, id, version, change, command.id(), payee)
                    .map(row -> balance.updateAndGet(old -> row.getLong(0)));
        };
    }

    /** Credits the payees of transfers. Call it every second, from a singleton. */
    public Future<?> settle(TypedEntities<Command, Long> accounts) {
        var open = db.query("SELECT payee, credit, -change FROM ledger WHERE payee IS NOT NULL LIMIT 100");
        var done = db.preparedQuery("UPDATE ledger SET payee = NULL WHERE credit = $1 AND payee IS NOT NULL");
        return open.execute()
                .compose(rows -> Future.join(rows.stream()
                        .map(row -> accounts.request(row.getString(0), new Deposit(row.getUUID(1), row.getInteger(2)))
                                .compose(credited -> done.execute(Tuple.of(row.getUUID(1)))))
                        .toList()));
    }

    private static Future<Long> refuse(String why) {
        return Future.failedFuture(new EntityRefusal(why));
    }

    private Future<Row> fenced(String sql, Object... values) {
        var result = db.preparedQuery(sql).execute(Tuple.wrap(values)).map(rows -> rows.iterator());
        return result.compose(
                rows -> rows.hasNext() ? Future.succeededFuture(rows.next()) : Future.failedFuture("stale"));
    }
}
