package dev.carabiner.bench.member;

import dev.carabiner.Carabiner;
import dev.carabiner.Entities;
import dev.carabiner.Entity;
import dev.carabiner.EntityOptions;
import dev.carabiner.EntityType;
import dev.carabiner.TypedEntities;
import dev.carabiner.TypedEntity;
import dev.carabiner.bench.driver.ClosedLoop;
import dev.carabiner.bench.driver.EchoTarget;
import dev.carabiner.bench.driver.KeyCallers;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.function.BiFunction;

/** Requests to entities without state, and keyed requests to the same keys. */
record EntityLoad(Carabiner member, Context asking, Context serving) {
    private static final String NAME = "bench-echo";
    private static final Entity ECHO = message -> Future.succeededFuture(message.body());

    private static final TypedEntity<Note, Note> TYPED_ECHO = Future::succeededFuture;
    private static final EntityType<Note, Note> TYPED = EntityType.of("bench-typed", Note.class, Note.class);

    record Note(String text, long number) {}

    Future<Void> host() {
        EntityOptions options =
                EntityOptions.defaults().withMaxInstances(200_000).withIdleTime(Duration.ofHours(1));
        return ClosedLoop.on(
                serving,
                () -> Future.all(
                                member.keyed()
                                        .consumer(NAME, message -> message.reply(message.body()))
                                        .ready(),
                                member.keyed()
                                        .entities(NAME, options, (key, lease) -> Future.succeededFuture(ECHO))
                                        .ready(),
                                member.keyed()
                                        .entities(TYPED, options, context -> Future.succeededFuture(TYPED_ECHO))
                                        .ready())
                        .mapEmpty());
    }

    Future<JsonObject> echo(JsonObject order) {
        TypedEntities<Note, Note> typed = member.keyed().entities(TYPED);
        BiFunction<String, String, Future<?>> request = switch (EchoTarget.valueOf(order.getString("target"))) {
            case ENTITIES -> member.keyed().entities(NAME)::request;
            case TYPED -> (key, body) -> typed.request(key, new Note(body, key.length()));
            case KEYED -> (key, body) -> member.keyed().request(NAME, key, body);
        };
        return KeyCallers.run(asking, order, request);
    }

    Future<Void> load(int count) {
        Entities entities = member.keyed().entities(NAME);
        return InFlight.forEach(count, i -> entities.send("resident-" + i, null));
    }
}
