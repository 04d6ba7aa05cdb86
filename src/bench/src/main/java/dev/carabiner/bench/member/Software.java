package dev.carabiner.bench.member;

import dev.carabiner.Carabiner;
import dev.carabiner.bench.driver.Driver;
import dev.carabiner.bench.driver.LockCallers;
import dev.carabiner.bench.driver.Order;
import dev.carabiner.cluster.CarabinerClusterManager;
import dev.carabiner.internal.hazelcast.PlainVertx;
import dev.carabiner.internal.settings.ParsedOptions;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.spi.cluster.ClusterManager;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** What a process of this build can run for the bench. */
public enum Software {
    CARABINER,
    /** A member that keeps registers, and serves no locks. */
    REGISTERS,
    /** Vert.x with its own cluster manager. */
    PLAIN,
    /** Vert.x with the cluster manager of Carabiner. */
    DROP_IN,
    /** No member, but callers that use the gateway of one. */
    CLIENT;

    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    /** Returns the order that starts this software as one of so many members. */
    public JsonObject order(Map<String, String> settings, int members) {
        return Order.START
                .json()
                .put("software", name())
                .put("members", members)
                .put("settings", new JsonObject(Map.copyOf(settings)));
    }

    /** Performs such an order, and blocks until the software is ready. */
    public static Driver start(JsonObject order) {
        ParsedOptions options = ParsedOptions.defaults()
                .with(order.getJsonObject("settings").stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, setting -> (String) setting.getValue())));
        return switch (valueOf(order.getString("software"))) {
            case CARABINER -> {
                Carabiner member = Carabiner.open(new VertxOptions(), options).await();
                yield inTime(MeasuredMember.join(member, order.getInteger("members")), member::progress);
            }
            case REGISTERS -> inTime(RegisterLoad.start(options), () -> "looking for other members");
            case PLAIN ->
                inTime(application(PlainVertx.clusterManager(options), options), () -> "looking for other members");
            case DROP_IN -> inTime(application(new CarabinerClusterManager(options), options), () -> "starting");
            case CLIENT -> new MeasuredClient(Vertx.vertx());
        };
    }

    private static Future<Driver> application(ClusterManager manager, ParsedOptions options) {
        EventBusOptions loopback =
                new EventBusOptions().setHost(options.cluster().host());
        return Vertx.builder()
                .with(new VertxOptions().setEventBusOptions(loopback))
                .withClusterManager(manager)
                .buildClustered()
                .map(vertx -> {
                    Context context = Contexts.create(vertx);
                    return order -> LockCallers.run(context, order, caller -> Lockers.ofSharedData(vertx));
                });
    }

    private static Driver inTime(Future<? extends Driver> start, Supplier<String> progress) {
        try {
            return start.await(START_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException late) {
            throw new IllegalStateException(
                    "no cluster after " + START_TIMEOUT.toMinutes() + " minutes: " + progress.get(), late);
        }
    }
}
