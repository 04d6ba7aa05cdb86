package dev.carabiner.sim.service;

import dev.carabiner.Lease;
import dev.carabiner.LeaseSet;
import dev.carabiner.internal.values.LockName;
import dev.carabiner.sim.locks.Demand;
import dev.carabiner.sim.locks.Work;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Lets a caller ask for sets of locks that overlap, with their names in any order, and work under them. */
final class SimulationSets {
    /** The last two come in one order by their UTF-8 bytes, and in the other as Java compares them. */
    static final List<LockName> LOCKS =
            List.of(new LockName("account0"), new LockName("account\uFF5E"), new LockName("account\uD83D\uDD12"));

    private final SimulationApplication application;
    private final SimulationCaller caller;

    SimulationSets(SimulationApplication application, SimulationCaller caller) {
        this.application = application;
        this.caller = caller;
    }

    /**
     * Asks for one set after the other. After the faults it waits for ever, which shows a deadlock and
     * starvation alike.
     *
     * @return completes when the caller has worked under such a last set
     */
    Future<Void> compete() {
        Promise<Void> served = Promise.promise();
        caller.loop().run(() -> compete(served));
        return served.future();
    }

    private void compete(Promise<Void> served) {
        Demand demand = demand();
        boolean last = application.isCalm();
        if (last) {
            demand.options = demand.options.waitingForEver().heldAtLeast(Duration.ZERO);
        }
        ask(demand).onComplete(over -> {
            if (last && demand.hasWorked()) {
                served.complete();
            } else {
                Promise<Void> pause = Promise.promise();
                caller.loop().within(Duration.ofSeconds(application.isCalm() ? 0 : 3), pause::complete);
                pause.future().onSuccess(now -> compete(served));
            }
        });
    }

    /** Asks for one set. Completes when the caller is done with it. */
    Future<?> ask() {
        return ask(demand());
    }

    private Demand demand() {
        Demand demand = caller.demand(
                application.oneIn(2)
                        ? Demand.Kind.WITH_LOCK
                        : application.oneIn(2) ? Demand.Kind.ACQUIRE : Demand.Kind.WITH_VERTICLE);
        List<String> names = new ArrayList<>(LOCKS.stream().map(LockName::value).toList());
        if (!application.oneIn(4)) {
            names.remove(application.random().nextInt(names.size()));
        }
        if (application.oneIn(3)) {
            // Callers that want one lock compete for these. Both come last, so the set waits with the others.
            names.add(
                    application.oneIn(3)
                            ? SimulationCaller.TASKS + 0
                            : SimulationClient.LOCKS.get(0).value());
        }
        Collections.shuffle(names, application.random());
        demand.names = List.copyOf(names);
        demand.options = caller.options(demand);
        return demand;
    }

    private Future<?> ask(Demand demand) {
        application.note(demand + " wants " + demand.names + " with " + demand.options);
        if (demand.kind == Demand.Kind.WITH_LOCK) {
            return application
                    .locks()
                    .withLocks(demand.names, demand.options, set -> work(demand, set))
                    .onFailure(failure -> caller.refused(demand, failure));
        }
        return application
                .locks()
                .acquireAll(demand.names, demand.options)
                .onFailure(failure -> caller.refused(demand, failure))
                .compose(set -> {
                    if (set.leases().stream().allMatch(Lease::isHeld)) {
                        return work(demand, set).compose(done -> set.release());
                    }
                    demand.emptyHandedNanos = application.now();
                    return set.release();
                });
    }

    private Future<Void> work(Demand demand, LeaseSet set) {
        Promise<Void> done = Promise.promise();
        for (String name : demand.names) {
            Lease lease = set.get(name);
            Work work = application.work(demand, name, lease.token(), done.future());
            var _ = caller.listen(work, lease);
            caller.downgradePerhaps(demand, work, lease);
        }
        set.lost().onSuccess(how -> demand.toldNanos = application.now());
        caller.endLater(demand, true, done);
        return done.future();
    }
}
