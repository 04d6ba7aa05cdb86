package dev.carabiner.internal.holder;

import dev.carabiner.internal.holder.lease.HolderContext;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A verticle as its holder sees it, stopped by the test. */
public final class TestVerticle implements HolderContext.CallingVerticle {
    private final String id;
    private final List<Supplier<Future<Void>>> hooks = new ArrayList<>();
    private boolean stopping;
    private boolean gone;

    public TestVerticle(String id) {
        this.id = id;
    }

    /** Vert.x calls {@code stop()}. */
    public void beginToStop() {
        stopping = true;
    }

    /** {@code stop()} has ended. Completes when Vert.x would report the verticle as undeployed. */
    public Future<Void> stopped() {
        stopping = true;
        gone = true;
        return Future.join(List.copyOf(hooks).stream().map(Supplier::get).toList())
                .mapEmpty();
    }

    public int hooks() {
        return hooks.size();
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public String name() {
        return id;
    }

    @Override
    public boolean isStopping() {
        return stopping;
    }

    @Override
    public boolean isGone() {
        return gone;
    }

    @Override
    public Optional<Runnable> whenGone(Supplier<Future<Void>> task) {
        if (gone) {
            return Optional.empty();
        }
        hooks.add(task);
        return Optional.of(() -> hooks.remove(task));
    }
}
