package dev.carabiner.bench.driver;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/** Callers that send a text of 100 characters to one key after the other, and wait for its echo. */
public final class KeyCallers {
    private static final String BODY = "x".repeat(100);
    private static final List<String> KEYS =
            IntStream.range(0, 3_000).mapToObj(i -> "customer-" + i).toList();

    private KeyCallers() {}

    /** Runs the callers. A request sends a body to a key, and completes on the context. */
    public static Future<JsonObject> run(
            Context context, JsonObject order, BiFunction<String, String, Future<?>> request) {
        AtomicInteger turn = new AtomicInteger();
        return ClosedLoop.run(
                context, order, caller -> () -> request.apply(KEYS.get(turn.getAndIncrement() % KEYS.size()), BODY));
    }
}
