package dev.carabiner.internal.tools.demo;

import dev.carabiner.Carabiner;
import dev.carabiner.EntityOptions;
import dev.carabiner.EntityType;
import dev.carabiner.TypedEntities;
import io.vertx.core.Future;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** One account takes deposits, while its host stops and another member goes on with its balance. */
final class EntityScene {
    private static final EntityType<Deposit, Long> ACCOUNTS = EntityType.of("demo-accounts", Deposit.class, Long.class);
    private static final String KEY = "alice";
    private static final Deposit TEN = new Deposit(10);

    private final PrintWriter out;
    private final Palette palette;
    /** Stands for a database. */
    private final Map<String, Long> store = new ConcurrentHashMap<>();

    private record Deposit(long amount) {}

    EntityScene(PrintWriter out, Palette palette) {
        this.out = out;
        this.palette = palette;
    }

    Future<Void> play(List<Carabiner> members) {
        out.println(palette.strong("4. An entity: one live instance for a key, which moves with its state"));
        TypedEntities<Deposit, Long> sender = members.get(2).keyed().entities(ACCOUNTS);
        TypedEntities<Deposit, Long> first = host(members.get(0));
        return sender.request(KEY, TEN)
                .compose(done -> sender.request(KEY, TEN))
                .compose(done -> {
                    TypedEntities<Deposit, Long> second = host(members.get(1));
                    out.println("   " + palette.changed(members.get(0).name() + " stops hosting.")
                            + " The next deposit waits for the new host.");
                    return first.close()
                            .compose(closed -> sender.request(KEY, TEN))
                            .eventually(second::close);
                })
                .onSuccess(done -> out.println())
                .mapEmpty();
    }

    private TypedEntities<Deposit, Long> host(Carabiner member) {
        return member.keyed().entities(ACCOUNTS, EntityOptions.defaults().withPartitions(1), context -> {
            AtomicLong balance = new AtomicLong(store.getOrDefault(context.key(), 0L));
            out.println("   " + member.name() + " loads " + context.key() + " with a balance of " + balance
                    + ", under token " + context.token());
            return Future.succeededFuture(deposit -> {
                store.put(context.key(), balance.addAndGet(deposit.amount()));
                out.println("   " + member.name() + " takes a deposit of " + deposit.amount() + ": " + balance);
                return Future.succeededFuture(balance.get());
            });
        });
    }
}
