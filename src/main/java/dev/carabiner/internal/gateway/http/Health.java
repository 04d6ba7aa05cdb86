package dev.carabiner.internal.gateway.http;

import dev.carabiner.internal.gateway.Exchange;
import dev.carabiner.internal.gateway.Readiness;
import dev.carabiner.internal.gateway.Readiness.Verdict;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Responds to the health probes. Live means that the event loop runs, which the response itself proves.
 */
public final class Health {
    private static final long TIMEOUT_SECONDS = 2;

    private static final System.Logger LOG = System.getLogger(Health.class.getName());

    private final Readiness readiness;
    /** The last check. Two contexts may start one each at the same moment, which does no harm. */
    private volatile Future<Verdict> last = Future.succeededFuture(Verdict.READY);

    public Health(Readiness readiness) {
        this.readiness = readiness;
    }

    void live(Exchange exchange) {
        exchange.respond(new JsonObject().put("status", "UP"));
    }

    void ready(Exchange exchange) {
        // Another request may have started the check, on another context.
        Promise<Verdict> here = Contexts.promise(Objects.requireNonNull(Vertx.currentContext(), "no context"));
        check().onComplete(here);
        here.future().onSuccess(verdict -> respond(exchange, verdict));
    }

    /**
     * Returns the result of the check in progress, or starts one. Anybody may send any number of
     * probes.
     */
    Future<Verdict> check() {
        Future<Verdict> current = last;
        if (current.isComplete()) {
            current = start();
            last = current;
        }
        return current;
    }

    private Future<Verdict> start() {
        return asked().timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).otherwise(cause -> {
            LOG.log(System.Logger.Level.DEBUG, "Readiness could not be determined", cause);
            return new Verdict(List.of("readiness could not be determined within " + TIMEOUT_SECONDS + " s"));
        });
    }

    private Future<Verdict> asked() {
        try {
            return readiness.check();
        } catch (RuntimeException thrown) {
            return Future.failedFuture(thrown);
        }
    }

    private static void respond(Exchange exchange, Verdict verdict) {
        if (verdict.isReady()) {
            exchange.respond(new JsonObject().put("status", "UP"));
        } else {
            exchange.respond(
                    503,
                    new JsonObject()
                            .put("status", "DOWN")
                            .put("reasons", new JsonArray(List.copyOf(verdict.reasons()))));
        }
    }
}
