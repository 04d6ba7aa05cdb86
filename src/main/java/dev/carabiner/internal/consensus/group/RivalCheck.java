package dev.carabiner.internal.consensus.group;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.PacketSender;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationResult;
import java.time.Duration;
import java.util.Optional;

/**
 * Makes another group commit a probe entry, before this member yields to it. An announcement proves
 * nothing: a leader that wakes from a pause still believes that it leads, although its group may
 * have ended long ago.
 */
public final class RivalCheck {
    /** A later reply is no proof, because this member may have stalled meanwhile. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    /** Changes nothing: no member has this id. Every release applies it, even when parked. */
    private static final Operation PROBE = new Operation.Forget("");

    private final PacketSender sender;
    private Optional<Probe> inFlight = Optional.empty();
    /** Counts downwards, because {@code PendingOperations} has the positive numbers. */
    private long lastCall;

    private record Probe(String leader, Generation generation, long sentNanos) {}

    public RivalCheck(PacketSender sender) {
        this.sender = sender;
    }

    /** Sends a probe to the leader of another group, unless a probe is in flight. */
    public void probe(String leader, Generation generation, long nowNanos) {
        if (!isProbing(nowNanos)) {
            inFlight = Optional.of(new Probe(leader, generation, nowNanos));
            sender.send(leader, new Packet.Call(--lastCall, generation.group(), generation.number(), PROBE));
        }
    }

    /** Refuses a probe while this member's own is in flight, or both groups could yield. */
    public boolean refuses(Packet.Call call, long nowNanos) {
        return PROBE.equals(call.operation()) && isProbing(nowNanos);
    }

    private boolean isProbing(long nowNanos) {
        return inFlight.filter(probe -> nowNanos - probe.sentNanos() < TIMEOUT.toNanos())
                .isPresent();
    }

    /** Returns the generation that has just committed the probe; empty for any other reply. */
    public Optional<Generation> onReply(String from, Packet.Reply reply, long nowNanos) {
        if (reply.id() != lastCall || !isProbing(nowNanos)) {
            return Optional.empty();
        }
        Optional<Probe> sent = inFlight.filter(probe -> probe.leader().equals(from));
        end();
        return sent.filter(probe -> reply.result() instanceof OperationResult.Applied)
                .map(Probe::generation);
    }

    /** Forgets the probe in flight, so that its reply has no effect. */
    public void end() {
        inFlight = Optional.empty();
    }
}
