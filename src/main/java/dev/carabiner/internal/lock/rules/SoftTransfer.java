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
 * @param tombstones the tombstones, newest first, with their age instead of a time, since no two members
 *     share a clock
 * @param graceMillis the rest of the grace period; 0 if there is none
 */
public record SoftTransfer(List<MovedWait> waits, List<MovedTombstone> tombstones, long graceMillis) {
    public SoftTransfer {
        waits = List.copyOf(waits);
        tombstones = List.copyOf(tombstones);
    }

    /** One wait. */
    public record MovedWait(LockCommand.Wait waiting, String coordinator) {}

    /** One tombstone. */
    public record MovedTombstone(
            LeaseKey key,
            String subject,
            LeaseTombstone.End end,
            Optional<FencingToken> token,
            String holder,
            List<InvocationId> invocations,
            long ageMillis) {
        public MovedTombstone {
            invocations = List.copyOf(invocations);
        }

        static MovedTombstone of(LeaseTombstone ended, long nowNanos) {
            return new MovedTombstone(
                    ended.key(),
                    ended.subject(),
                    ended.end(),
                    ended.token(),
                    ended.holder(),
                    ended.invocations(),
                    (nowNanos - ended.atNanos()) / 1_000_000);
        }

        LeaseTombstone toTombstone(long nowNanos) {
            return new LeaseTombstone(key, subject, end, token, holder, invocations, nowNanos - ageMillis * 1_000_000);
        }
    }

    /**
     * Splits this into parts of at most {@code limit} elements. The waits come first: no grant may
     * overtake them, whereas a lost tombstone matters only to a late copy of a request.
     */
    public List<SoftTransfer> inParts(int limit) {
        List<SoftTransfer> parts = new ArrayList<>();
        for (int from = 0; from < waits.size(); from += limit) {
            List<MovedWait> some = waits.subList(from, Math.min(waits.size(), from + limit));
            parts.add(new SoftTransfer(some, List.of(), graceMillis));
        }
        for (int from = 0; from < tombstones.size(); from += limit) {
            List<MovedTombstone> some = tombstones.subList(from, Math.min(tombstones.size(), from + limit));
            parts.add(new SoftTransfer(List.of(), some, graceMillis));
        }
        return parts.isEmpty() ? List.of(this) : parts;
    }

    /** Joins the parts again, in their order. */
    public static SoftTransfer ofParts(List<SoftTransfer> parts) {
        List<MovedWait> waits = new ArrayList<>();
        List<MovedTombstone> ended = new ArrayList<>();
        parts.forEach(part -> {
            waits.addAll(part.waits());
            ended.addAll(part.tombstones());
        });
        return new SoftTransfer(waits, ended, parts.get(0).graceMillis());
    }
}
