package dev.carabiner.internal.hazelcast;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.Member;
import dev.carabiner.internal.mesh.Mesh;
import dev.carabiner.internal.vertx.ContextTimers;
import io.vertx.core.Future;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps requests to {@value #ADDRESS} away from a frozen member. It stays on the event bus until
 * Hazelcast expels it, which takes longer than a lease lasts. So the event bus sees only the gateways
 * that the mesh is connected to, and that do not shut down, if there are any. Other addresses pass
 * unchanged.
 *
 * <p>A frozen member also blocks its part of the maps in which Vert.x looks up consumers and nodes.
 * So this class reads both in advance, and uses its copy when Hazelcast is late. Used from any thread.
 */
final class GatewayRoutes implements RegistrationListener {
    /** The address of the event-bus gateway. */
    static final String ADDRESS = "carabiner";

    private static final Duration REFRESH_INTERVAL = Duration.ofMillis(500);
    private static final long LOOKUP_TIMEOUT_MILLIS = 200;

    private final Map<String, Future<NodeInfo>> nodes = new ConcurrentHashMap<>();

    private volatile RegistrationListener eventBus = new RegistrationListener() {};

    // Written under the lock of this. The event bus reads them under locks of its own.
    private volatile Future<List<RegistrationInfo>> gateways = Future.failedFuture("not read yet");
    private volatile Set<String> connectedNodes = Set.of();

    RegistrationListener forwardingTo(RegistrationListener listener) {
        eventBus = listener;
        return this;
    }

    /** Follows the connections of the mesh, until it closes. */
    void follow(Mesh mesh, Cluster cluster, HazelcastCluster manager) {
        mesh.context().runOnContext(now -> {
            mesh.onClosed(member -> noteConnections(mesh, cluster));
            mesh.onNotices(notices -> noteConnections(mesh, cluster));
            refresh(mesh, cluster, manager);
        });
    }

    /** Returns the gateways to send to, from this read of Hazelcast or else from the copy. */
    Future<List<RegistrationInfo>> lookUpGateways(Future<List<RegistrationInfo>> read) {
        return orCopy(read, gateways.expecting(all -> !all.isEmpty())).map(this::reachable);
    }

    Future<NodeInfo> lookUpNode(String nodeId, Future<NodeInfo> read) {
        return orCopy(read, nodes.get(nodeId));
    }

    @Override
    public boolean wantsUpdatesFor(String address) {
        return address.equals(ADDRESS) || eventBus.wantsUpdatesFor(address);
    }

    @Override
    public void registrationsUpdated(RegistrationUpdateEvent event) {
        if (event.address().equals(ADDRESS)) {
            update(event.registrations());
        } else {
            eventBus.registrationsUpdated(event);
        }
    }

    @Override
    public void registrationsLost() {
        eventBus.registrationsLost();
    }

    private void refresh(Mesh mesh, Cluster cluster, HazelcastCluster manager) {
        if (!mesh.isClosed()) {
            new ContextTimers(mesh.context()).within(REFRESH_INTERVAL, () -> refresh(mesh, cluster, manager));
            noteConnections(mesh, cluster);
            readAhead(cluster, manager);
        }
    }

    private synchronized void noteConnections(Mesh mesh, Cluster cluster) {
        Set<String> members = new HashSet<>(mesh.connected());
        members.removeIf(id -> mesh.helloOf(id)
                .filter(hello -> hello.notices().containsKey(JointStop.NOTICE))
                .isPresent());
        Set<String> now = nodeIds(
                cluster,
                member -> member.localMember() || members.contains(member.getAttribute(MemberAdmission.ID_ATTRIBUTE)));
        if (!now.equals(connectedNodes)) {
            connectedNodes = now;
            if (knowsGateways()) {
                update(gateways.result());
            }
        }
    }

    /** Has one read in flight at most, because each one can block a worker. */
    private synchronized void readAhead(Cluster cluster, HazelcastCluster manager) {
        Set<String> present = nodeIds(cluster, member -> true);
        nodes.keySet().retainAll(present);
        if (gateways.failed()) {
            gateways = manager.readRegistrations(ADDRESS);
        } else if (knowsGateways() && nodes.values().stream().allMatch(Future::isComplete)) {
            nodes.values().removeIf(Future::failed);
            Future<?> previous = Future.succeededFuture();
            for (String node : present) {
                if (!nodes.containsKey(node)) {
                    Future<NodeInfo> read = previous.transform(ended -> manager.readNodeInfo(node));
                    nodes.put(node, read);
                    previous = read;
                }
            }
        }
    }

    private boolean knowsGateways() {
        return gateways.succeeded() && !gateways.result().isEmpty();
    }

    private static Set<String> nodeIds(Cluster cluster, Predicate<Member> which) {
        return cluster.getMembers().stream()
                .filter(which)
                .map(member -> member.getAttribute(NodeMetadata.NODE_ID_ATTRIBUTE))
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }

    /** Tells the event bus under the lock, so that an older list cannot overtake a newer one. */
    private synchronized void update(List<RegistrationInfo> all) {
        // Vert.x also reports a read that failed as an empty list.
        gateways = all.isEmpty() ? Future.failedFuture("to be read again") : Future.succeededFuture(all);
        if (eventBus.wantsUpdatesFor(ADDRESS)) {
            eventBus.registrationsUpdated(new RegistrationUpdateEvent(ADDRESS, reachable(all)));
        }
    }

    private List<RegistrationInfo> reachable(List<RegistrationInfo> all) {
        List<RegistrationInfo> connected = all.stream()
                .filter(gateway -> connectedNodes.contains(gateway.nodeId()))
                .toList();
        return connected.isEmpty() ? all : connected;
    }

    private static <T> Future<T> orCopy(Future<T> read, @Nullable Future<T> copy) {
        if (copy == null) {
            return read;
        }
        return read.timeout(LOOKUP_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .recover(failure -> !read.isComplete() && copy.succeeded() ? copy : read);
    }
}
