package shop;

import dev.carabiner.Carabiner;
import dev.carabiner.LockOptions;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.cluster.CarabinerClusterManager;
import dev.carabiner.config.CarabinerOptions;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.shareddata.Lock;
import java.io.IOException;
import java.io.Serializable;
import java.time.Duration;
import java.util.Map;

/** Uses the drop-in, a member with gateways and a client from a named module, until its input ends. */
public final class Main {
    private record Order(int number) implements Serializable {}

    public static void main(String[] args) throws IOException {
        Vertx vertx = Vertx.builder()
                .withClusterManager(new CarabinerClusterManager())
                .buildClustered()
                .await();
        vertx.sharedData()
                .getLockWithTimeout("orders", 60_000)
                .onSuccess(Lock::release)
                .await();
        vertx.sharedData()
                .getAsyncMap("orders")
                .compose(map -> map.put("last", new Order(7)))
                .await();

        // The first member has the directory and the vote.
        CarabinerOptions options =
                CarabinerOptions.load(System.getenv(), Map.of()).with(Map.of("cluster.meshPort", "0", "data.dir", ""));
        Carabiner member = Carabiner.join(new VertxOptions(), options).await();
        Object order = CarabinerClient.connect(vertx, member.http())
                .compose(client -> client.locks()
                        .withLock(
                                "orders",
                                LockOptions.defaults().waitingFor(Duration.ofSeconds(30)),
                                lease -> member.vertx()
                                        .sharedData()
                                        .getAsyncMap("orders")
                                        .compose(map -> map.get("last"))))
                .await();
        System.out.println("locked and read " + order);
        System.in.read();
        member.close().await();
        vertx.close().await();
    }
}
