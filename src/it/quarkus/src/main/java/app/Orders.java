package app;

import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.client.AsyncClient;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;

@Path("/orders/{id}")
public class Orders {
    private static final LockOptions WAITING = LockOptions.defaults().waitingFor(Duration.ofSeconds(10));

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

    @ServerExceptionMapper
    Response refused(LockException failure) {
        return Response.status(failure.code().equals("timeout") ? 409 : 503).entity(failure.code()).build();
    }
}
