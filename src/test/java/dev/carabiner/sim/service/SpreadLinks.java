package dev.carabiner.sim.service;

import dev.carabiner.internal.ports.Timers;
import dev.carabiner.sim.service.SpreadCluster.Host;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** Carries calls between members as keyed messages do: in order, at most once, and with an end for each. */
final class SpreadLinks {
    private static final Duration SILENCE_TIMEOUT = Duration.ofSeconds(3);

    private final SpreadCluster cluster;
    private final Map<String, Long> lastNanos = new HashMap<>();

    SpreadLinks(SpreadCluster cluster) {
        this.cluster = cluster;
    }

    /** Fails if the outcome is unknown: after the time-out, or when the connection ends. */
    <T> Future<T> call(Host from, Host to, Duration timeout, Supplier<Future<T>> serve) {
        Promise<T> answer = Promise.promise();
        carry(from, to, () -> serve.get().onSuccess(result -> carry(to, from, () -> answer.tryComplete(result))));
        Timers.Timer end = from.context().after(timeout, () -> answer.tryFail("timeout"));
        Timers.Timer silence = from.context().after(SILENCE_TIMEOUT, () -> {
            if (to.context().isKilled() || to.context().isPaused() || !connects(from, to)) {
                answer.tryFail("closed");
            }
        });
        return answer.future().onComplete(over -> {
            end.cancel();
            silence.cancel();
        });
    }

    private void carry(Host from, Host to, Runnable arrival) {
        long now = cluster.scheduler.nowNanos();
        long delay =
                cluster.scheduler.between(Duration.ZERO, Duration.ofMillis(5)).toNanos();
        long at = lastNanos.merge(from + ">" + to, now + delay, (last, own) -> Math.max(last + 1, own));
        if (connects(from, to)) {
            to.context().runAfter(Duration.ofNanos(at - now), arrival);
        }
    }

    private boolean connects(Host from, Host to) {
        return cluster.members
                .network()
                .connects(from.member().id(), to.member().id());
    }
}
