package dev.carabiner.bench;

import dev.carabiner.bench.report.Figure;
import dev.carabiner.bench.report.Sample;
import dev.carabiner.ring.HashRing;
import dev.carabiner.ring.RingHash;
import dev.carabiner.ring.RingMember;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * Measures the lookup of a key's owner beside the usual way to write a ring: points in a sorted
 * map, here with the same hash. This is only a first look; the full benchmarks of the ring run in
 * the build's profile {@code bench}.
 */
final class RingBench {
    private static final int POINTS = 256;
    private static final int BATCH = 10_000;

    private RingBench() {}

    static void run(Stage stage) throws InterruptedException {
        List<String> keys =
                IntStream.range(0, BATCH).mapToObj(i -> "customer/" + i).toList();
        for (int members : new int[] {10, 100, 1_000}) {
            List<String> names =
                    IntStream.range(0, members).mapToObj(i -> "node-" + i).toList();
            HashRing ring = HashRing.of(
                    RingHash.XXH3, POINTS, names.stream().map(RingMember::of).toList());
            NavigableMap<Long, String> map = new TreeMap<>();
            for (String name : names) {
                for (int point = 0; point < POINTS; point++) {
                    map.put(RingHash.XXH3.hashOf(name + "#" + point), name);
                }
            }
            stage.play(
                    "the owner of a key, among " + members + " members with " + POINTS + " points each",
                    side("Carabiner", keys, key -> ring.owner(key).name().length()),
                    side("`TreeMap`", keys, key -> owner(map, key).length()));
        }
    }

    private static String owner(NavigableMap<Long, String> map, String key) {
        Map.Entry<Long, String> next = map.higherEntry(RingHash.XXH3.hashOf(key));
        return (next == null ? map.firstEntry() : next).getValue();
    }

    private static Side side(String name, List<String> keys, ToIntFunction<String> ask) {
        return new Side(name, slot -> {
            double nanos = nanos(keys, ask, slot.length());
            return Sample.of(Map.of(Figure.RATE, 1e9 / nanos, Figure.MEAN, nanos / 1e3));
        });
    }

    private static double nanos(List<String> keys, ToIntFunction<String> ask, Duration round) {
        long begun = System.nanoTime();
        long asked = 0;
        long sum = 0; // Checked below; otherwise the compiler could remove the work.
        do {
            for (String key : keys) {
                sum += ask.applyAsInt(key);
            }
            asked += keys.size();
        } while (System.nanoTime() - begun < round.toNanos());
        if (sum < asked) {
            throw new IllegalStateException("ring: owners without a name");
        }
        return (double) (System.nanoTime() - begun) / asked;
    }
}
