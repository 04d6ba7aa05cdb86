package dev.carabiner.internal.member;

import dev.carabiner.internal.hazelcast.ClusterMember;
import dev.carabiner.internal.ports.RaftStatus;
import io.vertx.core.Vertx;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/**
 * Tells people what a member is waiting for while it joins. Checks every second, and logs
 * what is new.
 */
final class JoinProgress {
    private static final Logger LOG = System.getLogger(MemberService.class.getName());
    private static final long POLL_INTERVAL_MILLIS = 1_000;

    private final Vertx vertx;
    private final ClusterMember cluster;
    private volatile String text = "starting";

    JoinProgress(Vertx vertx, ClusterMember cluster) {
        this.vertx = vertx;
        this.cluster = cluster;
    }

    String text() {
        return text;
    }

    void say(String now) {
        text = now;
    }

    /**
     * Follows the state of the Raft members, until {@code vertx.cancelTimer} is called with the
     * returned id.
     */
    long follow() {
        return vertx.setPeriodic(0, POLL_INTERVAL_MILLIS, tick -> follow(cluster.raftStatus()));
    }

    private void follow(RaftStatus status) {
        boolean news = !text.equals(status.explanation());
        text = status.explanation();
        // The registers themselves log the step that an operator has to take.
        if (news && status.survivors().isEmpty() && (status.state() == RaftStatus.State.FORMING || status.isLost())) {
            LOG.log(Level.INFO, text);
        }
    }
}
