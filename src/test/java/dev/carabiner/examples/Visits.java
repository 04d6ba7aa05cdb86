package dev.carabiner.examples;

import dev.carabiner.Carabiner;
import dev.carabiner.EntityOptions;
import dev.carabiner.EntityType;
import dev.carabiner.TypedEntity;
import dev.carabiner.config.CarabinerOptions;
import io.vertx.core.Future;
import io.vertx.core.VertxOptions;
import java.util.Map;

/** Counts the visits of one user. */
public final class Visits implements TypedEntity<Visits.Visit, Integer> {
    public record Visit(String page) {}

    static final EntityType<Visit, Integer> TYPE = EntityType.of("visits", Visit.class, Integer.class);

    private int count;

    @Override
    public Future<Integer> handle(Visit visit) {
        return Future.succeededFuture(++count); // One message at a time, so this needs no lock.
    }

    public static void main(String[] args) {
        Carabiner member = Carabiner.join(new VertxOptions(), CarabinerOptions.load(System.getenv(), Map.of()))
                .await();
        var visits = member.keyed()
                .entities(TYPE, EntityOptions.defaults(), context -> Future.succeededFuture(new Visits()));
        for (String user : new String[] {"alice", "alice", "bob"}) {
            System.out.println(
                    user + ": " + visits.request(user, new Visit("/home")).await());
        }
        member.close().await();
    }
}
