package dev.carabiner.campaigns.live;

import dev.carabiner.sim.locks.Call;
import dev.carabiner.sim.locks.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One fault, from blow to recovery. Times are true times, in nanoseconds since the beginning.
 *
 * @param shards the shards of the members that could no longer serve; all shards if the fault hit
 *     no member in particular
 * @param hitNanos when the members that could no longer serve were hit; empty if the fault hit no
 *     member in particular
 * @param healedNanos when the fault had been undone
 * @param servedNanos when all members and shards served again; empty if not within the bound
 * @param wholeNanos when all Raft members were back; empty if not within the bound
 * @param cutOff members that were running, but on a side without a majority in any Raft group
 * @param minority their answers to requests for otherwise unused locks
 */
record Strike(
        int number,
        Fault fault,
        String what,
        Set<Integer> shards,
        long fromNanos,
        Optional<Long> hitNanos,
        long healedNanos,
        Optional<Long> servedNanos,
        Optional<Long> wholeNanos,
        Set<String> cutOff,
        List<MinorityWatch.Answer> minority) {
    /** Requests that were in flight when a cut was made may still be answered within this time. */
    static final long SETTLED_NANOS = 1_000_000_000L;

    /** The time within which a member without a majority tells its callers. */
    private static final long REFUSAL_NANOS = 2_000_000_000L;

    /** The end of the time in which effects of this strike count. */
    long untilNanos() {
        return servedNanos.orElse(healedNanos + Recovery.SERVING_BOUND.toNanos());
    }

    /** Whether all served again and all Raft members were back, within the bounds. */
    boolean isOver() {
        return servedNanos.isPresent() && wholeNanos.isPresent();
    }

    /** Locks that were granted by a member while it was cut off. */
    List<MinorityWatch.Answer> minorityGrants() {
        return minority.stream()
                .filter(answer -> answer.isGrant() && answer.answeredNanos() < healedNanos)
                .toList();
    }

    /**
     * Requests that were not answered {@code unavailable} in time, though the cut lasted
     * long enough.
     */
    List<MinorityWatch.Answer> lateRefusals() {
        return minority.stream()
                .filter(answer -> answer.sentNanos() + REFUSAL_NANOS < healedNanos)
                .filter(answer -> !answer.code().equals("unavailable") || answer.nanos() > REFUSAL_NANOS)
                .toList();
    }

    /**
     * Whether a member granted a request although it had been cut off since before the
     * request was sent.
     */
    boolean isForbidden(Call call) {
        return cutOff.contains(call.member)
                && call.heard(Outcome.OK)
                && call.sentNanos > hitNanos.orElse(fromNanos) + SETTLED_NANOS
                && call.receivedNanos.orElseThrow() < healedNanos;
    }
}
