package dev.carabiner.internal.tools.bench.member;

import dev.carabiner.Carabiner;
import dev.carabiner.Entities;
import dev.carabiner.Entity;
import dev.carabiner.EntityOptions;
import dev.carabiner.internal.tools.bench.driver.ClosedLoop;
import dev.carabiner.internal.tools.bench.driver.KeyCallers;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;

/** Requests to entities without state, and keyed requests to the same keys. */
record EntityLoad(Carabiner member, Context asking, Context serving) {
    private static final String NAME = "bench-echo";
    private static final Entity ECHO = message -> Future.succeededFuture(message.body());

    Future<Void> host() {
        EntityOptions options =
                EntityOptions.defaults().withMaxInstances(200_000).withIdleTime(Duration.ofHours(1));
        return ClosedLoop.on(serving, () -> Future.all(
                        member.keyed()
                                .consumer(NAME, message -> message.reply(message.body()))
                                .ready(),
                        member.keyed()
                                .entities(NAME, options, (key, lease) -> Future.succeededFuture(ECHO))
                                .ready())
                .mapEmpty());
    }

    Future<JsonObject> echo(JsonObject order) {
        Entities entities = member.keyed().entities(NAME);
        return KeyCallers.run(
                asking,
                order,
                order.getBoolean("keyed") ? (key, body) -> member.keyed().request(NAME, key, body) : entities::request);
    }

    Future<Void> load(int count) {
        Entities entities = member.keyed().entities(NAME);
        return InFlight.forEach(count, i -> entities.send("resident-" + i, null));
    }
}
