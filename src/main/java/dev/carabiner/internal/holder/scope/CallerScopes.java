package dev.carabiner.internal.holder.scope;

import dev.carabiner.LockException;
import dev.carabiner.internal.base.timing.Deadlines;
import dev.carabiner.internal.holder.lease.HolderContext;
import dev.carabiner.internal.holder.lease.HolderContext.CallingVerticle;
import dev.carabiner.internal.holder.lease.ServiceErrors;
import dev.carabiner.internal.holder.scope.CallerScope.Use;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Closes a caller's scope when its verticle is gone, and all scopes when the locks close. Both
 * cases take the same steps: cancel the waits, wait for running work while renewing its leases,
 * report the leases that must end as lost, and release those under which no work runs. Owned by the
 * holder's context.
 */
public final class CallerScopes {
    /** How long leased work may continue after its verticle is gone, or after {@link #close}. */
    public static final Duration WORK_TIMEOUT = Duration.ofSeconds(10);

    /** How long to wait for the service to confirm releases and cancels. */
    static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Logger LOG = System.getLogger(CallerScopes.class.getName());

    private final HolderContext context;
    private final Deadlines deadlines;
    private final CallerScope outside = new CallerScope();
    private final Map<CallingVerticle, Entry> verticles = new LinkedHashMap<>();
    private boolean ending;
    private boolean closing;

    private record Entry(CallerScope scope, Runnable removeHook) {}

    public CallerScopes(HolderContext context) {
        this.context = context;
        this.deadlines = new Deadlines(context);
    }

    /** The scope of a caller. A new scope is closed if its verticle is gone or the locks close. */
    public CallerScope of(Optional<CallingVerticle> caller) {
        assert context.isCurrent() : "not on the holder's context";
        return caller.map(this::of).orElse(outside);
    }

    private CallerScope of(CallingVerticle verticle) {
        Entry known = verticles.get(verticle);
        if (known != null) {
            return known.scope();
        }
        CallerScope scope = new CallerScope();
        String name = verticle.name(); // Read now: Vert.x forgets the name at the undeployment.
        Optional<Runnable> hook =
                closing ? Optional.empty() : verticle.whenGone(() -> onVerticleGone(verticle, scope, name));
        if (hook.isPresent()) {
            verticles.put(verticle, new Entry(scope, hook.get()));
        } else {
            var _ = scope.close(closing ? ServiceErrors.closed() : undeployed(name));
        }
        return scope;
    }

    /** Records that a shutdown has begun, so all leases are about to end. */
    public void beginShutdown() {
        if (!ending) {
            ending = true;
            cancelWaitsOfStoppingVerticles();
        }
    }

    /**
     * A {@code stop()} that waits for its {@code withLock} would never end while another holder has
     * the lock. This method polls, because Vert.x has no event for the start of an undeployment.
     */
    private void cancelWaitsOfStoppingVerticles() {
        if (!closing) {
            new LinkedHashMap<>(verticles).forEach((verticle, entry) -> {
                if (verticle.isStopping()) {
                    entry.scope().cancelEarlierWaits(ServiceErrors.unavailable("the verticle is stopping"));
                }
            });
            context.after(POLL_INTERVAL, this::cancelWaitsOfStoppingVerticles);
        }
    }

    public boolean isEnding() {
        return ending || context.isEnding();
    }

    /**
     * Closes the scope of a verticle that is gone; may be called from any thread. The undeployment
     * waits for the service to confirm. Running work may never finish, so the undeployment waits
     * for it only if it would end the threads that the work needs to finish or to learn of a lost
     * lease.
     */
    private Future<Void> onVerticleGone(CallingVerticle verticle, CallerScope scope, String name) {
        Promise<Void> done = Promise.promise();
        context.run(
                () -> {
                    Future<Void> cancelled = scope.close(undeployed(name));
                    Future<Void> worked = within(WORK_TIMEOUT, scope.workEnded());
                    Future<Void> released = worked.compose(over -> {
                        warnOfSurvivingLeases(scope, name);
                        return scope.revoke(EnumSet.of(Use.VERTICLE, Use.WORK));
                    });
                    if (worked.isComplete() || verticle.endsItsThreads()) {
                        worked.compose(over -> within(RELEASE_TIMEOUT, Future.join(cancelled, released)))
                                .onComplete(done);
                    } else {
                        within(RELEASE_TIMEOUT, cancelled).onComplete(done);
                    }
                    // Move the surviving leases to the outside scope, where close() finds them.
                    released.onComplete(
                                    over -> scope.held(Use.UNKNOWN).forEach(lease -> outside.add(lease, Use.UNKNOWN)))
                            .compose(over -> cancelled)
                            .onComplete(over -> verticles.remove(verticle));
                },
                done::complete);
        return done.future();
    }

    private void warnOfSurvivingLeases(CallerScope scope, String verticle) {
        if (!isEnding()) {
            scope.held(Use.UNKNOWN)
                    .forEach(lease -> LOG.log(
                            Level.WARNING,
                            "lock {0} stays held although verticle {1}, which acquired it, is undeployed;"
                                    + " release it in stop(), or acquire it with endingWithVerticle()",
                            lease.lock(),
                            verticle));
        }
    }

    /**
     * Closes all scopes and ends all leases. A scope accepts new requests until its current work
     * has ended, because that work may need further locks.
     */
    public Future<Void> close() {
        assert context.isCurrent() : "not on the holder's context";
        closing = true;
        ending = true;
        List<CallerScope> all = new ArrayList<>(List.of(outside));
        verticles.values().forEach(entry -> all.add(entry.scope()));
        all.forEach(scope -> scope.cancelWaits(ServiceErrors.closed()));
        List<Future<Void>> worked = all.stream()
                .map(scope -> scope.workEnded().compose(earlierWork -> {
                    var _ = scope.close(ServiceErrors.closed());
                    return scope.workEnded();
                }))
                .toList();
        return within(WORK_TIMEOUT, Future.join(worked)).compose(over -> {
            List<Future<Void>> settled = new ArrayList<>();
            // Cancel the waits first, or a released lock could go to another caller of this holder.
            all.forEach(scope -> settled.add(scope.close(ServiceErrors.closed())));
            all.forEach(scope -> settled.add(scope.revoke(EnumSet.allOf(Use.class))));
            verticles.values().forEach(entry -> entry.removeHook().run());
            return within(RELEASE_TIMEOUT, Future.join(settled));
        });
    }

    /** Succeeds when the step has succeeded or failed, or after the time limit. */
    public Future<Void> within(Duration limit, Future<?> step) {
        return deadlines.within(limit, "step", step).transform(over -> Future.succeededFuture());
    }

    static LockException undeployed(String verticle) {
        return ServiceErrors.unavailable("verticle " + verticle + " is undeployed");
    }
}
