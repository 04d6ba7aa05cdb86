package dev.carabiner.internal.hazelcast;

import com.hazelcast.cluster.Member;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import com.hazelcast.core.LifecycleListener;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.cluster.ClusterService;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Gives this member's partitions away if the JVM exits while a newcomer is still lite. That one has
 * no backups yet, so the maps would end with the old members. Hazelcast keeps running, because the
 * hooks of the application may need it.
 *
 * <p>Does nothing at any other exit. If all members stop, one that had given its partitions away
 * could be left without any maps, while its hooks still use them.
 */
final class ExitHandover implements LifecycleListener {
    /** Ends within the 30 s after which supervisors kill. */
    private static final Duration HANDOVER_TIMEOUT = Duration.ofSeconds(20);

    private static final long POLL_INTERVAL_MILLIS = 100;
    private static final System.Logger LOG = System.getLogger(ExitHandover.class.getName());

    private final ClusterService cluster;
    private final Thread hook = new Thread(this::awaitHandover, "carabiner-exit");
    private final CountDownLatch over = new CountDownLatch(1);

    private ExitHandover(ClusterService cluster) {
        this.cluster = cluster;
    }

    /** Adds a shutdown hook, which stays until this Hazelcast ends. */
    static void install(Node node) {
        ExitHandover handover = new ExitHandover(node.getClusterService());
        node.hazelcastInstance.getLifecycleService().addLifecycleListener(handover);
        unlessExiting(() -> Runtime.getRuntime().addShutdownHook(handover.hook));
    }

    @Override
    public void stateChanged(LifecycleEvent event) {
        if (event.getState() == LifecycleState.SHUTDOWN) {
            over.countDown();
            unlessExiting(() -> Runtime.getRuntime().removeShutdownHook(hook));
        }
    }

    private static void unlessExiting(Runnable changeOfHooks) {
        try {
            changeOfHooks.run();
        } catch (IllegalStateException exiting) {
            LOG.log(System.Logger.Level.DEBUG, "the hooks run already", exiting);
        }
    }

    private void awaitHandover() {
        List<Member> newcomers =
                cluster.getMembers().stream().filter(LiteJoin::awaitsPromotion).toList();
        if (!newcomers.isEmpty()) {
            // Another thread, because a demotion can block for minutes. The JVM does not wait for it.
            new Thread(() -> handOver(newcomers), "carabiner-handover").start();
            var _ = isOverWithin(HANDOVER_TIMEOUT.toMillis());
        }
    }

    /**
     * Waits for a promotion first. Before it, the partitions would go to another old member, which
     * Hazelcast lets leave with them.
     */
    private void handOver(List<Member> newcomers) {
        while (!isOverWithin(POLL_INTERVAL_MILLIS)) {
            List<Member> present =
                    cluster.getMembers().stream().filter(newcomers::contains).toList();
            if (present.isEmpty() || cluster.getLocalMember().isLiteMember()) {
                over.countDown();
            } else if (!present.stream().allMatch(Member::isLiteMember)) {
                demote();
            }
        }
    }

    private void demote() {
        try {
            cluster.demoteLocalDataMember();
        } catch (RuntimeException refused) {
            // As happens while another member takes over from the oldest.
            LOG.log(System.Logger.Level.DEBUG, "not demoted yet", refused);
        }
    }

    private boolean isOverWithin(long millis) {
        try {
            return over.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return true;
        }
    }
}
