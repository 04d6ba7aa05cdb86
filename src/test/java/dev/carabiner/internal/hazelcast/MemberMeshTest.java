package dev.carabiner.internal.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.mesh.MeshSettings.Seed;
import dev.carabiner.internal.settings.ParsedOptions;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberMeshTest {
    private static final List<String> DEFAULT = IntStream.rangeClosed(5901, 5920)
            .mapToObj(port -> "127.0.0.1:" + port)
            .toList();

    private static List<Seed> seeds(String key, String value) {
        return MemberMesh.seeds(ParsedOptions.defaults().with(key, value).cluster());
    }

    private static List<String> addresses(List<Seed> seeds) {
        return seeds.stream().map(seed -> seed.address().toString()).toList();
    }

    @Test
    void seeds_withoutAJoinList_areTheDefaultPortsOfThisHostAndThoseBesideItsOwn() {
        assertThat(addresses(MemberMesh.seeds(ParsedOptions.defaults().cluster())))
                .containsAll(DEFAULT)
                .doesNotHaveDuplicates();
        assertThat(addresses(seeds("cluster.meshPort", "6001")))
                .containsAll(DEFAULT)
                .contains("127.0.0.1:6000", "127.0.0.1:6002");
        assertThat(seeds("cluster.meshPort", "6001")).allMatch(Seed::guessed);
    }

    @Test
    void seeds_ofAJoinList_areTheseOnly() {
        List<Seed> seeds = seeds("cluster.join", "a:7000,b,[::1]:7001");

        assertThat(addresses(seeds)).containsExactly("a:7000", "b:5901", "[::1]:7001");
        assertThat(seeds).noneMatch(Seed::guessed);
    }

    @ParameterizedTest
    @CsvSource({"1", "65535", "0"})
    void seeds_besideAnExtremePort_exist(String port) {
        assertThat(seeds("cluster.meshPort", port))
                .extracting(seed -> seed.address().port())
                .allMatch(number -> number >= 1 && number <= 65_535);
    }
}
