package dev.carabiner.internal.membership;

import dev.carabiner.Member;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/**
 * Decides in which format the members write: the newest that all of them can. Goes over to a
 * newer one only after a while. Until then, a member of the old release may come back that had
 * only been restarted.
 */
final class CommonFormat {
    private final int own;
    private final Duration delay;
    /** Since when all members can write a newer format than the present one. */
    private OptionalLong sinceNanos = OptionalLong.empty();

    /**
     * @param own the newest format that this member can write
     * @param delay after which the members go over to a newer one
     */
    CommonFormat(int own, Duration delay) {
        this.own = own;
        this.delay = delay;
    }

    /**
     * Returns the format that should stand in the register.
     *
     * @param seen the newest descriptor that this member knows: if the register was lost, those
     *     members may live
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
