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
 * Proves that a voter has ended, although nothing answers at its address: its next life has come
 * back at another one, as a pod of Kubernetes does. The proof is a {@linkplain Contacts#isListed
 * listed} member with the voter's name that answers a ping sent after the voter was known. An answer
 * to an earlier ping could be from an earlier life.
 *
 * <p>The voter's own entry of {@code cluster.join} plays no part. While name lookups are stale, it
 * may have been found at none, or at that of another member. News carry the names of the voters,
 * because a member may never have met one of them.
 *
 * <p>A durable voter has its name in its id. Any member of that name with another id is the proof:
 * the directory was lost.
 */
public final class Namesakes {
    /** How long the name of a member is kept that is neither heard of nor votes. A seal may name it. */
    private static final Duration FORGET_DELAY = Duration.ofMinutes(1);

    private final String self;
    private final Contacts contacts;
    private final PacketSender sender;
    private final Map<String, Known> lives = new HashMap<>();
    /** Counts downwards, because {@link LivenessCheck} has the positive numbers. */
    private long lastPing;

    private static final class Known {
        private final String name;
        /** The last ping that was sent before this life was known. */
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

    /** Takes the names of the voters that another member knows. */
    public void hears(Packet.News news, long nowNanos) {
        note(news.names(), nowNanos);
    }

    /** Takes names by the ids of their voters. */
    public void note(Map<String, String> names, long nowNanos) {
        names.forEach((id, name) -> note(id, name, nowNanos));
    }

    private void note(String id, String name, long nowNanos) {
        lives.computeIfAbsent(id, first -> new Known(name, lastPing)).notedNanos = nowNanos;
    }

    /** Asks the namesakes of voters whether they live. */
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
            // A member that is here has not ended, even if two have had its name.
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

    /** A member has answered a ping. If it is listed, all others that had its name before that ping have ended. */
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
