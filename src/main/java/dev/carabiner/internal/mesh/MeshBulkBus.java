package dev.carabiner.internal.mesh;

import dev.carabiner.internal.ports.BulkBus;
import io.vertx.core.buffer.Buffer;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/** Carries messages over the mesh that are large or can wait. */
public final class MeshBulkBus implements BulkBus {
    /** More members than a cluster has. */
    private static final int LOST_LIMIT = 1_000;

    private final Mesh mesh;
    /**
     * The members whose connection has ended, oldest first. A dead member stays here until newer
     * entries evict it.
     */
    private final Set<String> lost = new LinkedHashSet<>();

    public MeshBulkBus(Mesh mesh) {
        this.mesh = mesh;
    }

    @Override
    public void execute(Runnable task) {
        mesh.context().runOnContext(now -> task.run());
    }

    @Override
    public void receive(Receiver receiver) {
        mesh.onUnreachable(receiver::unreachable);
        mesh.onClosed(memberId -> {
            recordLost(memberId);
            receiver.closed(memberId);
        });
        mesh.onMessage(Traffic.BULK, receiver::message);
    }

    private void recordLost(String memberId) {
        lost.remove(memberId);
        lost.add(memberId);
        if (lost.size() > LOST_LIMIT) {
            lost.remove(lost.iterator().next());
        }
    }

    @Override
    public Optional<String> send(String memberId, Buffer message) {
        // A member that has just joined will be connected soon, so its messages may wait. A member
        // whose connection has ended is probably dead, so the send fails at once.
        if (!mesh.isConnected(memberId) && lost.contains(memberId)) {
            return Optional.of("the connection to it has closed");
        }
        return mesh.send(memberId, Traffic.BULK, message)
                ? Optional.empty()
                : Optional.of("its send queue is full, or this member is leaving (expected: fewer messages in"
                        + " flight; wait for some to complete)");
    }
}
