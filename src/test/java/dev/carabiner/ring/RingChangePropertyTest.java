package dev.carabiner.ring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.RingChange;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.domains.Domain;
import org.junit.jupiter.api.Test;

@Domain(RingDomain.class)
class RingChangePropertyTest {
    @Property(tries = 300)
    void addedAndRemoved_withAnyWeightsAndZones_leadFromTheOldReplicasToTheNew(
            @ForAll Drawing drawing,
            @ForAll List<RingMember> before,
            @ForAll List<RingMember> after,
            @ForAll @IntRange(min = 1, max = 5) int count) {
        RingChange change = new RingChange(1, 2, drawing.ring(before), drawing.ring(after));
        NaiveRing old = drawing.naive(before);
        NaiveRing next = drawing.naive(after);
        for (int i = 0; i < 20; i++) {
            String key = "key/" + i;
            List<String> from = names(old.replicas(change.before().hashOf(key), count));
            List<String> to = names(next.replicas(change.after().hashOf(key), count));

            assertThat(change.added(key, count)).isEqualTo(minus(to, from));
            assertThat(change.removed(key, count)).isEqualTo(minus(from, to));
        }
    }

    @Test
    void added_withoutReplicas_isRefused() {
        HashRing empty = HashRing.of(RingHash.XXH3, 8, List.of());

        assertThatThrownBy(() -> new RingChange(1, 2, empty, empty).added("key", 0))
                .hasMessageContaining("0 (expected: at least 1)");
    }

    private static List<String> names(List<RingMember> members) {
        return members.stream().map(RingMember::name).toList();
    }

    private static List<String> minus(List<String> names, List<String> others) {
        List<String> rest = new ArrayList<>(names);
        rest.removeAll(others);
        return rest;
    }
}
