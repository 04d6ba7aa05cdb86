package app;

import dev.carabiner.Carabiner;
import dev.carabiner.client.AsyncClient;
import dev.carabiner.client.BlockingClient;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.client.ClientOptions;
import dev.carabiner.config.CarabinerOptions;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;

/** Makes a Vert.x of its own, and prints why each way into Carabiner fails at once. */
public final class Entries {
    public static void main(String[] args) {
        Vertx vertx = Vertx.vertx();
        System.out.println("member: " + Carabiner.join(new VertxOptions(), CarabinerOptions.defaults()).cause());
        try {
            BlockingClient.connect(args).close();
        } catch (IllegalStateException refused) {
            System.out.println("blocking: " + refused);
        }
        AsyncClient.connect(ClientOptions.of(args), Runnable::run)
                .handle((client, failure) -> "async: " + failure)
                .thenAccept(System.out::println)
                .toCompletableFuture()
                .join();
        System.out.println("client: " + CarabinerClient.connect(vertx, args[0]).cause());
        System.exit(0);
    }
}
