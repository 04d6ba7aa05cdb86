package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The soft state that a former owner sends to its successor, so that callers do not notice an
 * orderly change of owner.
 *
 * @param waits the waits, each with the coordinator that reclaimed it last
 * @param ended the tombstones, newest first, with their age instead of a time, since no two members
 *     share a clock
 * @param graceMillis the rest of the grace period; 0 if there is none
 */
public record SoftTransfer(List<MovedWait> waits, List<MovedEnd> ended, long graceMillis) {
    public SoftTransfer {
        waits = List.copyOf(waits);
        ended = List.copyOf(ended);
    }

    /** One wait. */
    public record MovedWait(LockCommand.Wait what, String coordinator) {}

    /** One tombstone. */
    public record MovedEnd(
            LeaseKey key,
            String subject,
            LeaseTombstone.End end,
            Optional<FencingToken> token,
            String holder,
            List<InvocationId> invocations,
            long ageMillis) {
        public MovedEnd {
            invocations = List.copyOf(invocations);
        }

        static MovedEnd of(LeaseTombstone ended, long nowNanos) {
            return new MovedEnd(
                    ended.key(),
                    ended.subject(),
                    ended.end(),
                    ended.token(),
                    ended.holder(),
                    ended.invocations(),
                    (nowNanos - ended.atNanos()) / 1_000_000);
        }

        LeaseTombstone toEnded(long nowNanos) {
            return new LeaseTombstone(key, subject, end, token, holder, invocations, nowNanos - ageMillis * 1_000_000);
        }
    }

    /**
     * Splits this into parts of at most {@code limit} elements. The waits come first: no grant may
     * overtake them, whereas a lost tombstone matters only to a late copy of a request.
     */
    public List<SoftTransfer> inParts(int most) {
        List<SoftTransfer> parts = new ArrayList<>();
        for (int from = 0; from < waits.size(); from += most) {
            List<MovedWait> some = waits.subList(from, Math.min(waits.size(), from + most));
            parts.add(new SoftTransfer(some, List.of(), graceMillis));
        }
        for (int from = 0; from < ended.size(); from += most) {
            List<MovedEnd> some = ended.subList(from, Math.min(ended.size(), from + most));
            parts.add(new SoftTransfer(List.of(), some, graceMillis));
        }
        return parts.isEmpty() ? List.of(this) : parts;
    }

    /** Joins the parts again, in their order. */
    public static SoftTransfer ofParts(List<SoftTransfer> parts) {
        List<MovedWait> waits = new ArrayList<>();
        List<MovedEnd> ended = new ArrayList<>();
        parts.forEach(part -> {
            waits.addAll(part.waits());
            ended.addAll(part.ended());
        });
        return new SoftTransfer(waits, ended, parts.get(0).graceMillis());
    }
}
