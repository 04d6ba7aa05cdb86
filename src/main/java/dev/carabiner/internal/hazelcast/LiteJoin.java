package dev.carabiner.internal.hazelcast;

import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import com.hazelcast.core.LifecycleListener;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.Node;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts Hazelcast as a lite member, which takes partitions once it is connected. Hazelcast drops a
 * message whose connection is not ready within 1.5 s. If that message migrates a partition, all
 * writes to the partition wait for minutes.
 *
 * <p>If all data members shut down together, Hazelcast lets them go with their data, whatever lite
 * members there are. But a Vert.x that closes first removes a listener from every member, and so
 * waits for its connection to this one. Therefore this member is promoted as soon as it has those
 * connections, and does not wait for Hazelcast, which checks them only once a second. Data members
 * that exit without closing Vert.x wait in {@link ExitHandover}. Those that are killed before then
 * have given it nothing.
 */
final class LiteJoin implements HazelcastInstanceAware, LifecycleListener {
    /** Marks a member that is lite only until it is connected. */
    private static final String ATTRIBUTE = "carabiner.liteJoin";

    private static final long POLL_INTERVAL_MILLIS = 10;
    private static final System.Logger LOG = System.getLogger(LiteJoin.class.getName());

    /** Hazelcast expels a dead member within this time. */
    private final Duration startTimeout;

    // Owned by the thread that starts Hazelcast.
    private @Nullable Node starting;

    private LiteJoin(Config config) {
        this.startTimeout = ExpelLimit.of(config).multipliedBy(2);
    }

    /** Runs {@code start}, which starts Hazelcast with this configuration. A lite member stays one. */
    static Future<Void> around(Config config, Supplier<Future<Void>> start) {
        if (config.isLiteMember()) {
            return start.get();
        }
        ListenerConfig listener = new ListenerConfig(new LiteJoin(config));
        config.getMemberAttributeConfig().setAttribute(ATTRIBUTE, "true");
        config.setLiteMember(true).addListenerConfig(listener);
        return start.get()
                .andThen(ended ->
                        config.setLiteMember(false).getListenerConfigs().remove(listener));
    }

    /** Whether the member holds partitions, or will once it is connected. */
    private static boolean takesPartitions(Member member) {
        return !member.isLiteMember() || awaitsPromotion(member);
    }

    static boolean awaitsPromotion(Member member) {
        return member.isLiteMember() && member.getAttribute(ATTRIBUTE) != null;
    }

    @Override
    public void setHazelcastInstance(HazelcastInstance hazelcast) {
        starting = HazelcastNode.of(hazelcast).orElseThrow();
    }

    /** Hazelcast reports both states on the thread that starts it. */
    @Override
    public void stateChanged(LifecycleEvent event) {
        if (event.getState() == LifecycleState.STARTING) {
            Node node = Objects.requireNonNull(starting);
            // Not a worker of Vert.x, for the start may occupy the only one.
            Thread promotion = new Thread(() -> promoteOnceConnected(node), "carabiner-lite-join");
            promotion.setDaemon(true);
            promotion.start();
        } else if (event.getState() == LifecycleState.STARTED) {
            Node node = Objects.requireNonNull(starting);
            ExitHandover.install(node);
            awaitReady(node);
        }
    }

    private static void promoteOnceConnected(Node node) {
        while (node.isRunning() && node.isLiteMember() && pause()) {
            if (node.getClusterService().isJoined() && allowsPromotion(node) && reachesSourcesOfPartitions(node)) {
                promote(node);
            }
        }
    }

    /** An operator can suspend migrations, and members still join then. */
    private static boolean allowsPromotion(Node node) {
        return node.getClusterService().getClusterState().isMigrationAllowed();
    }

    /**
     * Of two members that are joining, only the younger waits for their connection. If both did, the
     * data members could all leave meanwhile.
     */
    private static boolean reachesSourcesOfPartitions(Node node) {
        boolean older = true;
        for (Member member : node.getClusterService().getMembers()) {
            older &= !member.localMember();
            boolean source = older ? takesPartitions(member) : !member.isLiteMember();
            if (source && !reaches(node, member)) {
                return false;
            }
        }
        return true;
    }

    /** Does not dial, because each heartbeat does. */
    private static boolean reaches(Node node, Member member) {
        return member.localMember()
                || node.getServer()
                                .getConnectionManager(EndpointQualifier.MEMBER)
                                .get(member.getAddress())
                        != null;
    }

    private static void promote(Node node) {
        try {
            node.getClusterService().promoteLocalLiteMember();
            recountDataMembers(node);
        } catch (RuntimeException refused) {
            // As happens while another member takes over from the oldest.
            LOG.log(System.Logger.Level.DEBUG, "not promoted yet", refused);
        }
    }

    /**
     * Hazelcast limits the backups by this count, and does not update it when the oldest member
     * promotes itself. Counts again if it may have overwritten a newer count.
     */
    private static void recountDataMembers(Node node) {
        int version;
        do {
            version = node.getClusterService().getMemberListVersion();
            node.partitionService.updateMemberGroupSize();
        } while (version != node.getClusterService().getMemberListVersion());
    }

    /** Holds up Vert.x, whose first calls go to all members, and fail if none of them has partitions. */
    private void awaitReady(Node node) {
        long deadlineNanos = System.nanoTime() + startTimeout.toNanos();
        boolean waiting = true;
        while (waiting && node.isRunning() && !isReady(node)) {
            waiting = pause() && System.nanoTime() - deadlineNanos < 0;
        }
    }

    private static boolean isReady(Node node) {
        return (!node.isLiteMember() || !allowsPromotion(node))
                && node.getClusterService().getMembers().stream().allMatch(member -> reaches(node, member));
    }

    /** Returns false if the thread was interrupted. */
    private static boolean pause() {
        try {
            Thread.sleep(POLL_INTERVAL_MILLIS);
            return true;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
