package dev.carabiner.internal.lock;

import com.dynatrace.hash4j.hashing.Hashing;
import dev.carabiner.Member;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.values.LockName;
import java.util.Optional;

/** Maps each lock to its shard, and each shard to its owner and its register. */
public final class Shards {
    private final int count;

    public Shards(int count) {
        this.count = count;
    }

    public int count() {
        return count;
    }

    /**
     * The shard of a lock: the high half of hash times count, which spreads evenly over any count
     * (Lemire 2019, "Fast random integer generation in an interval", section 3). The hash is always
     * XXH3, whichever hash the ring uses.
     */
    public int of(LockName lock) {
        long hash = Hashing.xxh3_64().hashCharsToLong(lock.value());
        long high = Math.multiplyHigh(hash, count);
        // multiplyHigh treats the hash as signed: if its top bit is set, the result is too
        // small by count.
        return (int) (hash < 0 ? high + count : high);
    }

    public static String key(int shard) {
        return "shard/" + shard;
    }

    /** The member that a ring makes the owner of a shard; empty while the ring is empty. */
    public static Optional<Member> owner(RingView view, int shard) {
        if (view.lockRing().isEmpty()) {
            return Optional.empty();
        }
        int part = shard % RingView.PARTS;
        if (view.lockOwner().isPresent() && part >= view.spreadParts()) {
            return view.lockOwner();
        }
        String name = view.lockRing().owner(key(shard)).name();
        boolean isTaken = part < view.arrivals().parts().getOrDefault(name, RingView.PARTS)
                || view.arrivals().ring().isEmpty();
        return view.member(
                isTaken ? name : view.arrivals().ring().owner(key(shard)).name());
    }
}
