package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.mesh.MeshAccess;
import dev.carabiner.internal.mesh.Traffic;
import dev.carabiner.internal.ports.MemberBus;
import io.vertx.core.buffer.Buffer;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Carries the packets of the consensus over the mesh. A {@code memberId} is an id of the consensus,
 * which {@link MemberIds} maps to an {@code id} of the mesh. Call every method on the coordination
 * context. The receiver and the listeners run there too, and sending never blocks.
 *
 * <p>A packet arrives at most once. It may be lost when a connection ends, which {@link #onClosed}
 * reports. It is lost without notice if the send queue is full, or if one end cannot map the
 * other's id. Packets to one member keep their order, except that those above {@link #BULK_BYTES}
 * have a queue of their own, so smaller ones may overtake them.
 */
final class RegisterBus implements MemberBus {
    private static final Logger LOG = System.getLogger(RegisterBus.class.getName());
    /** A packet above this size carries registers, and must not delay Raft messages. */
    private static final int BULK_BYTES = 256 << 10;

    private final MeshAccess mesh;
    private final MemberIds ids;
    /** The consensus ids of the connected members, by their ids in the mesh. */
    private final Map<String, String> consensusIds = new HashMap<>();

    private final List<Consumer<String>> closeListeners = new ArrayList<>();

    RegisterBus(MeshAccess mesh, MemberIds ids) {
        this.mesh = mesh;
        this.ids = ids;
        mesh.onClosed(id -> {
            ids.closed(id);
            String memberId = consensusIds.remove(id);
            if (memberId != null) {
                closeListeners.forEach(listener -> listener.accept(memberId));
            }
        });
    }

    /** Starts to pass packets to {@code receiver}, with the sender. */
    void listen(BiConsumer<String, Buffer> receiver) {
        BiConsumer<String, Buffer> named = (id, packet) -> {
            // Drops the packet if the sender's address is not known yet. The sender will retry.
            Optional<String> known = Optional.ofNullable(consensusIds.get(id)).or(() -> ids.of(id));
            known.ifPresent(memberId -> {
                consensusIds.put(id, memberId);
                receiver.accept(memberId, packet);
            });
        };
        mesh.onMessage(Traffic.CONSENSUS, named);
        mesh.onMessage(Traffic.REGISTERS, named);
    }

    @Override
    public void send(String memberId, Buffer message) {
        // Drops a packet for a durable member that is not connected: its incarnation is unknown.
        ids.incarnationOf(memberId).ifPresent(incarnation -> send(incarnation.id(), memberId, message));
    }

    private void send(String id, String memberId, Buffer message) {
        consensusIds.put(id, memberId);
        Traffic traffic = message.length() > BULK_BYTES ? Traffic.REGISTERS : Traffic.CONSENSUS;
        if (!mesh.send(id, traffic, message)) {
            LOG.log(Level.DEBUG, "the send queue for {0} is full: a packet was dropped", memberId);
        }
    }

    @Override
    public void onClosed(Consumer<String> listener) {
        closeListeners.add(listener);
    }
}
