package dev.carabiner.internal.holder.recipes;

import dev.carabiner.internal.holder.lease.HolderContext;
import dev.carabiner.internal.holder.lease.HolderContext.CallingVerticle;
import dev.carabiner.internal.holder.lease.LockLink;
import dev.carabiner.internal.holder.scope.CallerScopes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The watches of one holder on elections and partition groups. May be used from any context. */
public final class LeaderWatches {
    private final HolderContext context;
    private final LockLink link;

    // Owned by the holder's context.
    private final CallerScopes scopes;
    private final Map<String, List<LeaderWatch>> watches = new HashMap<>();

    public LeaderWatches(HolderContext context, LockLink link, CallerScopes scopes) {
        this.context = context;
        this.link = link;
        this.scopes = scopes;
    }

    /** Runs a watch until it is ended, or until its caller is gone. */
    void observe(LeaderWatch watch) {
        Optional<CallingVerticle> caller = context.verticle();
        context.run(() -> {
            List<LeaderWatch> watching = watches.computeIfAbsent(watch.lock(), lock -> new ArrayList<>());
            watching.add(watch);
            Runnable unregister = scopes.of(caller).onClose(watch::end);
            watch.begin().onComplete(ended -> {
                unregister.run();
                if (watching.remove(watch) && watching.isEmpty()) {
                    watches.remove(watch.lock());
                    link.unwatch(watch.lock());
                }
            });
        });
    }

    /** Notifies the watches of a lock that its holders may have changed. */
    public void changed(String lock) {
        context.run(() -> List.copyOf(watches.getOrDefault(lock, List.of())).forEach(LeaderWatch::refresh));
    }
}
