package dev.carabiner.internal.lock.coordinator;

import dev.carabiner.Member;
import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.Shards;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.ports.SharedRing;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What the calls for one shard share: who owns the shard, and whether that owner replies. */
final class ShardRoute {
    final LockPorts ports;
    final SharedRing ring;
    final CommandOutbox outbox;

    // An owner lets renewals pass releases, and both pass other commands. So each kind has its own order.
    private final LossProbe renewals = new LossProbe();
    private final LossProbe releases = new LossProbe();
    final LossProbe otherCommands = new LossProbe();

    private final int shard;
    private final Runnable onNewOwner;

    // Owned by the coordination context.
    /** When the first attempt after the last reply was made. Empty if there was none. */
    OptionalLong silentSinceNanos = OptionalLong.empty();

    boolean closed;
    private Optional<String> owner = Optional.empty();
    private @Nullable RingView viewOfOwner;
    /** The version of the ring under which a member has last announced its claim. */
    private long claimedVersion;

    /** @param onNewOwner runs when the owner changes without a new ring */
    ShardRoute(int shard, LockPorts ports, SharedRing ring, CommandOutbox outbox, Runnable onNewOwner) {
        this.onNewOwner = onNewOwner;
        this.shard = shard;
        this.ports = ports;
        this.ring = ring;
        this.outbox = outbox;
    }

    /**
     * Returns the id of the member that owns the shard according to the ring, or to a newer claim. A
     * member that hands over in turns remains the owner until it is known to have done so.
     */
    Optional<String> owner() {
        followRing();
        return owner;
    }

    @SuppressWarnings("ReferenceEquality") // A view is immutable, and comparing two costs more than a lookup.
    void followRing() {
        RingView view = ring.view();
        if (view != viewOfOwner && view.version() >= claimedVersion) {
            viewOfOwner = view;
            owner = owner.filter(view::handsOverInTurns).or(this::namedOwner);
        }
    }

    /** Takes the word of a member with a newer ring. If it is wrong, it replies {@code moved}. */
    void claimedBy(String member, long ringVersion) {
        if (ringVersion > Math.max(claimedVersion, ring.view().version())) {
            claimedVersion = ringVersion;
            changeOwner(Optional.of(member));
        } else {
            owner().filter(former -> !former.equals(member)).ifPresent(this::notServedBy);
        }
    }

    /** Returns to the owner that the ring names, if the calls still go to this member. */
    void notServedBy(String member) {
        if (owner().equals(Optional.of(member)) && ring.view().handsOverInTurns(member)) {
            changeOwner(namedOwner());
        }
    }

    private Optional<String> namedOwner() {
        return Shards.owner(ring.view(), shard).map(Member::id);
    }

    private void changeOwner(Optional<String> next) {
        owner = next;
        onNewOwner.run();
    }

    /** Whether the shard has no owner, or its owner has replied to no attempt for {@code time}. */
    boolean isSilentFor(Duration time) {
        return owner().isEmpty()
                || (silentSinceNanos.isPresent()
                        && ports.ticker().nanoTime() - silentSinceNanos.getAsLong() >= time.toNanos());
    }

    LossProbe probeOf(LockCommand command) {
        if (command instanceof LockCommand.Renewal) {
            return renewals;
        }
        return command instanceof LockCommand.RenewalOrRelease ? releases : otherCommands;
    }

    boolean hasOverdueAttempts() {
        return renewals.hasOverdue() || releases.hasOverdue() || otherCommands.hasOverdue();
    }

    /** Retries the attempts that are known to be lost, in the order in which they were sent. */
    void retryLostAttempts() {
        Map<Long, Runnable> lost = new TreeMap<>(renewals.lost());
        lost.putAll(releases.lost());
        lost.putAll(otherCommands.lost());
        lost.values().forEach(Runnable::run);
    }
}
