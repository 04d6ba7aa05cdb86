package dev.carabiner.internal.lock.rules;

import dev.carabiner.internal.values.FencingToken;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LockName;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Tombstones as records in one array, oldest first, with a hash index by lease. Each lease leaves a
 * tombstone. As objects, they would be most of what the garbage collector of a busy member copies.
 *
 * <p>Each bucket of the index points to its newest record, and each record to the previous one of
 * its bucket. A search stops at a record that lies before the oldest, so dropping the oldest does
 * not touch the index. When the array is full or half empty, the records move to a new one.
 */
final class TombstoneLog {
    // Where the fields of a record begin. The texts and the invocations follow them.
    private static final int LENGTH = 0;
    private static final int PREVIOUS = 4;
    private static final int HASH = 8;
    private static final int COUNTED_BYTES = 12;
    private static final int AT_NANOS = 16;
    private static final int TOKEN = 24;
    private static final int END = 32;
    private static final int TEXTS = 33;

    /** Stands in the field {@link #END} of a removed record, which stays until the next move. */
    private static final byte REMOVED = -1;

    /** The position of no record. The first record begins after it. */
    private static final int NONE = 0;

    private static final int MIN_BYTES = 1 << 10;
    private static final int BYTES_PER_BUCKET = 64;
    private static final LeaseTombstone.End[] ENDS = LeaseTombstone.End.values();

    /** Its position is the end of the newest record. */
    private ByteBuffer records = ByteBuffer.allocate(1).position(1);

    private int[] buckets = new int[1];
    private int oldest = 1;
    private int liveBytes;

    /**
     * Clients choose the keys, and must not be able to put them all into one bucket. So the hash begins
     * with a reading of the clock, which they do not know. It changes only while no record has a hash.
     */
    private long seed;

    boolean isEmpty() {
        return liveBytes == 0;
    }

    /** Requires that there is a tombstone. */
    long oldestNanos() {
        return records.getLong(oldest + AT_NANOS);
    }

    Optional<LeaseTombstone> find(LeaseKey key) {
        int at = search(key, hash(key));
        return at == NONE ? Optional.empty() : Optional.of(read(at));
    }

    /**
     * Adds the newest tombstone, in place of an earlier one of its lease.
     *
     * @param countedBytes what it counts against the memory limit
     * @return what the earlier one counted; 0 if there was none
     */
    int add(LeaseTombstone ended, int countedBytes) {
        if (isEmpty()) {
            seed = ended.atNanos();
        }
        int hash = hash(ended.key());
        int earlier = search(ended.key(), hash);
        int freed = earlier == NONE ? 0 : remove(earlier);
        append(ended, hash, countedBytes);
        return freed;
    }

    @SuppressWarnings("EnumOrdinal") // The records never leave this process.
    private void append(LeaseTombstone ended, int hash, int countedBytes) {
        byte[][] texts = {
            utf8(ended.key().lock().value()),
            utf8(ended.key().leaseId().value()),
            utf8(ended.subject()),
            utf8(ended.holder())
        };
        int length = TEXTS;
        for (byte[] text : texts) {
            length += Integer.BYTES + text.length;
        }
        for (InvocationId invocation : ended.invocations()) {
            length += Integer.BYTES + utf8(invocation.coordinator()).length + Long.BYTES;
        }
        if (records.remaining() < length) {
            move(liveBytes + length);
        }
        int at = records.position();
        records.putInt(at + LENGTH, length)
                .putInt(at + HASH, hash)
                .putInt(at + COUNTED_BYTES, countedBytes)
                .putLong(at + AT_NANOS, ended.atNanos())
                .putLong(at + TOKEN, ended.token().orElse(FencingToken.NONE).value())
                .put(at + END, (byte) ended.end().ordinal())
                .position(at + TEXTS);
        for (byte[] text : texts) {
            records.putInt(text.length).put(text);
        }
        for (InvocationId invocation : ended.invocations()) {
            byte[] coordinator = utf8(invocation.coordinator());
            records.putInt(coordinator.length).put(coordinator).putLong(invocation.number());
        }
        index(at);
        liveBytes += length;
    }

