package dev.carabiner.internal.entities;

import dev.carabiner.ring.RingHash;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.Map;

/**
 * What a host tells a sender: the partitions for which it takes messages.
 *
 * @param count of all partitions
 * @param byPartition the opening of each one that is open
 */
public record Openings(int count, Map<Integer, Long> byPartition) {
    /** Cuts the space of XXH3, whichever hash the ring uses. This never changes: tokens in users' stores depend on it. */
    public static int partitionOf(String key, int count) {
        return (int) (((RingHash.XXH3.hashOf(key) >>> 32) * count) >>> 32);
    }

    public static Openings from(Buffer bytes) {
        Map<Integer, Long> byPartition = new HashMap<>();
        for (int at = Integer.BYTES; at < bytes.length(); at += Integer.BYTES + Long.BYTES) {
            byPartition.put(bytes.getInt(at), bytes.getLong(at + Integer.BYTES));
        }
        return new Openings(bytes.getInt(0), byPartition);
    }

    public Buffer toBuffer() {
        Buffer bytes = Buffer.buffer().appendInt(count);
        byPartition.forEach((partition, opening) -> bytes.appendInt(partition).appendLong(opening));
        return bytes;
    }
}
