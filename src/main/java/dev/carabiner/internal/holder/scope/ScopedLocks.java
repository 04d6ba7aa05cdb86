package dev.carabiner.internal.holder.scope;

import dev.carabiner.LockOptions;
import dev.carabiner.PartitionHandler;
import dev.carabiner.Partitions;
import dev.carabiner.internal.holder.lease.Acquisition;
import dev.carabiner.internal.holder.lease.HolderContext.CallingVerticle;
import dev.carabiner.internal.holder.lease.HolderLease;
import dev.carabiner.internal.holder.scope.CallerScope.Use;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Acquires locks in a caller's scope. Elections, singletons and blocking locks build on it. */
public interface ScopedLocks {
    /** Begins to acquire one lock. May be used from any context. */
    Acquisition request(String name, LockOptions options, Use use, Optional<CallingVerticle> caller);

    /** Begins to acquire several locks, all or none. Used on the holder's context. */
    SetAcquisition beginAll(List<String> names, LockOptions options, Use use, Optional<CallingVerticle> caller);

    /** As {@link dev.carabiner.Locks#partitions}. */
    Partitions partitions(String name, int count, LockOptions options, PartitionHandler handler);

    /** Passes the future of each new acquire of the application to the observer, on the holder's context. */
    void observe(Consumer<Future<List<HolderLease>>> observer);

    /** Whether these locks are about to close. Used on the holder's context. */
    boolean isEnding();
}
