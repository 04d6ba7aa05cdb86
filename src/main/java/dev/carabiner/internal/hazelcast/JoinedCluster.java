package dev.carabiner.internal.hazelcast;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import dev.carabiner.internal.ports.StopReason;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.UUID;

/** Watches over Hazelcast from the admission of this member until it leaves. */
final class JoinedCluster implements AutoCloseable {
    private static final long CHECK_INTERVAL_MILLIS = 500;

    private static final System.Logger LOG = System.getLogger(JoinedCluster.class.getName());

    private final HazelcastInstance hazelcast;
    private final Vertx vertx;
    private final MemberAdmission admission;
    private final Promise<StopReason> stopped;
    private final Ending ending;
    private final UUID listener;
    private final UUID memberListener;
    private volatile Runnable merged = () -> {};
    private volatile boolean leaving;

    /**
     * What happens if this member has to stop although it did not begin to leave.
     *
     * @param endsHazelcast false if the application has started Hazelcast, and may still use it
     * @param listener runs once this member is out of the cluster
     */
    record Ending(boolean endsHazelcast, Runnable listener) {}

    JoinedCluster(
            HazelcastInstance hazelcast,
            Vertx vertx,
            MemberAdmission admission,
            Promise<StopReason> stopped,
            Ending ending) {
        this.hazelcast = hazelcast;
        this.vertx = vertx;
        this.admission = admission;
        this.stopped = stopped;
        this.ending = ending;
        this.listener = hazelcast.getLifecycleService().addLifecycleListener(this::lifecycleChanged);
        this.memberListener = hazelcast.getCluster().addMembershipListener(new ExpelLimit(hazelcast.getConfig()));
        Contexts.create(vertx).runOnContext(now -> vertx.setPeriodic(CHECK_INTERVAL_MILLIS, this::check));
    }

    /** Sets what runs when this member has joined the other side of a split, and may stay. */
    void onMerged(Runnable action) {
        merged = action;
    }

    private void check(long timer) {
        if (leaving || stopped.future().isComplete()) {
            vertx.cancelTimer(timer);
        } else if (HazelcastNode.hasEndedSilently(hazelcast)) {
            vertx.cancelTimer(timer);
            // Only then does Hazelcast notify its listeners, and release the instance.
            var _ = vertx.executeBlocking(() -> {
                hazelcast.getLifecycleService().terminate();
                return "ended";
            });
        } else {
            admission.displacement().ifPresent(reason -> stop("stopping", reason));
        }
    }

    private void lifecycleChanged(LifecycleEvent event) {
        if (event.getState() == LifecycleState.MERGED) {
            // After a split this member has joined the larger side as a newcomer, so the checks of
            // the start apply again.
            admission.refusal().ifPresentOrElse(reason -> stop("stopping after a merge", reason), merged);
        } else if (event.getState() == LifecycleState.SHUTDOWN && !leaving) {
            stopped.tryComplete(StopReason.needsNewIncarnation("Hazelcast has stopped; its log says why"));
            ending.listener().run();
        }
    }

    /** Takes this member out of the cluster for good. */
    void stop(String headline, String reason) {
        LOG.log(System.Logger.Level.ERROR, "{0}: {1}", headline, reason);
        stopped.tryComplete(StopReason.needsNewProcess(reason));
        if (!ending.endsHazelcast()) {
            ending.listener().run();
            return;
        }
        // Use another thread, for the shutdown waits for this one.
        var _ = vertx.executeBlocking(() -> {
            hazelcast.getLifecycleService().shutdown();
            return reason;
        });
    }

    /** Call this before Hazelcast leaves the cluster. Its end is not reported then. */
    @Override
    public void close() {
        leaving = true;
        if (!ending.endsHazelcast() && hazelcast.getLifecycleService().isRunning()) {
            hazelcast.getLifecycleService().removeLifecycleListener(listener);
            hazelcast.getCluster().removeMembershipListener(memberListener);
        }
    }
}
