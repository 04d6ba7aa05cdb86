package dev.carabiner.bench.member;

import dev.carabiner.Locks;
import dev.carabiner.bench.driver.ClosedLoop;
import dev.carabiner.bench.driver.Driver;
import dev.carabiner.bench.driver.LockCallers;
import dev.carabiner.bench.driver.Locker;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.client.ClientOptions;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemTrustOptions;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Callers outside the cluster, which use the members in the {@code urls} of the order, or else that at its {@code url}. */
final class MeasuredClient implements Driver {
    private final Vertx vertx;
    private final Context context;

    // Owned by that context. Connections stay open from round to round.
    private final Map<String, Future<Locks>> sockets = new HashMap<>();
    private final Map<String, Locker> pools = new HashMap<>();

    MeasuredClient(Vertx vertx) {
        this.vertx = vertx;
        this.context = Contexts.create(vertx);
    }

    @Override
    public Future<JsonObject> perform(JsonObject order) {
        // A client with one address stays at its member.
        Stream<JsonObject> clients = order.getBoolean("spread", false)
                ? Stream.of(order.getString("urls").split(",", -1))
                        .map(url -> order.copy().put("urls", url))
                : Stream.of(order);
        return ClosedLoop.on(context, () -> Future.all(clients.map(this::locker).toList()))
                .compose(lockers ->
                        LockCallers.run(context, order, caller -> lockers.resultAt(caller % lockers.size())));
    }

    private Future<Locker> locker(JsonObject order) {
        String url = order.getString("url");
        if (Api.of(order) == Api.HTTP) {
            return Future.succeededFuture(pools.computeIfAbsent(url, first -> Lockers.of(HttpLocks.at(vertx, url))));
        }
        return sockets.computeIfAbsent(
                        order.getString("urls", url),
                        urls -> CarabinerClient.connect(vertx, options(urls, order))
                                .map(CarabinerClient::locks))
                .map(locks -> order.containsKey("background")
                        ? Lockers.withLock(locks, order.getBoolean("background"))
                        : Lockers.of(locks));
    }

    private static ClientOptions options(String urls, JsonObject order) {
        ClientOptions plain = ClientOptions.of(urls.split(",", -1));
        return order.containsKey("token")
                ? plain.withCredential(order.getString("token"))
                        .trusting(new PemTrustOptions().addCertPath(order.getString("ca")))
                : plain;
    }
}
