package dev.carabiner.internal.hazelcast;

import com.hazelcast.cluster.Cluster;
import dev.carabiner.internal.mesh.Mesh;
import dev.carabiner.internal.vertx.CallerPromise;
import dev.carabiner.internal.vertx.ContextTimers;
import dev.carabiner.internal.vertx.Polls;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Keeps a restarted member from starting Hazelcast while the others still list its last incarnation.
 * When they remove that one, they close all connections to its address, also the new ones, and the
 * start then waits for lost responses for minutes. So each member says over the mesh which members
 * Hazelcast lists although they are not connected.
 */
final class DepartedMembers {
    private static final String NOTICE = "departed";
    /** How many addresses fit into a hello beside the other notices. */
    private static final int ADDRESS_LIMIT = 4;

    private static final Duration REFRESH_INTERVAL = Duration.ofMillis(200);
    /** Hazelcast removes a member about a second after its port has begun to refuse connections. */
    private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(5);

    private final Mesh mesh;
    private final Cluster cluster;

    // Owned by the coordination context.
    private String announced = "";

    private DepartedMembers(Mesh mesh, Cluster cluster) {
        this.mesh = mesh;
        this.cluster = cluster;
    }

    /** Keeps the notice of this member current, until the mesh closes. */
    static void announce(Mesh mesh, Cluster cluster) {
        DepartedMembers departed = new DepartedMembers(mesh, cluster);
        mesh.context().runOnContext(now -> {
            mesh.onClosed(id -> departed.refresh());
            departed.tick();
        });
    }

    /** Waits, for some seconds at most, until no connected member lists an earlier one at the address of this mesh. */
    static Future<Void> awaitRemoval(Vertx vertx, Mesh mesh) {
        long sinceNanos = System.nanoTime();
        return CallerPromise.call(
                vertx,
                mesh.context(),
                () -> Polls.until(
                        vertx,
                        () -> !mayBeListed(mesh) || System.nanoTime() - sinceNanos >= REMOVAL_TIMEOUT.toNanos()));
    }

    private static boolean mayBeListed(Mesh mesh) {
        return mesh.connected().stream()
                .anyMatch(id -> mesh.helloOf(id)
                        .map(hello ->
                                List.of(hello.notices().getOrDefault(NOTICE, "").split(",", -1)))
                        .map(addresses -> addresses.contains(mesh.address().toString()))
                        .orElse(true));
    }

    private void tick() {
        if (!mesh.isClosed()) {
            new ContextTimers(mesh.context()).within(REFRESH_INTERVAL, this::tick);
            refresh();
        }
    }

    private void refresh() {
        String addresses = cluster.getMembers().stream()
                .filter(member -> !member.localMember() && SharedSettings.isCarriedBy(member))
                .filter(member -> !mesh.isConnected(member.getAttribute(MemberAdmission.ID_ATTRIBUTE)))
                .map(member -> member.getAttribute(MemberMesh.ADDRESS_ATTRIBUTE))
                .filter(Objects::nonNull)
                .limit(ADDRESS_LIMIT)
                .collect(Collectors.joining(","));
        if (!addresses.equals(announced) && !mesh.isClosed()) {
            announced = addresses;
            mesh.setNotice(NOTICE, addresses);
        }
    }
}
