package dev.carabiner.internal.membership;

import dev.carabiner.Member;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/**
 * Decides in which format the members write: the newest that all of them can. Switches to a newer
 * format only after a delay, so that a member of the old release that was only restarting can still
 * rejoin.
 */
final class CommonFormat {
    private final int own;
    private final Duration delay;
    /** Since when all members can write a newer format than the present one. */
    private OptionalLong sinceNanos = OptionalLong.empty();

    /**
     * @param own the newest format that this member can write
     * @param delay how long to wait before the switch to a newer format
     */
    CommonFormat(int own, Duration delay) {
        this.own = own;
        this.delay = delay;
    }

    /**
     * Returns the format that the register should name.
     *
     * @param seen the newest descriptor that this member knows: if the register was lost, the
     *     members in it may still be alive
     */
    int of(RingDescriptor found, RingDescriptor seen, long nowNanos) {
        List<Member> members = found.members().isEmpty() ? seen.members() : found.members();
        int common = members.stream().mapToInt(Member::format).reduce(own, Math::min);
        if (common <= found.formatInUse()) {
            sinceNanos = OptionalLong.empty();
            return found.formatInUse();
        }
        if (sinceNanos.isEmpty()) {
            sinceNanos = OptionalLong.of(nowNanos);
        }
        // A stored ring has no members either after all have left, and its cluster may still roll back.
        boolean fresh = members.isEmpty() && found.version() == 0;
        boolean over = fresh || nowNanos - sinceNanos.getAsLong() >= delay.toNanos();
        return over ? common : found.formatInUse();
    }
}
