package dev.carabiner.internal.holder.recipes;

import dev.carabiner.Leadership;
import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.SingletonDeployment;
import dev.carabiner.SingletonOptions;
import dev.carabiner.internal.base.timing.Backoff;
import dev.carabiner.internal.base.timing.Deadlines;
import dev.carabiner.internal.base.trouble.TroubleLog;
import dev.carabiner.internal.holder.lease.Acquisition;
import dev.carabiner.internal.holder.lease.HolderContext;
import dev.carabiner.internal.holder.lease.HolderContext.CallingVerticle;
import dev.carabiner.internal.holder.lease.HolderLease;
import dev.carabiner.internal.holder.lease.ServiceErrors;
import dev.carabiner.internal.holder.scope.CallerScope;
import dev.carabiner.internal.holder.scope.CallerScopes;
import dev.carabiner.internal.holder.scope.ScopedLocks;
import dev.carabiner.internal.ports.Timers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;

/**
 * Runs a verticle while this process leads the election of its name. It deploys the verticle after
 * it has won, and gives up the leadership only after the verticle is undeployed. Until then it
 * keeps renewing the lease, however long stopping takes. If the lease cannot be renewed, it begins
 * to stop the verticle {@link SingletonOptions#stopping} before the lease ends.
 *
 * <p>So two instances can run at the same time only in these cases: the service is unreachable and
 * the verticle takes longer to stop than this margin, an operator breaks the lease, or the process
 * is paused. The term then distinguishes the instances, as a fencing token.
 *
 * <p>If a verticle never finishes stopping, its process remains the leader and continues to renew
 * the lease, because running no instance is safer than running two. The log reports this state.
 */
public final class SingletonVerticle implements SingletonDeployment {
    private static final Logger LOG = System.getLogger(SingletonVerticle.class.getName());

    /** How often the log reports that the verticle is still stopping. */
    private static final Duration WARNING_INTERVAL = Duration.ofSeconds(10);

    /** The longest pause before this process campaigns again. */
    private static final Duration MAX_DELAY = Duration.ofMinutes(1);

    private final HolderContext context;
    private final ScopedLocks locks;
    private final String name;
    private final SingletonOptions options;
    private final Deployer deployer;
    private final Promise<Void> closed = Promise.promise();

    /** Written on the holder's context only. */
    private volatile Optional<Leadership> running = Optional.empty();

    // Owned by the holder's context.
    private Optional<Acquisition> pendingCampaign = Optional.empty();
    private Optional<Term> term = Optional.empty();
    private Optional<Timers.Timer> campaignTimer = Optional.empty();
    private final Backoff backoff = new Backoff(Duration.ofSeconds(1), MAX_DELAY);
    private boolean closing;

