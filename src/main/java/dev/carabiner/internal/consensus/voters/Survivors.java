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
    private final Contacts contacts;
    private final PacketSender sender;
    private final Map<String, Heard> survivors = new HashMap<>();

    private record Heard(Packet.QuorumLost lost, long nanos) {}

    Survivors(String self, Contacts contacts, PacketSender sender) {
        this.self = self;
        this.contacts = contacts;
        this.sender = sender;
    }

    /** Notifies all members that this member is a survivor. Call this at each tick while it is. */
    public void announce(Packet.QuorumLost lost, long nowNanos) {
        heard(self, lost, nowNanos);
        contacts.connected().forEach(id -> sender.send(id, lost));
    }

    public void heard(String id, Packet.QuorumLost lost, long nowNanos) {
        survivors.put(id, new Heard(lost, nowNanos));
    }

    /** Forgets the survivors that have stopped sending. */
    void look(long nowNanos) {
        survivors.values().removeIf(heard -> nowNanos - heard.nanos() >= MemberLiveness.SILENCE_TIMEOUT.toNanos());
    }

    void forget(String id) {
        survivors.remove(id);
    }

    /** Returns the ids of the survivors, the best for {@code --begin-anew} first. */
    public List<String> ids() {
        return survivors.entrySet().stream()
                .sorted(Comparator.comparing(
                                (Map.Entry<String, Heard> each) ->
                                        each.getValue().lost(),
                                PROGRESS.reversed())
                        .thenComparing(Map.Entry::getKey))
                .map(Map.Entry::getKey)
                .toList();
    }

    public Optional<String> groupOf(String id) {
        return Optional.ofNullable(survivors.get(id)).map(heard -> heard.lost().group());
    }
}
