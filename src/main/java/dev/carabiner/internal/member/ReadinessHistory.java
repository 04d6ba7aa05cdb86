package dev.carabiner.internal.member;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/**
 * What the readiness of a member has been so far. A load balancer takes a member out that is not
 * ready. If all members lost their majority at one moment and said so, clients would find no server
 * at all instead of a response that says when to try again. So a member that was ready once stays
 * ready, unless it alone fails. Pure.
 *
 * @param served whether this member was able to do its work at some time
 * @param aloneSinceNanos since when it cannot do its work while other members can
 */
record ReadinessHistory(boolean served, OptionalLong aloneSinceNanos) {
    /**
     * How long a member may fail alone before clients are sent elsewhere. It repairs most
     * faults itself.
     */
    static final Duration TOLERANCE = Duration.ofSeconds(30);

    /** The record of a member that has just started. */
    static final ReadinessHistory NEW = new ReadinessHistory(false, OptionalLong.empty());

    /**
     * Records a check.
     *
     * @param works whether the member can do its work
     * @param othersWork whether other members can, as far as this one knows
     */
    ReadinessHistory after(boolean works, boolean othersWork, long nowNanos) {
        if (works || !othersWork) {
            return new ReadinessHistory(served || works, OptionalLong.empty());
        }
        return new ReadinessHistory(served, OptionalLong.of(aloneSinceNanos.orElse(nowNanos)));
    }

    /** Returns the obstacles if they make this member not ready, and otherwise an empty list. */
    List<String> reasonsNotReady(List<String> obstacles, long nowNanos) {
        boolean tolerated = aloneSinceNanos.isEmpty() || nowNanos - aloneSinceNanos.getAsLong() < TOLERANCE.toNanos();
        return served && tolerated ? List.of() : obstacles;
    }
}
