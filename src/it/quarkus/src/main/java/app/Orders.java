package app;

import dev.carabiner.LockOptions;
import dev.carabiner.client.AsyncClient;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import java.time.Duration;

@Path("/orders/{id}")
public class Orders {
    private static final LockOptions WAITING = LockOptions.defaults().waitingFor(Duration.ofSeconds(20));

    @Inject
    AsyncClient carabiner;

    @Inject
    Billing billing;

    @POST
    public Uni<String> bill(String id) {
        Context request = Vertx.currentContext();
        AsyncClient here = carabiner.withExecutor(task -> request.runOnContext(now -> task.run()));
        return Uni.createFrom().completionStage(() -> here.withLock(
                "orders/" + id, WAITING, lease -> billing.bill(id, lease.token()).subscribeAsCompletionStage()));
    }
}
