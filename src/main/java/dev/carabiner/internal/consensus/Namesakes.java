package dev.carabiner.internal.consensus;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Proves that a voter has ended, although nothing answers at its address: its next life has come
 * back at another one, as a pod of Kubernetes does. The proof is a member with the voter's
 * {@linkplain Contacts#listings listing} that answers a ping sent after the voter was known. An
 * answer to an earlier ping could be from an earlier life.
 *
 * <p>News carry the listings of the voters, because a member may never have met one of them.
 */
final class Namesakes {
    /** How long the listing of a member is kept that is neither heard of nor votes. A seal may name it. */
    private static final Duration FORGET_DELAY = Duration.ofMinutes(1);

    private final String self;
    private final Forming.PacketSender sender;
    private final Map<String, Life> lives = new HashMap<>();
    /** Counts downwards, because {@link LivenessCheck} has the positive numbers. */
    private long lastPing;

    private static final class Life {
        private final String listing;
        /** The last ping that was sent before this life was known. */
        private final long pingBefore;

        private long notedNanos;
        private boolean replaced;

        Life(String listing, long pingBefore) {
            this.listing = listing;
            this.pingBefore = pingBefore;
        }
    }

    Namesakes(String self, Forming.PacketSender sender) {
        this.self = self;
        this.sender = sender;
    }

    /** Takes the listings of the voters that another member knows. */
    void hears(Packet.News news, long nowNanos) {
        news.listings().forEach((id, listing) -> note(id, listing, nowNanos));
    }

    private void note(String id, String listing, long nowNanos) {
        lives.computeIfAbsent(id, first -> new Life(listing, lastPing)).notedNanos = nowNanos;
    }

    /**
     * Asks the namesakes of voters whether they live.
     *
     * @param listed the listings of this member and of connected ones
     */
    void look(List<String> voters, Map<String, String> listed, long nowNanos) {
        listed.forEach((id, listing) -> note(id, listing, nowNanos));
        lives.entrySet()
                .removeIf(life -> !voters.contains(life.getKey())
                        && nowNanos - life.getValue().notedNanos > FORGET_DELAY.toNanos());
        for (String voter : voters) {
            Life life = lives.get(voter);
            if (life != null && listed.containsKey(voter)) {
                life.replaced = false; // Two members have had one listing, and this one is back.
            } else if (life != null && !life.replaced) {
                listed.forEach((id, listing) -> ask(id, listing.equals(life.listing)));
            }
        }
    }

    private void ask(String id, boolean namesake) {
        if (namesake && id.equals(self)) {
            answered(self, --lastPing);
        } else if (namesake) {
            sender.send(id, new Packet.Ping(--lastPing));
        }
    }

    /** A member has answered a ping. All others that had its listing before that ping have ended. */
    void answered(String id, long ping) {
        Life living = lives.get(id);
        for (Life life : lives.values()) {
            life.replaced |=
                    living != null && life != living && life.listing.equals(living.listing) && ping < life.pingBefore;
        }
    }

    boolean isReplaced(String id) {
        Life life = lives.get(id);
        return life != null && life.replaced;
    }

    /** Returns the listings of those voters that have one. */
    Map<String, String> listingsOf(List<String> voters) {
        Map<String, String> listings = new HashMap<>();
        for (String voter : voters) {
            Life life = lives.get(voter);
            if (life != null) {
                listings.put(voter, life.listing);
            }
        }
        return listings;
    }
}
