package dev.carabiner.internal.gateway;

import dev.carabiner.internal.protocol.Op;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The {@linkplain Op#isAtMostOnce at-most-once} requests of a gateway, until each has its response. Owned by one context. */
public final class AwaitedReplies {
    /** How long a member that stops waits for them. */
    public static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(10);

    private final Map<Promise<Void>, String> ids = new LinkedHashMap<>();

    /** Tracks a request if it is of that kind. Run the result after its response has been sent. */
    public Runnable track(String op, String id) {
        if (!Op.isAtMostOnce(op)) {
            return () -> {};
        }
        Promise<Void> responded = Promise.promise();
        ids.put(responded, id);
        return () -> {
            ids.remove(responded);
            responded.complete();
        };
    }

    public List<String> ids() {
        return List.copyOf(ids.values());
    }

    /** Completes when those that are pending now have their responses, or after the timeout. */
    public Future<Void> await(Context context, Duration timeout) {
        if (ids.isEmpty()) {
            return Future.succeededFuture();
        }
        Promise<Void> over = Contexts.promise(context);
        Future.join(ids.keySet().stream().map(Promise::future).toList()).onComplete(all -> over.complete());
        return over.future().timeout(timeout.toMillis(), TimeUnit.MILLISECONDS).otherwiseEmpty();
    }
}
