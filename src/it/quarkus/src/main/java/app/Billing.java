package app;

import io.smallrye.mutiny.Uni;
import jakarta.inject.Singleton;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Work that lasts until the test ends it, except for the order "brief". */
@Singleton
@Path("/finish")
public class Billing {
    private final CompletableFuture<Void> finished = new CompletableFuture<>();

    Uni<String> bill(String order, long token) {
        System.out.println("works with token " + token + " on " + Thread.currentThread().getName());
        if (order.equals("brief")) {
            return Uni.createFrom().item("billed").onItem().delayIt().by(Duration.ofSeconds(3));
        }
        return Uni.createFrom().completionStage(finished).replaceWith("billed " + order);
    }

    @POST
    public void finish() {
        finished.complete(null);
    }
}
