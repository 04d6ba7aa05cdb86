package app;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.shareddata.SharedData;
import java.io.Serializable;
import java.util.concurrent.CompletableFuture;

/** Asks for one lock twice, and reads an object of its own back from a map that a plain thread has asked for. */
public final class Shop extends VerticleBase {
    private record Order(int number) implements Serializable {}

    @Override
    public Future<?> start() {
        SharedData data = vertx.sharedData();
        String name = context.deploymentID();
        return data.getLockWithTimeout(name, 60_000)
                .compose(first ->
                        data.getLockWithTimeout(name, 100).map("two holders").otherwise("one holder"))
                .compose(holders -> Future.fromCompletionStage(CompletableFuture.supplyAsync(() -> data.getAsyncMap("orders")))
                        .compose(asked -> asked)
                        .compose(map -> map.put(name, new Order(7)).compose(put -> map.get(name)))
                        .onSuccess(order -> System.out.println(holders + " and " + order)));
    }
}
