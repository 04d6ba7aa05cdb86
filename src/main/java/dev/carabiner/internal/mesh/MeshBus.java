package dev.carabiner.internal.mesh;

import dev.carabiner.internal.ports.MemberBus;
import io.vertx.core.buffer.Buffer;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Carries the messages of the lock service over the mesh. Used on the coordination context. */
public final class MeshBus implements MemberBus {
    private static final Logger LOG = System.getLogger(MeshBus.class.getName());

    private final Mesh mesh;
    private final String ownId;
    private final Consumer<Buffer> receiver;
    private final List<Consumer<String>> closeListeners = new ArrayList<>();

    /**
     * Starts to pass messages to {@code receiver}.
     *
     * @param ownId the id of this incarnation of the member
     */
    public MeshBus(Mesh mesh, String ownId, Consumer<Buffer> receiver) {
        this.mesh = mesh;
        this.ownId = ownId;
        this.receiver = receiver;
        mesh.onClosed(id -> closeListeners.forEach(listener -> listener.accept(id)));
        mesh.onMessage(Traffic.LOCKS, (from, message) -> receiver.accept(message));
    }

    @Override
    public void send(String memberId, Buffer message) {
        if (memberId.equals(ownId)) {
            mesh.context().runOnContext(later -> receiver.accept(message));
        } else if (!mesh.send(memberId, Traffic.LOCKS, message)) {
            LOG.log(Level.DEBUG, "the send queue for {0} is full: a message was dropped", memberId);
        }
    }

    @Override
    public boolean allowsShortcut() {
        return true;
    }

    @Override
    public void onClosed(Consumer<String> listener) {
        closeListeners.add(listener);
    }
}
