package app;

import dev.carabiner.Carabiner;
import dev.carabiner.client.BlockingClient;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.config.CarabinerOptions;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;

/** Makes a Vert.x of its own, and prints why each way into Carabiner fails at once. */
public final class Entries {
    public static void main(String[] args) {
        Vertx vertx = Vertx.vertx();
        System.out.println("client: " + CarabinerClient.connect(vertx, args[0]).cause());
        System.out.println("member: " + Carabiner.join(new VertxOptions(), CarabinerOptions.defaults()).cause());
        try {
            BlockingClient.connect(args).close();
        } catch (IllegalStateException refused) {
            System.out.println("blocking: " + refused);
        }
        System.exit(0);
    }
}
