package dev.carabiner.internal.holder;

import dev.carabiner.internal.holder.lease.HolderContext;
import dev.carabiner.internal.ports.Timers;
import dev.carabiner.internal.values.LeaseId;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** A holder's context on the timers and the clock of a test. Callers run in the same thread. */
public class TestHolder implements HolderContext {
    private final Timers timers;
    private final LongSupplier clock;
    private final Caller caller = TestHolder.this::promise;
    private Optional<CallingVerticle> calling = Optional.empty();
    private long leases;

    public TestHolder(Timers timers, LongSupplier clock) {
        this.timers = timers;
        this.clock = clock;
    }

    /** Makes a call as this verticle. */
    public <T> T as(CallingVerticle verticle, Supplier<T> call) {
        calling = Optional.of(verticle);
        try {
            return call.get();
        } finally {
            calling = Optional.empty();
        }
    }

    @Override
    public long nanoTime() {
        return clock.getAsLong();
    }

    @Override
    public LeaseId newLeaseId() {
        return new LeaseId("lease-" + ++leases);
    }

    @Override
    public void run(Runnable task) {
        var _ = after(Duration.ZERO, task);
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
        return timers.after(delay, task);
    }

    @Override
    public boolean isEnding() {
        return false;
    }

    @Override
    public <T> Promise<T> promise() {
        return Promise.promise();
    }

    @Override
    public Caller caller() {
        return caller;
    }

    @Override
    public Optional<CallingVerticle> verticle() {
        return calling;
    }

    @Override
    public <T> Consumer<T> here(Handler<T> handler) {
        return handler::handle;
    }
}
