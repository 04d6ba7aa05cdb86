package dev.carabiner.client;

import dev.carabiner.OperationFailure;
import dev.carabiner.client.ClientHealth.Status;
import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.protocol.WelcomeDocument;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Asks the member whether it can serve locks. Concurrent checks share one request. */
final class HealthCheck {
    private static final long TIMEOUT_SECONDS = 2;
    private static final ClientHealth TOO_OLD =
            new ClientHealth(Status.UNKNOWN, "the member is of a release without a health check");

    private final ReconnectingSocket link;

    // Owned by the context of the link.
    private Future<ClientHealth> running = Future.succeededFuture(TOO_OLD);

    HealthCheck(ReconnectingSocket link) {
        this.link = link;
    }

    /** May be called from any thread. Never fails. */
    CompletableFuture<ClientHealth> run() {
        CompletableFuture<ClientHealth> health = new CompletableFuture<>();
        Runnable unconnected = () ->
                health.complete(new ClientHealth(Status.DOWN, link.states().reason()));
        if (link.states().current() == ClientState.CONNECTED) {
            Contexts.run(
                    link.context(),
                    () -> {
                        running = running.isComplete() ? ask() : running;
                        running.onSuccess(health::complete);
                    },
                    unconnected);
        } else {
            unconnected.run();
        }
        return health;
    }

    private Future<ClientHealth> ask() {
        String op = Op.CLUSTER_HEALTH.label();
        // A member that is still joining has sent no welcome, but its response tells what it waits for.
        if (!link.welcome().isEmpty() && !WelcomeDocument.offers(link.welcome(), op)) {
            return Future.succeededFuture(TOO_OLD);
        }
        return link.call(op, new JsonObject())
                .timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .map(new ClientHealth(Status.UP, "the member is in contact with a quorum"))
                .otherwise(HealthCheck::failed);
    }

    private static ClientHealth failed(Throwable cause) {
        if (!(cause instanceof OperationFailure failure)) {
            return new ClientHealth(Status.DOWN, "the member did not respond within " + TIMEOUT_SECONDS + " s");
        }
        String reason = String.valueOf(failure.getMessage());
        return switch (failure.code()) {
            case BAD_REQUEST -> TOO_OLD;
            case TOO_MANY -> new ClientHealth(Status.UNKNOWN, reason);
            default -> new ClientHealth(Status.DOWN, reason);
        };
    }
}
