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
 * {@linkplain Contacts#isListed listed} member with the voter's name. The ping must have been sent
 * after the voter was known, or the pong could come from an earlier incarnation.
 *
 * <p>The voter's own entry of {@code cluster.join} plays no part. While name lookups are stale, the
 * voter may have been found at no entry, or at that of another member. Announcements carry the
 * names of the voters, because a member may never have been connected to one of them.
 *
 * <p>A durable voter has its name in its id. Any member of that name with another id proves that
 * the directory was lost.
 */
public final class Namesakes {
    /** How long a non-voter's name is kept after its last mention. A seal may still name it. */
    private static final Duration FORGET_DELAY = Duration.ofMinutes(1);

    private final String self;
    private final Contacts contacts;
    private final PacketSender sender;
    private final Map<String, Known> lives = new HashMap<>();
    /** Counts downwards, because {@link LivenessCheck} has the positive numbers. */
    private long lastPing;

    private static final class Known {
        private final String name;
        /** The last ping that was sent before this incarnation was known. */
        private final long pingBefore;

        private long notedNanos;
        private boolean replaced;

        Known(String name, long pingBefore) {
            this.name = name;
            this.pingBefore = pingBefore;
        }
    }

    public Namesakes(String self, Contacts contacts, PacketSender sender) {
        this.self = self;
        this.contacts = contacts;
        this.sender = sender;
    }

    /** Records the names of the voters that another member knows. */
    public void hears(Packet.Announcement news, long nowNanos) {
        note(news.names(), nowNanos);
    }

    /** Records names, by the ids of their voters. */
    public void note(Map<String, String> names, long nowNanos) {
        names.forEach((id, name) -> note(id, name, nowNanos));
    }

    private void note(String id, String name, long nowNanos) {
        lives.computeIfAbsent(id, first -> new Known(name, lastPing)).notedNanos = nowNanos;
    }

    /** Pings each connected member that has the name of a disconnected voter. */
    public void look(List<String> voters, long nowNanos) {
        Collection<String> connected = contacts.connected();
        meet(self, nowNanos);
        connected.forEach(id -> meet(id, nowNanos));
        voters.forEach(voter -> VoterIds.nameOf(voter).ifPresent(name -> note(voter, name, nowNanos)));
        lives.entrySet()
                .removeIf(life -> !voters.contains(life.getKey())
                        && nowNanos - life.getValue().notedNanos > FORGET_DELAY.toNanos());
        for (String voter : voters) {
            if (!voter.equals(self) && !connected.contains(voter) && !isReplaced(voter)) {
                if (isNamesake(self, voter)) {
                    answered(self, --lastPing);
                }
                connected.stream()
                        .filter(id -> isNamesake(id, voter))
                        .forEach(id -> sender.send(id, new Packet.Ping(--lastPing)));
            }
        }
    }

    private void meet(String id, long nowNanos) {
        contacts.locationOf(id).ifPresent(location -> {
            note(id, location.name(), nowNanos);
            // A connected member has not ended, even if another one has had its name.
            Objects.requireNonNull(lives.get(id)).replaced = false;
        });
    }

    private boolean isNamesake(String id, String other) {
        return !id.equals(other)
                && nameOf(id).isPresent()
                && nameOf(id).equals(nameOf(other))
                && (VoterIds.isDurable(other) || contacts.isListed(id));
    }

    private Optional<String> nameOf(String id) {
        return Optional.ofNullable(lives.get(id)).map(life -> life.name);
    }

    /** Marks as replaced all that had the sender's name before the ping, if the pong is a proof. */
    public void answered(String id, long ping) {
        lives.forEach((other, life) -> life.replaced |= ping < life.pingBefore && isNamesake(id, other));
    }

    public boolean isReplaced(String id) {
        Known life = lives.get(id);
        return life != null && life.replaced;
    }

    /** Returns the names of those voters whose names are known. */
    public Map<String, String> namesOf(List<String> voters) {
        Map<String, String> names = new HashMap<>();
        voters.forEach(voter -> nameOf(voter).ifPresent(name -> names.put(voter, name)));
        return names;
    }
}
