package dev.carabiner.internal.hazelcast;

import dev.carabiner.internal.mesh.Mesh;
import dev.carabiner.internal.vertx.ContextTimers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.List;

/**
 * Keeps the quorum while all members shut down at once. The first members to finish would otherwise
 * give up their votes, and the last one could not renew the leases of its holders. So a member that
 * has finished stays while all others are stopping too, and one of them may still have holders.
 */
final class JointStop {
    /** The notice of a member that shuts down. */
    static final String NOTICE = "stopping";

    static final String HOLDING = "holding";
    static final String FINISHED = "finished";

    /** Leaves time for the rest of the shutdown within the 30 s after which supervisors kill. */
    private static final Duration STAY_TIMEOUT = Duration.ofSeconds(15);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private JointStop() {}

    /** Completes when no other member needs this one for its last holders, or after 15 s. */
    static Future<Void> finish(Mesh mesh) {
        Promise<Void> done = Promise.promise();
        long deadlineNanos = System.nanoTime() + STAY_TIMEOUT.toNanos();
        mesh.context().runOnContext(now -> {
            mesh.setNotice(NOTICE, FINISHED);
            poll(mesh, deadlineNanos, done);
        });
        return done.future();
    }

    private static void poll(Mesh mesh, long deadlineNanos, Promise<Void> done) {
        List<String> others = mesh.discoveredMembers().stream()
                .map(other ->
                        other.notices().map(notices -> notices.get(NOTICE)).orElse(""))
                .toList();
        if (others.contains(HOLDING) && !others.contains("") && System.nanoTime() - deadlineNanos < 0) {
            new ContextTimers(mesh.context()).after(POLL_INTERVAL, () -> poll(mesh, deadlineNanos, done));
        } else {
            done.complete();
        }
    }
}
