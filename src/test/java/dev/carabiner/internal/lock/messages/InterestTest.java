package dev.carabiner.internal.lock.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.carabiner.internal.values.LockName;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests which locks a watcher gets events for. */
final class InterestTest {
    private static final LockName A = new LockName("a");
    private static final LockName AB = new LockName("ab");

    private static Set<LockName> names(int count) {
        return IntStream.range(0, count).mapToObj(i -> new LockName("n" + i)).collect(Collectors.toSet());
    }

    @Test
    void includes_byNameOrByPrefix() {
        assertThat(Interest.of(List.of(A), List.of()).includes(A)).isTrue();
        assertThat(Interest.of(List.of(A), List.of()).includes(AB)).isFalse();
        assertThat(Interest.of(List.of(), List.of("ab")).includes(A)).isFalse();
        assertThat(Interest.of(List.of(), List.of("ab")).includes(AB)).isTrue();
        assertThat(Interest.ALL.includes(A)).isTrue();
        assertThat(Interest.NONE.includes(A)).isFalse();
    }

    @Test
    void of_moreThanTheBound_cutsNamesToPrefixes() {
        List<LockName> groups = IntStream.range(0, 1_000)
                .mapToObj(i -> new LockName("carabiner.partitions/work-" + i + "/group"))
                .collect(Collectors.toList());
        groups.add(A);

        Interest cut = Interest.of(groups, List.of("p"));

        assertThat(groups).allMatch(cut::includes);
        assertThat(cut.includesAllWith("p")).isTrue();
        assertThat(List.of(AB, new LockName("orders/1"), new LockName("carabiner.partitions/other/group")))
                .noneMatch(cut::includes);
    }

    @Test
    void of_namesThatDifferInASurrogatePair_keepsThePairsWhole() {
        List<LockName> faces = IntStream.range(0, 300)
                .mapToObj(i -> new LockName("a" + Character.toString(0x1F300 + i)))
                .toList();

        assertThat(Interest.of(faces, List.of()).prefixes()).containsExactly("a");
    }

    @Test
    void of_tooManyToCut_isAll() {
        assertThat(Interest.of(names(255), List.of("p")).prefixes()).containsExactly("p");
        assertThat(Interest.of(names(10_000), List.of("p"))).isEqualTo(Interest.ALL);
        assertThat(Interest.of(names(1), List.of("p", ""))).isEqualTo(Interest.ALL);
    }

    @Test
    void new_moreThanTheBound_isRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Interest(names(256), new HashSet<>(List.of("p"))))
                .withMessage("interest: 257 names and prefixes (expected: at most 256)");
    }
}
