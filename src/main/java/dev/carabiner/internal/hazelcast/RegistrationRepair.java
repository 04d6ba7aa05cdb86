package dev.carabiner.internal.hazelcast;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.multimap.MultiMap;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Vertx;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.spi.cluster.hazelcast.impl.HazelcastNodeInfo;
import io.vertx.spi.cluster.hazelcast.impl.HazelcastRegistrationInfo;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Restores this member's entries in the maps by which Vert.x finds nodes and consumers, because
 * other members may delete them. A member that was paused, or alone on its side of a split, takes
 * the others for gone and deletes their entries. Deletions that it has begun can still be carried
 * out after it is back among them. Vert.x rewrites its own entries when a member goes, and never
 * after that. So until the next member goes, no member could send to this one, or answer it.
 *
 * <p>That rewrite can also undo what this member has just published in its {@link NodeMetadata}:
 * Vert.x reads the value first, and writes it after it has cleaned up.
 *
 * <p>This class therefore checks every two seconds, going through all entries in turn, and restores
 * the missing and outdated ones. A check blocks, on a worker; there is only one at a time.
 */
final class RegistrationRepair implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(RegistrationRepair.class.getName());
    private static final long CHECK_INTERVAL_MILLIS = 2_000;
    /** How many consumers each check covers. Members have only a few of their own. */
    private static final int CONSUMERS_PER_CHECK = 64;
    /** The names of both maps are those of the Vert.x cluster manager for Hazelcast. */
    private static final String NODES = "__vertx.nodeInfo";

    private static final String CONSUMERS = "__vertx.subs";

    /** A consumer of this node on an address. */
    private record Consumer(String address, RegistrationInfo registration) {}

    private final Vertx vertx;
    private final HazelcastInstance hazelcast;
    private final String nodeId;
    private final Supplier<NodeInfo> node;
    private final Runnable nodeCorrected;
    private final Set<Consumer> consumers;
    private final long timer;
    private volatile boolean closed;

    // Owned by the running check; there is only one at a time.
    private volatile boolean checking;
    private Iterator<Consumer> next;

    private RegistrationRepair(Vertx vertx, HazelcastCluster manager, Runnable nodeCorrected, Set<Consumer> consumers) {
        this.vertx = vertx;
        this.hazelcast = manager.getHazelcastInstance();
        this.nodeId = manager.getNodeId();
        this.node = manager::getNodeInfo;
        this.nodeCorrected = nodeCorrected;
        this.consumers = consumers;
        this.next = consumers.iterator();
        this.timer = Contexts.setPeriodic(Contexts.create(vertx), CHECK_INTERVAL_MILLIS, tick -> tick());
    }

    /**
     * The consumers whose entries are to be kept. Used from any thread, also before the cluster
     * is joined.
     */
    static final class Register {
        private final Set<Consumer> consumers = ConcurrentHashMap.newKeySet();

        /** Call this before the entry is written. */
        void added(String address, RegistrationInfo registration) {
            if (!registration.localOnly()) {
                consumers.add(new Consumer(address, registration));
            }
        }

        /**
         * Call this before the entry is deleted. If a check restores it at the same time, the check
         * removes it again.
         */
        void removed(String address, RegistrationInfo registration) {
            consumers.remove(new Consumer(address, registration));
        }

        /**
         * Starts the checks, which go on until the result is closed.
         *
         * @param nodeCorrected runs on a worker, after an outdated entry was replaced. Others may have
         *     believed it, whereas they read a missing one again
         */
        RegistrationRepair keep(Vertx vertx, HazelcastCluster manager, Runnable nodeCorrected) {
            return new RegistrationRepair(vertx, manager, nodeCorrected, consumers);
        }
    }

    @Override
    public void close() {
        closed = true;
        vertx.cancelTimer(timer);
    }

    private void tick() {
        if (checking) {
            return;
        }
        checking = true;
        vertx.<Integer>executeBlocking(this::restore, false).onComplete(restored -> {
            checking = false;
            if (restored.failed()) {
                LOG.log(System.Logger.Level.DEBUG, "own entries not looked at", restored.cause());
            } else if (restored.result() > 0) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "{0} entries of this member were missing from the cluster''s maps and have been restored",
                        restored.result());
            }
        });
    }

    private int restore() {
        try {
            return restoreNode() + restoreConsumers();
        } catch (HazelcastInstanceNotActiveException gone) {
            return 0;
        }
    }

    private int restoreNode() {
        Map<String, HazelcastNodeInfo> nodes = hazelcast.getMap(NODES);
        HazelcastNodeInfo stored = nodes.get(nodeId);
        NodeInfo known = node.get(); // Read last, so that it is never older than the entry.
        if (closed
                || known == null
                || (stored != null && NodeMetadata.published(stored.unwrap()).equals(NodeMetadata.published(known)))) {
            return 0;
        }
        nodes.put(nodeId, new HazelcastNodeInfo(known));
        if (stored == null) {
            return 1;
        }
        nodeCorrected.run();
        return 0; // An outdated entry needs no warning: its update may be on the way.
    }

    private int restoreConsumers() {
        MultiMap<String, HazelcastRegistrationInfo> map = hazelcast.getMultiMap(CONSUMERS);
        int restored = 0;
        for (int i = 0; i < CONSUMERS_PER_CHECK && !closed; i++) {
            if (!next.hasNext()) {
                next = consumers.iterator();
                break;
            }
            Consumer consumer = next.next();
            HazelcastRegistrationInfo value = new HazelcastRegistrationInfo(consumer.registration());
            if (!map.containsEntry(consumer.address(), value) && consumers.contains(consumer)) {
                map.put(consumer.address(), value);
                restored++;
                if (!consumers.contains(consumer)) {
                    map.remove(consumer.address(), value); // The consumer has unregistered meanwhile.
                }
            }
        }
        return restored;
    }
}
