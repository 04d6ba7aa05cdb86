package dev.carabiner.internal.lock;

import dev.carabiner.internal.ports.RingView;
import dev.carabiner.ring.MovedRange;

/**
 * How many shards and keys a new ring assigns to a different owner.
 *
 * @param shards how many shards of the lock table have another owner than before
 * @param share the share of all keys that have another owner than before, 0 to 1
 */
public record RingShift(int shards, double share) {
    public static RingShift between(RingView before, RingView after, Shards shards) {
        int moved = 0;
        for (int shard = 0; shard < shards.count(); shard++) {
            if (!Shards.owner(before, shard)
                    .map(owner -> owner.name())
                    .equals(Shards.owner(after, shard).map(owner -> owner.name()))) {
                moved++;
            }
        }
        return new RingShift(moved, MovedRange.share(before.ring().diff(after.ring())));
    }
}
