package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.mesh.Mesh;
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

/** Carries the packets of the consensus over the mesh. Used on its context. */
final class RegisterBus implements MemberBus {
    private static final Logger LOG = System.getLogger(RegisterBus.class.getName());
    /** Longer packets carry registers to another member, and must not delay the others. */
    private static final int LONG = 256 << 10;

    private final Mesh mesh;
    private final MemberIds ids;
    /** How the consensus names the lives that are connected, by their ids. */
    private final Map<String, String> names = new HashMap<>();

    private final List<Consumer<String>> closeListeners = new ArrayList<>();

    RegisterBus(Mesh mesh, MemberIds ids) {
        this.mesh = mesh;
        this.ids = ids;
        mesh.onClosed(id -> {
            ids.closed(id);
            String name = names.remove(id);
            if (name != null) {
                closeListeners.forEach(listener -> listener.accept(name));
            }
        });
    }

    /** Starts to pass packets to {@code receiver}, with the sender. */
    void listen(BiConsumer<String, Buffer> receiver) {
        BiConsumer<String, Buffer> named = (id, packet) -> {
            // A member that has not said its address yet will repeat the packet.
            Optional<String> from = Optional.ofNullable(names.get(id)).or(() -> ids.of(id));
            from.ifPresent(name -> {
                names.put(id, name);
                receiver.accept(name, packet);
            });
        };
        mesh.onMessage(Traffic.CONSENSUS, named);
        mesh.onMessage(Traffic.REGISTERS, named);
    }

    @Override
    public void send(String memberId, Buffer message) {
        // Nothing waits for a durable member that is not connected: its process is not known.
        ids.lifeOf(memberId).ifPresent(life -> send(life.id(), memberId, message));
    }

    private void send(String id, String memberId, Buffer message) {
        names.put(id, memberId);
        Traffic traffic = message.length() > LONG ? Traffic.REGISTERS : Traffic.CONSENSUS;
        if (!mesh.send(id, traffic, message)) {
            LOG.log(Level.DEBUG, "the send queue for {0} is full: a packet was dropped", memberId);
        }
    }

    @Override
    public void onClosed(Consumer<String> listener) {
        closeListeners.add(listener);
    }
}
