package dev.carabiner.bench.member;

import dev.carabiner.Carabiner;
import dev.carabiner.bench.driver.ClosedLoop;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Requests to the owner of a key, and plain requests on the event bus to the same member.
 *
 * @param asking the context of the callers
 * @param serving the context of the consumers of both kinds
 */
record MessageLoad(Carabiner member, Context asking, Context serving) {
    private static final String ADDRESS = "bench";
    private static final int KEYS = 1_000;

    Future<Void> consume() {
        return ClosedLoop.on(
                serving,
                () -> Future.all(
                                bus().<JsonObject>consumer(
                                                plainAddress(member.name()), message -> message.reply(message.body()))
                                        .completion(),
                                member.keyed()
                                        .<JsonObject>consumer(ADDRESS, message -> message.reply(message.body()))
                                        .ready())
                        .mapEmpty());
    }

    Future<JsonObject> request(JsonObject order) {
        String to = order.getString("to");
        JsonObject body = new JsonObject().put("item", "book").put("count", 3).put("note", "x".repeat(80));
        Supplier<Future<?>> request = order.getBoolean("keyed") ? keyed(to, body) : plain(to, body);
        return ClosedLoop.run(asking, order, caller -> request);
    }

    private Supplier<Future<?>> keyed(String to, JsonObject body) {
        List<String> keys = IntStream.range(0, KEYS * member.members().size())
                .mapToObj(i -> "customer/" + i)
                .filter(key -> member.ring().owner(key).filter(to::equals).isPresent())
                .toList();
        AtomicInteger turn = new AtomicInteger();
        return () -> member.keyed().request(ADDRESS, keys.get(turn.getAndIncrement() % keys.size()), body);
    }

    private Supplier<Future<?>> plain(String to, JsonObject body) {
        String address = plainAddress(to);
        DeliveryOptions options = new DeliveryOptions().setLocalOnly(to.equals(member.name()));
        return () -> bus().request(address, body, options);
    }

    private EventBus bus() {
        return member.vertx().eventBus();
    }

    private static String plainAddress(String member) {
        return ADDRESS + "-plain-" + member;
    }
}
