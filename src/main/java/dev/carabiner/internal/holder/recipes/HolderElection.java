package dev.carabiner.internal.holder.recipes;

import dev.carabiner.Election;
import dev.carabiner.Leader;
import dev.carabiner.Leadership;
import dev.carabiner.LockOptions;
import dev.carabiner.internal.holder.lease.Acquisition;
import dev.carabiner.internal.holder.lease.HolderContext;
import dev.carabiner.internal.holder.lease.LockLink;
import dev.carabiner.internal.holder.lease.ServiceErrors;
import dev.carabiner.internal.holder.scope.CallerScope;
import dev.carabiner.internal.holder.scope.ScopedLocks;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** An election, implemented as the lock {@code election/NAME}: its holder is the leader. */
public final class HolderElection implements Election {
    private final HolderContext context;
    private final LockLink link;
    private final ScopedLocks locks;
    private final LeaderWatches watches;
    private final String name;

    // Owned by the holder's context.
    private final Set<Acquisition> campaigns = new LinkedHashSet<>();

    public HolderElection(HolderContext context, LockLink link, ScopedLocks locks, LeaderWatches watches, String name) {
        this.context = context;
        this.link = link;
        this.locks = locks;
        this.watches = watches;
        this.name = name;
    }

    static String lockOf(String election) {
        return "election/" + election;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Future<Leadership> campaign(LockOptions options) {
        Acquisition campaign =
                locks.request(lockOf(name), options.exclusive(), CallerScope.Use.VERTICLE, context.verticle());
        context.run(() -> {
            campaigns.add(campaign);
            campaign.outcome().onComplete(decided -> campaigns.remove(campaign));
        });
        return campaign.granted().map(lease -> new Leadership(name, lease));
    }

    @Override
    public Future<Void> withdraw() {
        Promise<Void> promise = context.promise();
        context.run(
                () -> {
                    List<Acquisition> all = List.copyOf(campaigns);
                    all.forEach(campaign -> campaign.giveUp(ServiceErrors.timeout("the campaign was withdrawn")));
                    Future.join(all.stream().map(Acquisition::outcome).toList())
                            .onComplete(ended -> promise.complete());
                },
                promise::complete);
        return promise.future();
    }

    @Override
    public Future<Optional<Leader>> leader() {
        Promise<Optional<Leader>> promise = context.promise();
        context.run(
                () -> link.holders(lockOf(name))
                        .map(holders -> holders.stream().findFirst())
                        .onComplete(promise::complete, failure -> promise.fail(ServiceErrors.forCaller(failure))),
                () -> promise.fail(ServiceErrors.closed()));
        return promise.future();
    }

    @Override
    public Observation observe(Handler<Optional<Leader>> observer) {
        LeaderWatch watch = new LeaderWatch(
                context,
                link,
                lockOf(name),
                LeaderWatch.Kind.ELECTION,
                context.here(holders -> observer.handle(holders.stream().findFirst())));
        watches.observe(watch);
        return () -> context.run(watch::end);
    }
}
