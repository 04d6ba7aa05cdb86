package dev.carabiner.internal.consensus.voters;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.PacketSender;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The voters that wait for an operator, because their generation can never commit again. Each
 * notifies all members, so that all name the same survivor, even those that have only just started.
 */
public final class Survivors {
    /** The voter with the longest history has lost the fewest commits. */
    private static final Comparator<Packet.QuorumLost> PROGRESS = Comparator.comparingLong(
                    Packet.QuorumLost::generation)
            .thenComparingInt(Packet.QuorumLost::lastTerm)
            .thenComparingLong(Packet.QuorumLost::lastIndex);

    private final String self;
    private final PeerConnections peers;
    private final PacketSender sender;
    private final Map<String, Report> survivors = new HashMap<>();

    private record Report(Packet.QuorumLost lost, long nanos) {}

    Survivors(String self, PeerConnections peers, PacketSender sender) {
        this.self = self;
        this.peers = peers;
        this.sender = sender;
    }

    /** Notifies all members that this member is a survivor. Call this at each tick while it is. */
    public void announce(Packet.QuorumLost lost, long nowNanos) {
        onQuorumLost(self, lost, nowNanos);
        peers.connected().forEach(id -> sender.send(id, lost));
    }

    public void onQuorumLost(String id, Packet.QuorumLost lost, long nowNanos) {
        survivors.put(id, new Report(lost, nowNanos));
    }

    /** Forgets the survivors that have stopped sending. */
    void expire(long nowNanos) {
        survivors.values().removeIf(report -> nowNanos - report.nanos() >= MemberLiveness.SILENCE_TIMEOUT.toNanos());
    }

    void forget(String id) {
        survivors.remove(id);
    }

    /** Returns the ids of the survivors, the best for {@code --begin-anew} first. */
    public List<String> ids() {
        return survivors.entrySet().stream()
                .sorted(Comparator.comparing(
                                (Map.Entry<String, Report> each) ->
                                        each.getValue().lost(),
                                PROGRESS.reversed())
                        .thenComparing(Map.Entry::getKey))
                .map(Map.Entry::getKey)
                .toList();
    }

    public Optional<String> groupOf(String id) {
        return Optional.ofNullable(survivors.get(id))
                .map(report -> report.lost().group());
    }
}
