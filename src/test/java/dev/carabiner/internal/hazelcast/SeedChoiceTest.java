package dev.carabiner.internal.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.mesh.DiscoveredMember;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SeedChoiceTest {
    private static final Optional<List<String>> WAITS = Optional.empty();
    private static final Optional<List<String>> STARTS = Optional.of(List.of());

    private static DiscoveredMember undecided(String name) {
        return new DiscoveredMember(name, "life of " + name, Optional.of(Map.of()));
    }

    private static DiscoveredMember saying(String name, String address) {
        return new DiscoveredMember(name, "life of " + name, Optional.of(Map.of("hazelcast", address)));
    }

    private static Optional<List<String>> choice(boolean searched, DiscoveredMember... others) {
        return SeedChoice.addresses("m", "life of m", searched, List.of(others));
    }

    @Test
    void member_thatIsAlone_startsTheClusterOnceItHasSearched() {
        assertThat(choice(false)).isEqualTo(WAITS);
        assertThat(choice(true)).isEqualTo(STARTS);
    }

    @Test
    void members_thatStartTogether_leaveItToTheLowestName() {
        assertThat(choice(true, undecided("n"), undecided("z"))).isEqualTo(STARTS);
        assertThat(choice(true, undecided("n"), undecided("a"))).isEqualTo(WAITS);
        assertThat(choice(true, new DiscoveredMember("m", "a", Optional.of(Map.of()))))
                .isEqualTo(WAITS);
        assertThat(choice(true, new DiscoveredMember("m", "z", Optional.of(Map.of()))))
                .isEqualTo(STARTS);
    }

    @Test
    void neighbour_thatStartsTheClusterOrHasNotSpoken_isWaitedFor() {
        assertThat(choice(true, saying("n", "starts"))).isEqualTo(WAITS);
        assertThat(choice(true, new DiscoveredMember("n", "x", Optional.empty())))
                .isEqualTo(WAITS);
    }

    @Test
    void addresses_thatMembersHaveTold_areJoinedAtOnce() {
        assertThat(choice(false, undecided("a"), saying("z", "z:1"), saying("n", "n:1"), saying("b", "starts")))
                .contains(List.of("n:1", "z:1"));
    }
}
