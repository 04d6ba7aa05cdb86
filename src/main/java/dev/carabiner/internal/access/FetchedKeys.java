package dev.carabiner.internal.access;

import dev.carabiner.internal.settings.AuthOptions.Jwt;
import dev.carabiner.internal.vertx.CallerPromise;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.function.Function;

/** Decides when the keys at an issuer's address are fetched again. */
final class FetchedKeys {
    /** How many callers may wait for one fetch. Further ones are judged by the keys at hand. */
    static final int WAITER_LIMIT = 1_000;

    private final Context context;
    private final WatchedFile<JwtKeys> keys;
    private final Times times;

    // Owned by the context that opened the keys.
    private long nextDemandNanos = System.nanoTime();
    private int waiters;

    /**
     * @param interval between the regular fetches
     * @param pause the least time between two fetches that tokens cause, so that unauthenticated
     *     clients cannot make a member flood the issuer; also the time between attempts while
     *     fetches fail
     * @param timeout for one fetch
     */
    record Times(Duration interval, Duration pause, Duration timeout) {
        static final Times USUAL = new Times(Duration.ofMinutes(5), Duration.ofSeconds(30), Duration.ofSeconds(10));
    }

    private FetchedKeys(Context context, WatchedFile<JwtKeys> keys, Times times) {
        this.context = context;
        this.keys = keys;
        this.times = times;
    }

    /**
     * Fetches the keys on the current context, and repeats that for the lifetime of the context.
     * Fails if the first fetch does.
     */
    static Future<FetchedKeys> open(Vertx vertx, Jwt options, Times times, Function<String, JwtKeys> parser) {
        Context context = vertx.getOrCreateContext();
        WatchedFile.Source source = new WatchedFile.Source(
                JwtAuthenticator.SETTING,
                options.keysAddress().orElseThrow().toString(),
                new KeysDownload(vertx, options, times.timeout())::fetch);
        return WatchedFile.open(vertx, source, parser)
                .map(keys -> new FetchedKeys(context, keys, times))
                .onSuccess(FetchedKeys::repeat);
    }

    private void repeat() {
        context.owner().setPeriodic(times.interval().toMillis(), tick -> {
            var _ = keys.refresh();
        });
        context.owner().setPeriodic(times.pause().toMillis(), tick -> {
            if (!keys.isUsable()) {
                var _ = keys.refresh();
            }
        });
    }

    /** The last usable keys. May be called from any thread. */
    JwtKeys value() {
        return keys.value();
    }

    /**
     * Fetches the keys because a token names an unknown one, unless a token has caused that
     * recently. May be called from any context, and completes there. Never fails.
     */
    Future<Void> demand() {
        return CallerPromise.call(context.owner(), context, this::fetchIfDue).otherwiseEmpty();
    }

    private Future<Void> fetchIfDue() {
        if (!keys.isBeingRead()) {
            long nowNanos = System.nanoTime();
            if (nowNanos - nextDemandNanos < 0) {
                return Future.succeededFuture();
            }
            nextDemandNanos = nowNanos + times.pause().toNanos();
        }
        if (waiters == WAITER_LIMIT) {
            return Future.succeededFuture();
        }
        waiters++;
        return keys.refresh().andThen(over -> waiters--);
    }
}
