package dev.carabiner.internal.vertx;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Vertx;
import java.time.Duration;

/** Timers that run each task on the Vert.x context that set it. */
public final class VertxTimers implements Timers {
    private final Vertx vertx;

    public VertxTimers(Vertx vertx) {
        this.vertx = vertx;
    }

    @Override
    @CanIgnoreReturnValue
    public Timer after(Duration delay, Runnable task) {
        return new ContextTimers(vertx.getOrCreateContext()).after(delay, task);
    }
}
