package dev.carabiner.internal.hazelcast;

import dev.carabiner.internal.mesh.Endpoint;
import dev.carabiner.internal.mesh.Mesh;
import dev.carabiner.internal.vertx.CallerPromise;
import dev.carabiner.internal.vertx.ContextTimers;
import dev.carabiner.internal.vertx.Contexts;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxException;
import io.vertx.core.json.JsonObject;
import io.vertx.core.spi.cluster.NodeInfo;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Lets the meshes of members find each other where Hazelcast finds the members, as the application
 * has configured it. Each member adds the address of its mesh to what Vert.x tells the others of
 * its event bus. Addresses are only dialled.
 */
final class MeshNodes {
    private static final String ADDRESS = "carabiner.mesh";
    private static final Duration REFRESH_INTERVAL = Duration.ofMillis(500);

    private final Vertx vertx;
    private final Mesh mesh;
    private final Supplier<List<String>> nodes;
    private final BiConsumer<String, Completable<NodeInfo>> infos;
    private final Map<String, Endpoint> known = new HashMap<>();

    private MeshNodes(
            Vertx vertx, Mesh mesh, Supplier<List<String>> nodes, BiConsumer<String, Completable<NodeInfo>> infos) {
        this.vertx = vertx;
        this.mesh = mesh;
        this.nodes = nodes;
        this.infos = infos;
    }

    static NodeInfo describe(NodeInfo eventBus, Endpoint mesh) {
        return with(eventBus, ADDRESS, mesh.toString());
    }

    static NodeInfo with(NodeInfo eventBus, String key, Object value) {
        JsonObject metadata = Optional.ofNullable(eventBus.metadata())
                .map(JsonObject::copy)
                .orElseGet(JsonObject::new)
                .put(key, value);
        return new NodeInfo(eventBus.host(), eventBus.port(), metadata);
    }

    /** Keeps this member from forming a group of its own before {@link #follow} has found the others. */
    static Future<Void> expect(Vertx vertx, Mesh mesh) {
        return CallerPromise.call(vertx, mesh.context(), () -> {
            mesh.expectAddresses();
            return Future.succeededFuture();
        });
    }

    /**
     * Has the mesh look for all members of the cluster, also for those that come later. Call this once
     * the address of this member is published: of two that start together, at least one then sees the other.
     *
     * @param nodes returns the ids of all nodes
     * @param infos looks up what Vert.x knows of a node
     */
    static void follow(
            Vertx vertx, Mesh mesh, Supplier<List<String>> nodes, BiConsumer<String, Completable<NodeInfo>> infos) {
        mesh.context().runOnContext(now -> new MeshNodes(vertx, mesh, nodes, infos).refresh());
    }

    private void refresh() {
        if (mesh.isClosed()) {
            return;
        }
        Future.succeededFuture()
                .compose(now -> readAll())
                .onSuccess(all -> mesh.seek(known.values()))
                .onComplete(ended -> {
                    var unused = new ContextTimers(mesh.context()).within(REFRESH_INTERVAL, this::refresh);
                });
    }

    private Future<?> readAll() {
        List<String> present = nodes.get();
        known.keySet().retainAll(present);
        return Future.join(present.stream()
                // A member of Hazelcast without Vert.x has no id.
                .filter(node -> node != null && !known.containsKey(node))
                .map(this::read)
                .toList());
    }

    private Future<?> read(String node) {
        Promise<NodeInfo> info = Contexts.promise(vertx);
        infos.accept(node, info);
        return info.future()
                .onSuccess(found -> Optional.ofNullable(found.metadata())
                        .map(metadata -> metadata.getString(ADDRESS))
                        .flatMap(Endpoint::find)
                        .ifPresent(address -> known.put(node, address)))
                // That is how Vert.x says that the node has published nothing yet.
                .recover(failure ->
                        failure instanceof VertxException ? Future.succeededFuture() : Future.failedFuture(failure));
    }
}