    public SingletonVerticle(
            HolderContext context, ScopedLocks locks, String name, SingletonOptions options, Deployer deployer) {
        this.context = context;
        this.locks = locks;
        this.name = name;
        this.options = options;
        this.deployer = deployer;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Optional<Leadership> leadership() {
        return running;
    }

    @Override
    public Future<Void> close() {
        Promise<Void> promise = context.promise();
        Optional<String> stopping =
                context.verticle().filter(CallingVerticle::isStopping).map(CallingVerticle::id);
        context.run(
                () -> {
                    closeHere();
                    // The verticle's own stop() cannot wait until the verticle has stopped.
                    boolean fromItsStop = stopping.isPresent() && stopping.equals(term.flatMap(now -> now.deployed));
                    (fromItsStop ? Future.<Void>succeededFuture() : closed.future())
                            .onComplete(over -> promise.tryComplete());
                    term.filter(now -> now.starting).ifPresent(now -> completeIfStartHangs(now, promise));
                },
                promise::complete);
        return promise.future();
    }

    private void completeIfStartHangs(Term started, Promise<Void> promise) {
        // The verticle's own start() may have called close(), and wait for it. That deadlock looks
        // like a slow start, so close() completes after a timeout.
        context.after(TroubleLog.HUNG_TIMEOUT, () -> {
            if (started.starting) {
                promise.tryComplete();
            }
        });
    }

    /** Begins to close. This method and all below it run on the holder's context. */
    public void closeHere() {
        assert context.isCurrent() : "not on the holder's context";
        if (!closing) {
            closing = true;
            campaignTimer.ifPresent(Timers.Timer::cancel);
            if (term.isPresent()) {
                term.get().stop("it is closed");
            } else {
                // Cancel in a separate task, because the campaign may not have begun yet.
                pendingCampaign.ifPresentOrElse(
                        campaign ->
                                context.run(() -> campaign.giveUp(ServiceErrors.timeout("the campaign was withdrawn"))),
                        closed::tryComplete);
            }
        }
    }

    /** Completes when this deployment is closed. */
    public Future<Void> closed() {
        return closed.future();
    }

    /**
     * Like {@link #closed}, but abandons a verticle that is still starting after
     * {@link CallerScopes#WORK_TIMEOUT}. Only closing Vert.x can abort such a start.
     */
    public Future<Void> closedOrAbandoned() {
        return new Deadlines(context)
                .within(CallerScopes.WORK_TIMEOUT, "stop", closed())
                .recover(late -> {
                    Optional<Term> stuck = term.filter(now -> now.starting);
                    stuck.ifPresent(now -> ((HolderLease) now.leadership.lease()).abandon());
                    return stuck.isPresent() ? Future.succeededFuture() : closed();
                });
    }

    public void campaign() {
        assert context.isCurrent() : "not on the holder's context";
        if (closing || locks.isEnding()) {
            closeHere();
            return;
        }
        LockOptions lock = LockOptions.defaults().withTtl(options.ttl()).waitingForEver();
        Acquisition campaign = locks.request(HolderElection.lockOf(name), lock, CallerScope.Use.WORK, Optional.empty());
        pendingCampaign = Optional.of(campaign);
        campaign.granted().onComplete(elected -> {
            pendingCampaign = Optional.empty();
            if (elected.succeeded()) {
                Term begun = new Term(new Leadership(name, elected.result()));
                term = Optional.of(begun);
                begun.begin();
            } else if (closing) {
                closed.tryComplete();
            } else {
                LOG.log(
                        Level.WARNING,
                        "{0} cannot stand for election now: {1}",
                        name(),
                        elected.cause().getMessage());
                campaignLater();
            }
        });
    }

    private void campaignLater() {
        campaignTimer = Optional.of(context.after(backoff.next(), this::campaign));
    }

    /** One term, from winning the election to releasing the lease. */
    private final class Term {
        private final Leadership leadership;
        private final long begunNanos = context.nanoTime();
        private Optional<String> deployed = Optional.empty();
        private boolean starting = true;
        private boolean stopping;
        private Optional<Timers.Timer> timer = Optional.empty();

        Term(Leadership leadership) {
            this.leadership = leadership;
        }

        void begin() {
            if (closing || locks.isEnding()) {
                closing = true;
                starting = false;
                stop("it is closed");
                return;
            }
            leadership.lost().onSuccess(how -> context.run(() -> lost(how)));
            stopBeforeExpiry();
            deployer.deploy(leadership)
                    .onComplete(started -> context.run(() -> {
                        starting = false;
                        if (started.succeeded()) {
                            deployed = Optional.of(started.result());
                            running = stopping ? Optional.empty() : Optional.of(leadership);
                            deployer.undeployed(started.result()).onComplete(gone -> context.run(this::undeployed));
                            LOG.log(
                                    Level.INFO,
                                    "{0} is running here, in term {1}",
                                    name(),
                                    Long.toString(leadership.term()));
                        } else {
                            LOG.log(
                                    Level.WARNING,
                                    name() + " failed to start here; another member may try",
                                    started.cause());
                            stopping = true;
                        }
                        if (stopping) {
                            undeploy();
                        }
                    }));
        }

        /** Ends the term, as a failed start does, if other code has undeployed the verticle. */
        private void undeployed() {
            if (!stopping) {
                stopping = true;
                running = Optional.empty();
                closing |= locks.isEnding();
                if (!closing) {
                    LOG.log(Level.WARNING, "{0} was undeployed by the application; another member may try", name());
                }
                if (context.nanoTime() - begunNanos > MAX_DELAY.toNanos()) {
                    backoff.reset();
                }
                release();
            }
        }

        private void stopBeforeExpiry() {
            Duration left = leadership.lease().remaining().minus(options.stopping());
            if (left.compareTo(Duration.ofMillis(1)) < 0) {
                stop("its lease cannot be renewed, and ends in "
                        + leadership.lease().remaining().toMillis() + " ms");
            } else {
                timer = Optional.of(context.after(left, this::stopBeforeExpiry));
            }
        }

        private void lost(Lease.Loss how) {
            if (stopping && term.filter(this::equals).isPresent()) {
                LOG.log(
                        Level.ERROR,
                        "{0} has not stopped here, and its lease is {1}: it may now be running elsewhere too",
                        name(),
                        how);
            }
            stop("its lease is " + how);
        }

        /**
         * Begins to stop the verticle, once. If the verticle is still starting, it is undeployed
         * when it has started.
         */
        void stop(String why) {
            if (stopping) {
                return;
            }
            stopping = true;
            running = Optional.empty();
            timer.ifPresent(Timers.Timer::cancel);
            LOG.log(Level.INFO, "{0} is stopping here: {1}", name(), why);
            timer = Optional.of(context.after(WARNING_INTERVAL, this::warnStillStopping));
            if (!starting) {
                undeploy();
            }
        }

        private void warnStillStopping() {
            LOG.log(
                    Level.WARNING,
                    "{0} is still stopping here; no other member starts it until it has stopped or its"
                            + " lease ends in {1} s",
                    name(),
                    leadership.lease().remaining().toSeconds());
            timer = Optional.of(context.after(WARNING_INTERVAL, this::warnStillStopping));
        }

        private void undeploy() {
            if (deployed.isEmpty()) {
                release();
                return;
            }
            backoff.reset();
            deployer.undeploy(deployed.get())
                    .onComplete(stopped -> context.run(() -> {
                        if (stopped.failed()) {
                            // Vert.x has undeployed the verticle nevertheless.
                            LOG.log(Level.WARNING, name() + " failed to stop gracefully", stopped.cause());
                        }
                        release();
                    }));
        }

        private void release() {
            timer.ifPresent(Timers.Timer::cancel);
            term = Optional.empty();
            leadership
                    .resign()
                    .onComplete(released -> context.run(() -> {
                        if (closing) {
                            closed.tryComplete();
                        }
                    }));
            if (!closing) {
                campaignLater();
            }
        }
    }
}
