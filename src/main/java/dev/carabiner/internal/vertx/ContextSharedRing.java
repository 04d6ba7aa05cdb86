package dev.carabiner.internal.vertx;

import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.ports.SharedRing;
import dev.carabiner.ring.HashRing;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Makes a ring that lives on one context usable from others. It calls the ring on the context that owns it,
 * and responds on the caller's.
 */
public final class ContextSharedRing implements SharedRing {
    private final Vertx vertx;
    private final Context owner;
    private final SharedRing ring;

    public ContextSharedRing(Vertx vertx, Context owner, SharedRing ring) {
        this.vertx = vertx;
        this.owner = owner;
        this.ring = ring;
    }

    @Override
    public RingView view() {
        return ring.view();
    }

    @Override
    public Future<RingView> refresh() {
        return CallerPromise.call(vertx, owner, ring::refresh);
    }

    @Override
    public void hint(long version) {
        // Each message between members brings a hint. Only news is worth waking another thread.
        if (version > ring.view().version()) {
            owner.runOnContext(ignored -> ring.hint(version));
        }
    }

    @Override
    public Runnable onChange(Consumer<RingView> listener) {
        Context caller = vertx.getOrCreateContext();
        return ring.onChange(view -> caller.runOnContext(ignored -> listener.accept(view)));
    }

    @Override
    public Optional<HashRing> at(long version) {
        return ring.at(version);
    }
}
