package dev.carabiner.internal.hazelcast;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import dev.carabiner.internal.mesh.Endpoint;
import dev.carabiner.internal.mesh.HazelcastMember;
import dev.carabiner.internal.mesh.Mesh;
import dev.carabiner.internal.vertx.CallerPromise;
import dev.carabiner.internal.vertx.ContextTimers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.spi.cluster.NodeInfo;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tells the mesh which members Hazelcast lists, where Hazelcast finds them as the application has
 * configured it. Each member publishes its id and the address of its mesh: as attributes if they are
 * known before Hazelcast starts, and otherwise as {@link NodeMetadata}.
 */
final class MeshNodes {
    static final String ADDRESS = "carabiner.mesh";
    private static final Duration REFRESH_INTERVAL = Duration.ofMillis(500);

    private final Mesh mesh;
    private final NodeMetadata metadata;

    // Owned by the coordination context.
    private final Map<Member, JsonObject> published = new HashMap<>();
    private Future<?> reading = Future.succeededFuture();

    private MeshNodes(Mesh mesh, NodeMetadata metadata) {
        this.mesh = mesh;
        this.metadata = metadata;
    }

    static NodeInfo describe(NodeInfo eventBus, String memberId, Endpoint mesh) {
        return NodeMetadata.changed(
                eventBus, own -> own.put(MemberAdmission.ID_ATTRIBUTE, memberId).put(ADDRESS, mesh.toString()));
    }

    /** Keeps this member from forming a group of its own before {@link #follow} has found the others. */
    static Future<Void> expect(Vertx vertx, Mesh mesh) {
        return CallerPromise.call(vertx, mesh.context(), () -> {
            mesh.seek(List.of(HazelcastMember.UNKNOWN));
            return Future.succeededFuture();
        });
    }

    /** Follows Hazelcast's list until the mesh closes. Call this once the address of this member is published. */
    static void follow(Mesh mesh, NodeMetadata metadata) {
        mesh.context().runOnContext(now -> new MeshNodes(mesh, metadata).refresh());
    }

    /** Does not wait for the reads, because a member that is cut off blocks them until it is expelled. */
    private void refresh() {
        if (mesh.isClosed()) {
            return;
        }
        new ContextTimers(mesh.context()).within(REFRESH_INTERVAL, this::refresh);
        List<Member> others = tellMesh();
        if (reading.isComplete()) {
            // In turn, so that they block one worker at most.
            others.stream()
                    .filter(this::mayHaveNews)
                    .forEach(other -> reading = reading.transform(ended -> read(other)));
        }
    }

    /** Returns the members that Hazelcast lists. If Hazelcast has ended, the mesh keeps its last list. */
    @CanIgnoreReturnValue
    private List<Member> tellMesh() {
        List<Member> others;
        try {
            others = metadata.others();
        } catch (HazelcastInstanceNotActiveException ended) {
            return List.of();
        }
        published.keySet().retainAll(others);
        mesh.seek(others.stream().filter(this::mayBeOurs).map(this::described).toList());
        return others;
    }

    private boolean mayBeOurs(Member other) {
        return SharedSettings.isCarriedBy(other)
                || !published.containsKey(other)
                || value(other, ADDRESS).isPresent();
    }

    /** On a Hazelcast that its application has started, a member can leave, and another one can come. */
    private boolean mayHaveNews(Member other) {
        HazelcastMember known = described(other);
        return SharedSettings.isCarriedBy(other)
                ? known.address().isEmpty()
                : known.incarnation().filter(mesh::isConnected).isEmpty();
    }

    private Future<?> read(Member other) {
        return metadata.read(other).onSuccess(found -> {
            // A missing entry is no withdrawal: Hazelcast can lose it while its member runs.
            published.put(other, found.orElse(published.getOrDefault(other, new JsonObject())));
            tellMesh();
        });
    }

    private HazelcastMember described(Member other) {
        return new HazelcastMember(
                SharedSettings.shown(other) + " whose mesh port is not known yet",
                value(other, MemberAdmission.ID_ATTRIBUTE),
                value(other, ADDRESS).flatMap(Endpoint::find));
    }

    private Optional<String> value(Member other, String key) {
        return Optional.ofNullable(published.get(other))
                .map(values -> values.getString(key))
                .or(() -> Optional.ofNullable(other.getAttribute(key)));
    }
}
