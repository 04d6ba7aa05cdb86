package dev.carabiner.internal.consensus.voters;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.PacketSender;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * Asks members whether they live, just before a seal names them as voters.
 *
 * <p>A seal cannot be taken back, and a member that died a moment ago still counts as here. If the
 * leader named such a member while others leave, those left alive might be too few to go on, and
 * the registers were lost.
 */
public final class LivenessCheck {
    /** How long members may take to answer. */
    public static final Duration TIMEOUT = Duration.ofMillis(500);

    private final PacketSender sender;
    private long number;
    private long begunNanos;
    private Set<String> called = Set.of();
    private Set<String> missing = Set.of();

    public LivenessCheck(PacketSender sender) {
        this.sender = sender;
    }

    /**
     * Whether all these members have answered a call for exactly them. If not, asks those that are
     * missing. An answer counts once: the next decision needs another call.
     */
    public boolean isComplete(Set<String> members, long nowNanos) {
        if (!called.equals(members)) {
            called = Set.copyOf(members);
            missing = new HashSet<>(members);
            begunNanos = nowNanos;
            number++;
        }
        if (missing.isEmpty()) {
            end();
            return true;
        }
        missing.forEach(id -> sender.send(id, new Packet.Ping(number)));
        return false;
    }

    /**
     * A member has answered. Returns whether it was the last one that was missing. A late answer does
     * not count: this member may have stood still, and the other one may have died meanwhile.
     */
    public boolean answered(String id, long call, long nowNanos) {
        return call == number
                && nowNanos - begunNanos < TIMEOUT.toNanos()
                && missing.contains(id)
                && missing.remove(id)
                && missing.isEmpty();
    }

    /**
     * Ends the call if it has lasted too long. Returns the members that have not answered; empty if
     * it goes on.
     */
    public Set<String> expire(long nowNanos) {
        if (missing.isEmpty() || nowNanos - begunNanos < TIMEOUT.toNanos()) {
            return Set.of();
        }
        Set<String> silent = missing;
        end();
        return silent;
    }

    /** Forgets the call that is under way. */
    public void end() {
        called = Set.of();
        missing = Set.of();
    }
}
