package dev.carabiner.internal.keyed;

import dev.carabiner.internal.hotkeys.HotKeys;
import dev.carabiner.internal.hotkeys.RecentKeys;
import dev.carabiner.internal.ports.Ticker;
import dev.carabiner.internal.vertx.CallerPromise;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The most frequent keys of the messages that this member's consumers receive. Each consumer counts
 * on its own context. Thread-safe.
 */
public final class HotMessageKeys {
    /**
     * The most consumers that are counted; each takes some kilobytes. An application has
     * few addresses.
     */
    private static final int GAUGES = 256;

    /**
     * How long to wait for one consumer. The result omits a consumer whose context is blocked
     * for longer.
     */
    private static final long RESPONSE_TIMEOUT_MILLIS = 200;

    private final Ticker ticker;
    private final Set<Gauge> gauges = ConcurrentHashMap.newKeySet();

    HotMessageKeys(Ticker ticker) {
        this.ticker = ticker;
    }

    /**
     * The counts of one consumer. Everything but its creation runs on the context of the consumer.
     */
    final class Gauge {
        private final String address;
        private final Context context;
        private final RecentKeys recent = new RecentKeys(ticker);

        private Gauge(String address, Context context) {
            this.address = address;
            this.context = context;
        }

        void count(String key) {
            recent.count(key);
        }

        void close() {
            gauges.remove(this);
        }

        private List<HotKey> top(int most) {
            return recent.top(most).stream()
                    .map(hot -> new HotKey(address, hot))
                    .toList();
        }

        private Future<List<HotKey>> ask(int most) {
            return CallerPromise.call(context.owner(), context, () -> Future.succeededFuture(top(most)))
                    .timeout(RESPONSE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                    .otherwise(List.of());
        }
    }

    /**
     * A key of an address, with its count.
     *
     * @param hot the key, and how many messages came for it
     */
    public record HotKey(String address, HotKeys.Hot hot) {}

    /** Opens a gauge for a consumer; empty if there are too many. */
    Optional<Gauge> open(String address, Context context) {
        if (gauges.size() >= GAUGES) {
            return Optional.empty();
        }
        Gauge gauge = new Gauge(address, context);
        gauges.add(gauge);
        return Optional.of(gauge);
    }

    /** Returns at most {@code most} keys, the most frequent first. */
    public Future<List<HotKey>> top(int most) {
        List<Future<List<HotKey>>> asked =
                gauges.stream().map(gauge -> gauge.ask(most)).toList();
        return Future.all(asked).map(all -> {
            List<HotKey> keys = new ArrayList<>();
            asked.forEach(response -> keys.addAll(response.result()));
            keys.sort(
                    Comparator.comparingLong((HotKey key) -> key.hot().count()).reversed());
            return List.copyOf(keys.subList(0, Math.min(most, keys.size())));
        });
    }
}
