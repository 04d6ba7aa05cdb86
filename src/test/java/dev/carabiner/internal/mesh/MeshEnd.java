package dev.carabiner.internal.mesh;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.internal.mesh.MeshSettings.Seed;
import dev.carabiner.internal.vertx.SystemTicker;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.VertxInternal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** One member's end of a mesh, for tests. Its methods may be called from any thread. */
final class MeshEnd {
    final List<String> messages = new CopyOnWriteArrayList<>();
    final List<String> closed = new CopyOnWriteArrayList<>();
    private final Mesh mesh;

    private MeshEnd(Vertx vertx, MeshSettings settings) throws Exception {
        this.mesh =
                Mesh.open((VertxInternal) vertx, settings, new SystemTicker()).await(10, TimeUnit.SECONDS);
        mesh.context().runOnContext(now -> {
            for (Traffic traffic : Traffic.values()) {
                mesh.onMessage(traffic, (from, message) -> message(from, traffic, message));
            }
            mesh.onClosed(closed::add);
        });
    }

    /** A member whose name is also its id, unless another one has the name. */
    static MeshEnd open(Vertx vertx, String name, String id, Map<String, String> agreed, List<Seed> seeds)
            throws Exception {
        return open(vertx, name, id, agreed, seeds, 0);
    }

    static MeshEnd open(Vertx vertx, String name, String id, Map<String, String> agreed, List<Seed> seeds, int port)
            throws Exception {
        return open(vertx, name, id, agreed, seeds, port, MeshSettings.Sockets.inClearText());
    }

    static MeshEnd open(
            Vertx vertx,
            String name,
            String id,
            Map<String, String> agreed,
            List<Seed> seeds,
            int port,
            MeshSettings.Sockets sockets)
            throws Exception {
        return new MeshEnd(
                vertx,
                new MeshSettings(
                        address -> Hello.of("test", name, id, agreed),
                        "127.0.0.1",
                        "127.0.0.1",
                        port,
                        1,
                        Duration.ofMillis(100),
                        Duration.ofMillis(500),
                        seeds,
                        sockets));
    }

    Mesh mesh() {
        return mesh;
    }

    /** Lets this member connect to these, whose names are their ids. */
    void connectTo(String name, MeshEnd other) throws Exception {
        connectTo(name, name, other);
    }

    void connectTo(String id, String name, MeshEnd other) throws Exception {
        run(() -> {
            mesh.connectTo(List.of(new Peer(id, name, other.mesh().address())));
            return name;
        });
    }

    boolean send(String to, Traffic traffic, Buffer message) throws Exception {
        return run(() -> mesh.send(to, traffic, message));
    }

    Set<String> connected() {
        try {
            return run(mesh::connected);
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }

    List<DiscoveredMember> neighbours() {
        try {
            return run(mesh::discoveredMembers);
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }

    void close() throws Exception {
        run(mesh::close).await(10, TimeUnit.SECONDS);
    }

    @CanIgnoreReturnValue
    <T> T run(Callable<T> work) throws Exception {
        Promise<T> done = Promise.promise();
        mesh.context().runOnContext(here -> {
            try {
                done.complete(work.call());
            } catch (Exception failure) {
                done.fail(failure);
            }
        });
        return done.future().await(10, TimeUnit.SECONDS);
    }

    private void message(String memberId, Traffic traffic, Buffer message) {
        if (message.toString().equals("bug")) {
            throw new IllegalStateException("meant to fail");
        }
        String text = message.length() > 100 ? message.length() + " bytes" : message.toString();
        messages.add(memberId + " " + traffic + " " + text);
    }
}
