package dev.carabiner.internal.lock.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LockName;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** Tests which names a shard lists. */
final class LockRulesNamesTest {
    private static LockReply names(ShardBench bench, String prefix, String after, int count) {
        return bench.say(new LockCommand.Names(Commands.from(Commands.COORDINATOR), prefix, after, count));
    }

    private static LockReply reply(boolean more, String... names) {
        return new LockReply.Names(List.of(names).stream().map(LockName::new).toList(), more);
    }

    private static ShardBench holding(String... names) {
        ShardBench bench = ShardBench.open();
        for (String name : names) {
            bench.say(Commands.tryFor(Commands.exclusive(new LockName(name), "a", Commands.TTL)));
        }
        return bench;
    }

    @Test
    void names_ofAnEmptyShard_areNone() {
        assertThat(names(ShardBench.open(), "", "", 1)).isEqualTo(reply(false));
    }

    @Test
    void names_areSortedAndCutAndSayWhetherThereAreMore() {
        ShardBench bench = holding("c", "a", "d", "b");
        assertThat(names(bench, "", "", 2)).isEqualTo(reply(true, "a", "b"));
        assertThat(names(bench, "", "b", 2)).isEqualTo(reply(false, "c", "d"));
        assertThat(names(bench, "", "b", 1)).isEqualTo(reply(true, "c"));
        assertThat(names(bench, "", "d", 9)).isEqualTo(reply(false));
    }

    @Test
    void names_withAPrefix_areThoseThatBeginWithIt() {
        ShardBench bench = holding("a", "ab", "abc", "b");
        assertThat(names(bench, "ab", "", 9)).isEqualTo(reply(false, "ab", "abc"));
        assertThat(names(bench, "ab", "ab", 9)).isEqualTo(reply(false, "abc"));
    }

    @Test
    void names_fromATextThatIsNoName_areFoundAllTheSame() {
        ShardBench bench = holding("-", ".a", "a", "ab", "b");
        assertThat(names(bench, ".", "", 9)).isEqualTo(reply(false, ".a"));
        assertThat(names(bench, "", "a\n", 9)).isEqualTo(reply(false, "ab", "b"));
    }

    @Test
    void names_ofALargeShard_areFoundWithoutReadingTheOthers() {
        TreeSet<LockName> held = new TreeSet<>();
        for (int i = 10_000; i < 20_000; i++) {
            held.add(new LockName("n" + i));
        }
        int[] read = {0};
        NavigableSet<LockName> counting = counting(held, read);
        AttemptId origin = Commands.from(Commands.COORDINATOR);

        assertThat(NamePage.of(new LockCommand.Names(origin, "", "n15000", 2), counting, Set.of()))
                .isEqualTo(reply(true, "n15001", "n15002"));
        assertThat(NamePage.of(new LockCommand.Names(origin, "n12345", "", 9), counting, Set.of()))
                .isEqualTo(reply(false, "n12345"));
        assertThat(read[0]).isBetween(3, 10);
    }

    /** A copy that counts the names that are read from it, or from its tails. */
    private static NavigableSet<LockName> counting(NavigableSet<LockName> names, int[] read) {
        return new TreeSet<>(names) {
            private static final long serialVersionUID = 1;

            @Override
            public NavigableSet<LockName> tailSet(LockName from, boolean inclusive) {
                return counting(names.tailSet(from, inclusive), read);
            }

            @Override
            public Iterator<LockName> iterator() {
                return names.stream().peek(name -> read[0]++).iterator();
            }
        };
    }

    @Test
    void names_heldAndWaitedFor_isThereOnce_andFreeOnesAreNot() {
        ShardBench bench = holding("L", "x");
        bench.say(Commands.waitFor(Commands.exclusive("b")));
        bench.say(Commands.release(new LeaseKey(new LockName("x"), new LeaseId("a"))));
        assertThat(names(bench, "", "", 9)).isEqualTo(reply(false, "L"));
    }

    @Test
    void names_waitedForOnly_isThere() {
        // No request is granted during the reclaim period.
        ShardBench bench = ShardBench.cold(LockLimits.DEFAULT, java.time.Duration.ofSeconds(1), Set.of());
        bench.step(Commands.waitFor(Commands.exclusive("b")));
        assertThat(bench.holders()).isEmpty();
        assertThat(names(bench, "", "", 9)).isEqualTo(reply(false, "L"));
    }

    @Test
    void names_changeNothing() {
        ShardBench bench = holding("a");
        LockStep step = bench.step(new LockCommand.Names(Commands.from(Commands.COORDINATOR), "", "", 1));
        assertThat(step.changed()).isFalse();
        assertThat(step.changes()).isEmpty();
    }

    @Test
    void names_countOutOfBounds_isRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new LockCommand.Names(Commands.from(Commands.COORDINATOR), "", "", 0))
                .withMessage("count: 0 (expected: 1 to 1000)");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new LockCommand.Names(Commands.from(Commands.COORDINATOR), "", "", 1001));
    }

    @Property(tries = 300)
    void names_anyShard_areWhatSortingAllOfThemGives(@ForAll long seed) {
        Random random = new Random(seed);
        ShardBench bench = ShardBench.open();
        TreeSet<String> all = new TreeSet<>();
        for (int i = random.nextInt(40); i > 0; i--) {
            String name = text(random, 1 + random.nextInt(3));
            if (all.add(name)) {
                bench.say(Commands.tryFor(Commands.exclusive(new LockName(name), "a", Commands.TTL)));
            }
            if (random.nextInt(3) == 0) {
                bench.step(Commands.waitFor(Commands.exclusive(new LockName(name), "b", Commands.TTL)));
            }
        }
        String prefix = text(random, random.nextInt(3));
        String after = text(random, random.nextInt(4));
        int count = 1 + random.nextInt(12);
        List<String> expected = new ArrayList<>(all.tailSet(after, false));
        expected.removeIf(name -> !name.startsWith(prefix));
        boolean more = expected.size() > count;
        assertThat(names(bench, prefix, after, count))
                .isEqualTo(reply(
                        more,
                        expected.subList(0, Math.min(count, expected.size())).toArray(String[]::new)));
    }

    /**
     * Uses few letters, so that prefixes collide; one of them is beyond the first plane, where
     * UTF-16 order differs.
     */
    private static String text(Random random, int length) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < length; i++) {
            text.appendCodePoint("ab\uFFFDz\uD83D\uDD12".codePoints().toArray()[random.nextInt(5)]);
        }
        return text.toString();
    }
}