    private int remove(int at) {
        int counted = records.getInt(at + COUNTED_BYTES);
        records.put(at + END, REMOVED);
        liveBytes -= length(at);
        while (oldest < records.position() && isRemoved(oldest)) {
            oldest += length(oldest);
        }
        if (records.capacity() > 2 * liveBytes + 2 * MIN_BYTES) {
            move(liveBytes);
        }
        return counted;
    }

    /** Removes the oldest tombstone, which must exist, and returns what it counted. */
    int removeOldest() {
        return remove(oldest);
    }

    /** Returns the tombstones with such an end, oldest first. */
    List<LeaseTombstone> select(Predicate<LeaseTombstone.End> end) {
        List<LeaseTombstone> selected = new ArrayList<>();
        for (int at = oldest; at < records.position(); at += length(at)) {
            if (!isRemoved(at) && end.test(ENDS[records.get(at + END)])) {
                selected.add(read(at));
            }
        }
        return selected;
    }

    private int search(LeaseKey key, int hash) {
        for (int at = buckets[bucket(hash)]; at >= oldest; at = records.getInt(at + PREVIOUS)) {
            if (records.getInt(at + HASH) == hash
                    && !isRemoved(at)
                    && read(at).key().equals(key)) {
                return at;
            }
        }
        return NONE;
    }

    private void index(int at) {
        int bucket = bucket(records.getInt(at + HASH));
        records.putInt(at + PREVIOUS, buckets[bucket]);
        buckets[bucket] = at;
    }

    /** Moves the records to an array that has room for so many bytes, and half as many again. */
    private void move(int bytes) {
        ByteBuffer from = records;
        records = ByteBuffer.allocate(bytes + bytes / 2 + MIN_BYTES).position(1);
        buckets = new int[Integer.highestOneBit(records.capacity() / BYTES_PER_BUCKET)];
        for (int at = oldest; at < from.position(); at += from.getInt(at + LENGTH)) {
            if (from.get(at + END) != REMOVED) {
                int to = records.position();
                int length = from.getInt(at + LENGTH);
                records.put(to, from, at, length).position(to + length);
                index(to);
            }
        }
        oldest = 1;
    }

    private LeaseTombstone read(int at) {
        ByteBuffer rest = records.slice(at + TEXTS, length(at) - TEXTS);
        LeaseKey key = new LeaseKey(new LockName(text(rest)), new LeaseId(text(rest)));
        String subject = text(rest);
        String holder = text(rest);
        List<InvocationId> invocations = new ArrayList<>();
        while (rest.hasRemaining()) {
            invocations.add(new InvocationId(text(rest), rest.getLong()));
        }
        FencingToken token = new FencingToken(records.getLong(at + TOKEN));
        return new LeaseTombstone(
                key,
                subject,
                ENDS[records.get(at + END)],
                token.equals(FencingToken.NONE) ? Optional.empty() : Optional.of(token),
                holder,
                invocations,
                records.getLong(at + AT_NANOS));
    }

    private int length(int at) {
        return records.getInt(at + LENGTH);
    }

    private boolean isRemoved(int at) {
        return records.get(at + END) == REMOVED;
    }

    private int bucket(int hash) {
        return hash & (buckets.length - 1);
    }

    private int hash(LeaseKey key) {
        return (int) (hash(hash(seed, key.lock().value()), key.leaseId().value()) >>> 32);
    }

    /** Fibonacci hashing of each character, with a rotation that lets high bits affect low ones. */
    private static long hash(long start, String text) {
        long hash = start + text.length();
        for (int i = 0; i < text.length(); i++) {
            hash = (Long.rotateLeft(hash, 27) ^ text.charAt(i)) * 0x9E3779B97F4A7C15L;
        }
        return hash;
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(ByteBuffer from) {
        byte[] bytes = new byte[from.getInt()];
        from.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
