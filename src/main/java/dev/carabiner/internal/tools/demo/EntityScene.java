package dev.carabiner.internal.tools.demo;

import dev.carabiner.Carabiner;
import dev.carabiner.Entities;
import dev.carabiner.Entity;
import dev.carabiner.EntityOptions;
import io.vertx.core.Future;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** One account takes deposits, while its host stops and another member goes on with its balance. */
final class EntityScene {
    private static final String NAME = "demo-accounts";
    private static final String KEY = "alice";
    private static final long AMOUNT = 10;

    private final PrintWriter out;
    private final Palette palette;
    /** Stands for a database. */
    private final Map<String, Long> store = new ConcurrentHashMap<>();

    EntityScene(PrintWriter out, Palette palette) {
        this.out = out;
        this.palette = palette;
    }

    Future<Void> play(List<Carabiner> members) {
        out.println(palette.strong("4. An entity: one live instance for a key, which moves with its state"));
        Entities sender = members.get(2).keyed().entities(NAME);
        Entities first = host(members.get(0));
        return sender.send(KEY, AMOUNT)
                .compose(done -> sender.send(KEY, AMOUNT))
                .compose(done -> {
                    Entities second = host(members.get(1));
                    out.println("   " + palette.changed(members.get(0).name() + " stops hosting.")
                            + " The next deposit waits for the new host.");
                    return first.close()
                            .compose(closed -> sender.send(KEY, AMOUNT))
                            .eventually(second::close);
                })
                .onSuccess(done -> out.println());
    }

    private Entities host(Carabiner member) {
        return member.keyed().entities(NAME, EntityOptions.defaults().withPartitions(1), (key, lease) -> {
            AtomicLong balance = new AtomicLong(store.getOrDefault(key, 0L));
            out.println("   " + member.name() + " loads " + key + " with a balance of " + balance + ", under token "
                    + lease.token());
            return Future.<Entity>succeededFuture(deposit -> {
                store.put(key, balance.addAndGet((Long) Objects.requireNonNull(deposit.body())));
                out.println("   " + member.name() + " takes a deposit of " + deposit.body() + ": " + balance);
                return Future.succeededFuture();
            });
        });
    }
}
