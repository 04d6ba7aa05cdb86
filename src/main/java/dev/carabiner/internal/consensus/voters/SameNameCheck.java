package dev.carabiner.internal.consensus.voters;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.PacketSender;
import dev.carabiner.internal.consensus.state.VoterIds;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Proves that a voter has ended, although nothing responds at its address: its next incarnation
 * runs at another address, as a Kubernetes pod does. The proof is a pong from a
 * {@linkplain PeerConnections#isListed listed} member with the voter's name. The ping must have been sent
 * after the voter was known, or the pong could come from an earlier incarnation.
 *
 * <p>The voter's own entry of {@code cluster.join} plays no part. While name lookups are stale, the
 * voter may have been found at no entry, or at that of another member. Announcements carry the
 * names of the voters, because a member may never have been connected to one of them.
 *
 * <p>A durable voter has its name in its id. Any member of that name with another id proves that
 * the directory was lost.
 */
public final class SameNameCheck {
    /** How long a non-voter's name is kept after its last mention. A seal may still name it. */
    private static final Duration FORGET_DELAY = Duration.ofMinutes(1);

    private final String self;
    private final PeerConnections peers;
    private final PacketSender sender;
    private final Map<String, NamedIncarnation> incarnations = new HashMap<>();
    /** Counts downwards, because {@link LivenessCheck} has the positive numbers. */
    private long lastPing;

    private static final class NamedIncarnation {
        private final String name;
        /** The last ping that was sent before this incarnation was known. */
        private final long pingBefore;

        private long mentionedNanos;
        private boolean replaced;

        NamedIncarnation(String name, long pingBefore) {
            this.name = name;
            this.pingBefore = pingBefore;
        }
    }

    public SameNameCheck(String self, PeerConnections peers, PacketSender sender) {
        this.self = self;
        this.peers = peers;
        this.sender = sender;
    }

    /** Records the names of the voters that another member knows. */
    public void onAnnouncement(Packet.Announcement announcement, long nowNanos) {
        remember(announcement.names(), nowNanos);
    }

    /** Records names, by the ids of their voters. */
    public void remember(Map<String, String> names, long nowNanos) {
        names.forEach((id, name) -> remember(id, name, nowNanos));
    }

    private void remember(String id, String name, long nowNanos) {
        incarnations.computeIfAbsent(id, first -> new NamedIncarnation(name, lastPing)).mentionedNanos = nowNanos;
    }

    /** Pings each connected member that has the name of a disconnected voter. */
    public void tick(List<String> voters, long nowNanos) {
        Collection<String> connected = peers.connected();
        rememberConnected(self, nowNanos);
        connected.forEach(id -> rememberConnected(id, nowNanos));
        voters.forEach(voter -> VoterIds.nameOf(voter).ifPresent(name -> remember(voter, name, nowNanos)));
        incarnations
                .entrySet()
                .removeIf(incarnation -> !voters.contains(incarnation.getKey())
                        && nowNanos - incarnation.getValue().mentionedNanos > FORGET_DELAY.toNanos());
        for (String voter : voters) {
            if (!voter.equals(self) && !connected.contains(voter) && !isReplaced(voter)) {
                if (isSameNameSuccessor(self, voter)) {
                    onPong(self, --lastPing);
                }
                connected.stream()
                        .filter(id -> isSameNameSuccessor(id, voter))
                        .forEach(id -> sender.send(id, new Packet.Ping(--lastPing)));
            }
        }
    }

    private void rememberConnected(String id, long nowNanos) {
        peers.locationOf(id).ifPresent(location -> {
            remember(id, location.name(), nowNanos);
            // A connected member has not ended, even if another one has had its name.
            Objects.requireNonNull(incarnations.get(id)).replaced = false;
        });
    }

    private boolean isSameNameSuccessor(String id, String other) {
        return !id.equals(other)
                && nameOf(id).isPresent()
                && nameOf(id).equals(nameOf(other))
                && (VoterIds.isDurable(other) || peers.isListed(id));
    }

    private Optional<String> nameOf(String id) {
        return Optional.ofNullable(incarnations.get(id)).map(incarnation -> incarnation.name);
    }

    /** Marks as replaced all that had the sender's name before the ping, if the pong is a proof. */
    public void onPong(String id, long ping) {
        incarnations.forEach((other, incarnation) ->
                incarnation.replaced |= ping < incarnation.pingBefore && isSameNameSuccessor(id, other));
    }

    public boolean isReplaced(String id) {
        NamedIncarnation incarnation = incarnations.get(id);
        return incarnation != null && incarnation.replaced;
    }

    /** Returns the names of those voters whose names are known. */
    public Map<String, String> namesOf(List<String> voters) {
        Map<String, String> names = new HashMap<>();
        voters.forEach(voter -> nameOf(voter).ifPresent(name -> names.put(voter, name)));
        return names;
    }
}
