package dev.carabiner.internal.hotkeys;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Finds the most frequent of any number of keys, with memory for a few: the Space-Saving algorithm
 * of Metwally, Agrawal and El Abbadi ("Efficient computation of frequent and top-k elements in data
 * streams", 2005). It counts as many keys as it has places. A new key takes the place of the key
 * with the smallest count. It also inherits that count, which becomes its possible error.
 *
 * <p>Each key that makes up more than 1 / places of all occurrences is among the counted ones. A
 * count is never too small, and too great by its {@code error} at most. Counting takes a constant
 * number of steps, except for a binary search among equal counts, and allocates nothing.
 *
 * <p>{@link #halve} reduces the weight of old occurrences. For one thread.
 */
public final class HotKeys {
    /** Longer keys are not counted, so that memory is bounded. */
    public static final int MAX_LENGTH = 256;

    private static final int NONE = -1;

    // By place, in order of falling count. A key whose count rises first changes places with the
    // first key of its old count. The last key is the next to be replaced.
    private final String[] keys;
    private final long[] counts;
    private final long[] errors;
    private int used;

    // A hash table from keys to entries, chained. An entry keeps its number when its key moves, and
    // knows its place.
    private final int[] heads;
    private final int[] nexts; // By entry.
    private final int[] placeOfEntry;
    private final int[] entryOfPlace;

    /**
     * A key with its count.
     *
     * @param count how often the key came, at most
     * @param error by how much the count may be too great
     */
    public record Hot(String key, long count, long error) {}

    /** @param places how many keys are counted, 1 to 65536 */
    public HotKeys(int places) {
        if (places < 1 || places > 1 << 16) {
            throw new IllegalArgumentException("places: " + places + " (expected: 1 to 65536)");
        }
        keys = new String[places];
        counts = new long[places];
        errors = new long[places];
        heads = new int[Integer.highestOneBit(places) << 1];
        nexts = new int[places];
        placeOfEntry = new int[places];
        entryOfPlace = new int[places];
        Arrays.fill(heads, NONE);
        Arrays.fill(keys, "");
    }

    /** Counts a key once. */
    public void count(String key) {
        if (key.length() > MAX_LENGTH) {
            return;
        }
        int entry = find(key);
        if (entry != NONE) {
            raise(placeOfEntry[entry]);
        } else if (used < keys.length) {
            take(used, used, key);
            counts[used] = 0;
            used++;
            raise(used - 1);
        } else {
            int last = used - 1;
            int freed = entryOfPlace[last];
            unlink(freed);
            take(last, freed, key);
            errors[last] = counts[last];
            raise(last);
        }
    }

    /** The most frequent keys, at most {@code most} of them, the most frequent first. */
    public List<Hot> top(int most) {
        List<Hot> top = new ArrayList<>();
        for (int place = 0; place < Math.min(most, used); place++) {
            top.add(new Hot(keys[place], counts[place], errors[place]));
        }
        return top;
    }

    /** Halves all counts, and drops the keys whose count is then zero. */
    public void halve() {
        for (int place = 0; place < used; place++) {
            counts[place] /= 2;
            errors[place] /= 2;
        }
        // The order stays, so keys with a zero count are the last ones.
        while (used > 0 && counts[used - 1] == 0) {
            used--;
        }
        rebuild();
    }

    private void rebuild() {
        Arrays.fill(heads, NONE);
        for (int place = 0; place < used; place++) {
            take(place, place, keys[place]);
        }
        Arrays.fill(keys, used, keys.length, "");
        Arrays.fill(errors, used, errors.length, 0);
    }

    private void take(int place, int entry, String key) {
        keys[place] = key;
        placeOfEntry[entry] = place;
        entryOfPlace[place] = entry;
        int bucket = bucket(key);
        nexts[entry] = heads[bucket];
        heads[bucket] = entry;
    }

    private void raise(int place) {
        int first = firstWithCount(counts[place], place);
        if (first != place) {
            swap(first, place);
        }
        counts[first]++;
    }

    /**
     * The first place with this count. All places from there to {@code place} have the same count.
     */
    private int firstWithCount(long count, int place) {
        int low = 0;
        int high = place;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (counts[middle] > count) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Swaps two places with equal counts. */
    private void swap(int a, int b) {
        String key = keys[a];
        keys[a] = keys[b];
        keys[b] = key;
        long error = errors[a];
        errors[a] = errors[b];
        errors[b] = error;
        int entry = entryOfPlace[a];
        entryOfPlace[a] = entryOfPlace[b];
        entryOfPlace[b] = entry;
        placeOfEntry[entryOfPlace[a]] = a;
        placeOfEntry[entryOfPlace[b]] = b;
    }

    private int find(String key) {
        int entry = heads[bucket(key)];
        while (entry != NONE && !keys[placeOfEntry[entry]].equals(key)) {
            entry = nexts[entry];
        }
        return entry;
    }

    private void unlink(int entry) {
        int bucket = bucket(keys[placeOfEntry[entry]]);
        if (heads[bucket] == entry) {
            heads[bucket] = nexts[entry];
            return;
        }
        int before = heads[bucket];
        while (nexts[before] != entry) {
            before = nexts[before];
        }
        nexts[before] = nexts[entry];
    }

    private int bucket(String key) {
        int hash = key.hashCode() * 0x9E3779B1; // Spreads keys that differ only in their last digits.
        return hash >>> -Integer.numberOfTrailingZeros(heads.length);
    }
}
