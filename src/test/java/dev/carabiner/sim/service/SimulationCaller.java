package dev.carabiner.sim.service;

import dev.carabiner.Leadership;
import dev.carabiner.Lease;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.LockRequest;
import dev.carabiner.internal.lock.shareddata.LockTokens;
import dev.carabiner.internal.lock.shareddata.MemberLocks;
import dev.carabiner.sim.locks.Demand;
import dev.carabiner.sim.locks.HolderLife;
import dev.carabiner.sim.locks.Work;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * The code of a verticle, or that outside verticles: asks for locks in each way that there is, and
 * works under them for any time. It keeps the documented rules and no others, so its work may go on
 * after it was told, or after its verticle is gone.
 */
final class SimulationCaller {
    /** A lock for long work, which would starve the scripted clients on one of theirs. */
    static final String TASKS = "tasks";

    private static final int OPEN_LIMIT = 3;

    private final SimulationApplication application;
    private final String name;
    private final SimulationHolder.Loop loop;
    private final Random random;
    private final Demand.Origin origin;
    private final Promise<Void> gone = Promise.promise();

    // Owned by the simulation, which has one thread.
    private final List<Future<Void>> finiteWork = new ArrayList<>();
    private int open;

    SimulationCaller(SimulationApplication application, String name, SimulationHolder.Loop loop) {
        this.application = application;
        this.name = name;
        this.loop = loop;
        this.random = application.random();
        this.origin = new Demand.Origin(application.life());
    }

    SimulationHolder.Loop loop() {
        return loop;
    }

    Demand demand(Demand.Kind kind) {
        return application.demand(name, kind, origin);
    }

    /** Asks for a lock now and then. One request may follow the end of the verticle. */
    void begin() {
        if (!application.isCalm()) {
            if (open < OPEN_LIMIT) {
                open++;
                ask().onComplete(over -> open--);
            }
            if (!isGone()) {
                loop.within(Duration.ofSeconds(6), this::begin);
            }
        }
    }

    void gone() {
        origin.goneNanos = application.now();
        gone.complete();
    }

    private boolean isGone() {
        return gone.future().isComplete();
    }

    private Future<?> ask() {
        return switch (random.nextInt(10)) {
            case 0 -> acquire(Demand.Kind.ACQUIRE);
            case 1 -> acquire(Demand.Kind.WITH_VERTICLE);
            case 2 -> campaign();
            case 3 -> cancelledRequest();
            case 4 ->
                application
                        .sharedData()
                        .filter(locks -> !isGone())
                        .map(this::getLock)
                        .orElseGet(this::withLock);
            case 5, 6 -> new SimulationSets(application, this).ask();
            default -> withLock();
        };
    }

    private String anyLock() {
        return application.oneIn(6) ? SimulationClient.LOCKS.get(0).value() : TASKS + random.nextInt(2);
    }

    LockOptions options(Demand demand) {
        LockOptions options =
                LockOptions.defaults().withTtl(application.anyTtl()).heldBy(demand.name);
        LockOptions waiting = application.oneIn(4) ? options.waitingForEver() : options.waitingFor(anyWait());
        LockOptions inMode = application.oneIn(5) ? waiting.shared() : waiting;
        LockOptions kept = application.oneIn(3) ? inMode.heldAtLeast(anyMinimumHold(demand)) : inMode;
        demand.options = demand.kind == Demand.Kind.WITH_VERTICLE ? kept.endingWithVerticle() : kept;
        return demand.options;
    }

    /** Mostly short for sets, which would otherwise do little but wait for each other. */
    private Duration anyMinimumHold(Demand demand) {
        return Duration.ofMillis(1 + random.nextInt(demand.names.isEmpty() || application.oneIn(4) ? 8_000 : 1_000));
    }

    private Duration anyWait() {
        return Duration.ofMillis(application.oneIn(4) ? 0 : random.nextInt(15_000));
    }

    private Future<?> withLock() {
        Demand demand = demand(Demand.Kind.WITH_LOCK);
        return application
                .locks()
                .withLock(anyLock(), options(demand), lease -> work(demand, lease))
                .onFailure(failure -> refused(demand, failure));
    }

    private Future<?> acquire(Demand.Kind kind) {
        Demand demand = demand(kind);
        return hold(demand, application.locks().acquire(anyLock(), options(demand)));
    }

    private Future<?> campaign() {
        Demand demand = demand(Demand.Kind.WITH_VERTICLE);
        LockOptions options = LockOptions.defaults()
                .withTtl(application.anyTtl())
                .waitingForEver()
                .heldBy(demand.name);
        Future<Leadership> elected =
                application.locks().election(SimulationSingleton.ELECTION).campaign(options);
        return hold(demand, elected.map(Leadership::lease));
    }

    private Future<?> cancelledRequest() {
        Demand demand = demand(Demand.Kind.ACQUIRE);
        LockRequest request = application.locks().request(anyLock(), options(demand));
        // A free lock is granted within some milliseconds, so the short delay crosses the grant.
        loop.within(Duration.ofMillis(application.oneIn(2) ? 10 : 3_000), () -> {
            application.note(demand + " is cancelled");
            application.reached(request.granted().isComplete() ? "a cancel after the outcome" : "a cancelled wait");
            demand.cancelledNanos = application.now();
            request.cancel().onFailure(this::refused);
        });
        return hold(demand, request.granted());
    }

