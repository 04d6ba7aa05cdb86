package dev.carabiner.sim.mutants;

import static dev.carabiner.sim.mutants.Mutant.edit;
import static dev.carabiner.sim.mutants.Mutant.failing;

import java.util.List;

/** Mutants of the rule that a lease lasts as long as its holder's work, and no longer. */
final class HolderMutants {
    private static final String ACQUISITION = "Acquisition";
    private static final String LEASE = "HolderLease";
    private static final String LOCKS = "HolderLocks";
    private static final String SCOPE = "CallerScope";
    private static final String SCOPES = "CallerScopes";
    private static final String SINGLETON = "SingletonVerticle";
    private static final String GET_LOCK = "SharedDataLocks";

    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "holder releases under running work",
                    "A lease under which work still runs is left to expire.",
                    edit(SCOPE, "lease.abandon();", "lease.revoke();")),
            Mutant.of(
                    "holder closes without waiting for work",
                    "Work under withLock has 10 s to end when the locks close.",
                    edit(
                            SCOPES,
                            "within(WORK_TIMEOUT, Future.join(worked))",
                            "within(Duration.ZERO, Future.join(worked))")),
            Mutant.of(
                    "holder closes before the verticles stop",
                    "Leases are renewed, and the locks are usable, while verticles stop.",
                    edit(LOCKS, "stopSingletons(SingletonVerticle::closed)", "close()")),
            Mutant.of(
                    "shutdown closes the locks before it stops the verticles",
                    "A verticle may use its locks until it has stopped.",
                    failing("GracefulShutdownTest#locks_closeOnlyWhenTheVerticlesHaveStopped"),
                    edit(
                            "GracefulShutdown",
                            ".eventually(member::undeployVerticles).eventually(member::closeLocks)",
                            ".eventually(member::closeLocks).eventually(member::undeployVerticles)")),
            Mutant.of(
                    "holder releases before it has told",
                    "The listeners of lost() run before the library releases a lease.",
                    edit(
                            LEASE,
                            "within(NOTIFY_TIMEOUT, \"lost()\", notified.future())",
                            "within(NOTIFY_TIMEOUT, \"lost()\", Future.succeededFuture())")),
            Mutant.of(
                    "holder abandons work without telling it",
                    "Work is told when its lease is left to expire.",
                    edit(
                            LEASE,
                            "notifyGone().onComplete(listenersRan -> prolonged.onComplete(completed -> context.run(settled::complete)));",
                            "stop(Stage.LOST); settled.complete();")),
            Mutant.of(
                    "holder of the last member has no owner",
                    "A member that leaves stays active while no other member is.",
                    failing("MembershipReconcilerTest#leaving_whileNoOtherMemberIsActive_staysActiveOrReturns"),
                    edit("MembershipReconciler", "become(relieved ?", "become(true ?")),
            Mutant.of(
                    "holder closes under a stopping singleton",
                    "The lease of a singleton is renewed for as long as its stop() takes.",
                    failing(
                            "SingletonVerticleTest#closeOfTheLocks_withAVerticleThatIsSlowToStop_renewsItsLeaseUntilItHas"),
                    edit(
                            LOCKS,
                            "stopSingletons(SingletonVerticle::closedOrAbandoned)",
                            "scopes.within(STOP_TIMEOUT, stopSingletons(SingletonVerticle::closed))")),
            Mutant.of(
                    "holder resigns before its singleton has stopped",
                    "A singleton gives up its leadership only after it is undeployed.",
                    edit(
                            SINGLETON,
                            "deployer.undeploy(deployed.get())",
                            "Future.any(Future.succeededFuture(), deployer.undeploy(deployed.get()))")),
            Mutant.of(
                    "holder keeps the waits of a verticle that is gone",
                    "The waits and campaigns of a verticle end with it.",
                    edit(
                            SCOPES,
                            "cancelled = scope.close(undeployed(name));",
                            "cancelled = Future.succeededFuture();")),
            Mutant.of(
                    "holder renews dead work for ever",
                    "Work under withLock has 10 s to end after its verticle is gone.",
                    edit(SCOPES, "within(WORK_TIMEOUT, scope.workEnded())", "scope.workEnded()")),
            Mutant.of(
                    "holder keeps the leadership of a verticle that is gone",
                    "Leaderships and leases of endingWithVerticle end with their verticle.",
                    edit(SCOPES, "EnumSet.of(Use.VERTICLE, Use.WORK)", "EnumSet.of(Use.WORK)")),
            Mutant.of(
                    "holder keeps the singleton of a verticle that is gone",
                    "A singleton ends with the verticle that deployed it.",
                    edit(LOCKS, "scopes.of(caller).onClose(singleton::closeHere)", "() -> {}")),
            Mutant.of(
                    "holder ends a lease that was handed on",
                    "A lease of a plain acquire outlasts its verticle.",
                    edit(SCOPES, "EnumSet.of(Use.VERTICLE, Use.WORK)", "EnumSet.allOf(Use.class)")),
            Mutant.of(
                    "holder keeps the getLock of a verticle that is gone",
                    "A wait of getLock ends with its verticle.",
                    edit(GET_LOCK, "gone.onSuccess(", "gone.onFailure(")),
            Mutant.of(
                    "holder leads on without an instance",
                    "A singleton that undeploys itself counts as a failed start.",
                    edit(SINGLETON, "gone -> context.run(this::undeployed)", "gone -> {}")),
            Mutant.of(
                    "holder cancels no wait",
                    "A cancel withdraws the wait at the service.",
                    edit(ACQUISITION, "phase = lastAttempt > 0 ? Phase.IN_DOUBT : Phase.REQUESTING;", "")),
            Mutant.of(
                    "holder keeps a grant that crossed its cancel",
                    "A cancel releases what has been granted meanwhile.",
                    edit(ACQUISITION, "lease.revoke();", "")));

    private HolderMutants() {}
}
