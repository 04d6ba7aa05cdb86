package dev.carabiner.bench.driver;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Callers that acquire and release locks for a round. */
public final class LockCallers {
    /** How many locks a caller uses in turn, so that it does not wait for its own last release. */
    public static final int LOCKS = 64;

    private final Vertx vertx;
    private final String hot;
    private final long holdMillis;

    // Owned by the context of the callers.
    private long waitedNanos;
    private long worstWaitNanos;
    private long asked;
    private long youngestGranted;
    private long overtaken;
    private int holders;
    private int mostHolders;

    private LockCallers(Vertx vertx, String hot, long holdMillis) {
        this.vertx = vertx;
        this.hot = hot;
        this.holdMillis = holdMillis;
    }

    /**
     * Runs a {@link ClosedLoop}. Each caller has locks of its own, unless the order has
     * {@code names} for them. If it names a {@code hot} lock, all contend for that one, and keep it
     * for {@code holdMillis}. The response then also has the {@code worstWait} over the mean wait, how
     * many waits were {@code overtaken} by a later one, and the most {@code holders} at once.
     *
     * @param lockers gives the locker of each caller
     */
    public static Future<JsonObject> run(Context context, JsonObject order, IntFunction<Locker> lockers) {
        if (!order.containsKey("hot")) {
            return ClosedLoop.run(context, order, caller -> inTurn(lockers.apply(caller), names(order, caller)));
        }
        LockCallers crowd = new LockCallers(context.owner(), order.getString("hot"), order.getLong("holdMillis"));
        return ClosedLoop.run(context, order, caller -> crowd.contend(lockers.apply(caller)))
                .map(crowd::withWaits);
    }

    private static List<String> names(JsonObject order, int caller) {
        return order.containsKey("names")
                ? order.getJsonArray("names").stream().map(String.class::cast).toList()
                : IntStream.range(0, LOCKS)
                        .mapToObj(i -> "bench-" + caller + "-" + i)
                        .toList();
    }

    private static Supplier<Future<?>> inTurn(Locker locker, List<String> names) {
        AtomicInteger turn = new AtomicInteger();
        return () -> locker.cycle(names.get(turn.getAndIncrement() % names.size()));
    }

    private Supplier<Future<?>> contend(Locker locker) {
        return () -> {
            long askedNanos = System.nanoTime();
            long ticket = asked++;
            return locker.acquire(hot).compose(held -> hold(held, ticket, System.nanoTime() - askedNanos));
        };
    }

    private Future<?> hold(Locker.Held held, long ticket, long waitNanos) {
        overtaken += ticket < youngestGranted ? 1 : 0;
        youngestGranted = Math.max(youngestGranted, ticket);
        waitedNanos += waitNanos;
        worstWaitNanos = Math.max(worstWaitNanos, waitNanos);
        if (holdMillis == 0) {
            return held.release();
        }
        mostHolders = Math.max(mostHolders, ++holders);
        return vertx.timer(holdMillis).compose(over -> {
            holders--;
            return held.release();
        });
    }

    private JsonObject withWaits(JsonObject done) {
        done.put("worstWait", worstWaitNanos * done.getDouble("operations") / waitedNanos)
                .put("overtaken", overtaken);
        // Callers on one context that release at once could never be seen together.
        return holdMillis == 0 ? done : done.put("holders", mostHolders);
    }
}
