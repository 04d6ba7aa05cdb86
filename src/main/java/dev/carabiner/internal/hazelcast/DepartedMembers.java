package dev.carabiner.internal.hazelcast;

import com.hazelcast.cluster.Cluster;
import dev.carabiner.internal.mesh.Hello;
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
import java.util.stream.Stream;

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

    private static final Duration EXPLANATION_DELAY = Duration.ofSeconds(10);
    private static final System.Logger LOG = System.getLogger(DepartedMembers.class.getName());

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

    /**
     * Names the members that hold up this join of Hazelcast, once, if it takes long. Hazelcast admits a
     * member only when that has reached all others, and a frozen one accepts no connection.
     */
    static Future<Void> explainWait(Mesh mesh, Future<Void> join) {
        mesh.context().runOnContext(now -> explainLater(mesh, join));
        return join;
    }

    private static void explainLater(Mesh mesh, Future<Void> join) {
        new ContextTimers(mesh.context()).within(EXPLANATION_DELAY, () -> {
            if (join.isComplete() || mesh.isClosed()) {
                return;
            }
            List<String> silent = lostByAll(mesh);
            if (silent.isEmpty()) {
                explainLater(mesh, join);
            } else {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "waiting for Hazelcast to expel the silent member at {0}, which takes cluster.expelAfter."
                                + " To join sooner, end that process",
                        String.join(", ", silent));
            }
        });
    }

    /** A member that only some have lost may be well. */
    private static List<String> lostByAll(Mesh mesh) {
        return mesh.connected().stream()
                .flatMap(id -> mesh.helloOf(id).stream())
                .filter(hello -> hello.notices().containsKey(SeedChoice.NOTICE))
                .map(DepartedMembers::listedBy)
                .reduce((some, others) -> some.stream().filter(others::contains).toList())
                .orElse(List.of());
    }

    private static List<String> listedBy(Hello hello) {
        return Stream.of(hello.notices().getOrDefault(NOTICE, "").split(",", -1))
                .filter(address -> !address.isEmpty())
                .toList();
    }

    private static boolean mayBeListed(Mesh mesh) {
        return mesh.connected().stream()
                .anyMatch(id -> mesh.helloOf(id)
                        .map(DepartedMembers::listedBy)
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