    /** Works under a lease that the library does not see in use, and releases it. */
    private Future<?> hold(Demand demand, Future<Lease> granted) {
        Promise<Void> over = Promise.promise();
        granted.onFailure(failure -> refused(demand, failure))
                .onFailure(over::fail)
                .onSuccess(lease -> {
                    // A caller that has cancelled leaves the lease to the library.
                    if (demand.cancelledNanos == HolderLife.NEVER && lease.isHeld()) {
                        work(demand, lease)
                                .onSuccess(done -> lease.release()
                                        .onFailure(failure -> refused(demand, failure))
                                        .onComplete(over));
                    } else {
                        over.complete();
                    }
                });
        return over.future();
    }

    private Future<?> getLock(MemberLocks locks) {
        Demand demand = demand(Demand.Kind.GET_LOCK);
        String lock = anyLock();
        Promise<Void> over = Promise.promise();
        locks.acquire(application.nameFor(demand, lock), anyWait().toMillis(), gone.future())
                .onFailure(over::fail)
                .onSuccess(held -> loop.run(() -> {
                    Promise<Void> done = Promise.promise();
                    if (isGone() || application.vertxClosed().isComplete()) {
                        done.complete();
                    } else {
                        var _ = begin(demand, LockTokens.of(held), lock, done);
                        application.vertxClosed().onSuccess(done::tryComplete);
                    }
                    done.future().onSuccess(ended -> held.release()).onComplete(over);
                }));
        return over.future();
    }

    private Future<Void> work(Demand demand, Lease lease) {
        Promise<Void> done = Promise.promise();
        Work work = begin(demand, lease.token(), lease.lock(), done);
        if (demand.kind != Demand.Kind.WITH_LOCK && !demand.options.atLeast().isZero()) {
            application.endPerhaps(this);
        }
        downgradePerhaps(demand, work, lease);
        listen(work, lease).onSuccess(how -> {
            if (application.oneIn(2)) {
                loop.within(Duration.ofMillis(100), done::tryComplete);
            }
        });
        return done.future();
    }

    /** Lets the work of some writers go on as that of readers. */
    void downgradePerhaps(Demand demand, Work work, Lease lease) {
        if (application.oneIn(3)) {
            loop.within(Duration.ofMillis(100), () -> {
                if (work.endedNanos == HolderLife.NEVER) {
                    application.note(demand + " downgrades " + lease);
                    work.downgradedNanos = application.now();
                    lease.downgrade().onFailure(this::refused);
                }
            });
        }
    }

    /** Notes when the work is told that it has lost its lease. */
    Future<Lease.Loss> listen(Work work, Lease lease) {
        return lease.lost().onSuccess(how -> {
            work.toldNanos = application.now();
            application.note(work + ": " + how);
            if (work.endedNanos == HolderLife.NEVER) {
                application.reached("work that is told: " + how);
            }
        });
    }

    /** Begins work that completes {@code done}: after any time, or only at the end of the run. */
    private Work begin(Demand demand, long token, String lock, Promise<Void> done) {
        Work work = application.work(demand, lock, token, done.future());
        endLater(demand, lock.equals(SimulationClient.LOCKS.get(0).value()), done);
        return work;
    }

    /** @param contended whether the work must be short, because others need its locks */
    void endLater(Demand demand, boolean contended, Promise<Void> done) {
        // As if it waited for a timer, which Vert.x cancels with the verticle.
        boolean endless = !contended
                && demand.kind != Demand.Kind.ACQUIRE
                && demand.kind != Demand.Kind.GET_LOCK
                && application.oneIn(8);
        if (endless) {
            application.reached("work that never ends");
        } else {
            finiteWork.add(done.future());
            loop.within(contended ? Duration.ofMillis(600) : anyLength(), done::tryComplete);
        }
        application.whenCalm(() -> loop.run(done::tryComplete));
    }

    /** Draws the longest time that work, a start or a stop takes. */
    Duration anyLength() {
        return switch (random.nextInt(12)) {
            case 0 -> Duration.ofSeconds(25);
            case 1, 2 -> Duration.ofSeconds(6);
            case 3, 4, 5 -> Duration.ZERO;
            default -> Duration.ofMillis(600);
        };
    }

    /** Completes after at most that time. */
    Future<Void> busy(Duration most) {
        Promise<Void> done = Promise.promise();
        loop.within(most, done::tryComplete);
        application.whenCalm(() -> loop.run(done::tryComplete));
        return done.future();
    }

    /** Completes, on this caller's context, when the work that runs now and will end has ended. */
    Future<Void> awaitWork() {
        Promise<Void> done = loop.promise();
        Future.join(List.copyOf(finiteWork)).onComplete(ended -> done.complete());
        return done.future();
    }

    /** Notes a failure, unless it is that of work which has run. */
    void refused(Demand demand, Throwable failure) {
        application.note(demand + " fails: " + failure.getMessage());
        demand.failure = String.valueOf(failure.getMessage());
        demand.failedNanos = application.now();
        if (!demand.hasWorked() && failure instanceof LockException refusal) {
            demand.emptyHandedNanos = application.now();
            demand.refusal = Optional.of(refusal.code());
        }
        refused(failure);
    }

    /** Fails the run for a bug that a future has caught, and for locks that closed too early. */
    private void refused(Throwable failure) {
        boolean early = String.valueOf(failure.getMessage()).contains("closed")
                && application.life().closingNanos == HolderLife.NEVER;
        if (early || !(failure instanceof LockException)) {
            loop.run(() -> {
                throw new AssertionError(name + " was refused: " + failure, failure);
            });
        }
    }
}
