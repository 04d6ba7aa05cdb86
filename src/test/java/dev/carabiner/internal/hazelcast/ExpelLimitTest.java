package dev.carabiner.internal.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.impl.MemberImpl;
import com.hazelcast.config.Config;
import com.hazelcast.version.MemberVersion;
import dev.carabiner.Warnings;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ExpelLimitTest {
    @Test
    void memberWithAShorterLimit_causesAWarning() throws Exception {
        assertThat(warningsAbout(Map.of("carabiner.expelAfter", "5")))
                .singleElement()
                .asString()
                .startsWith("cluster.expelAfter: 5s on the member at 127.0.0.1:5701 (expected: 60s");
    }

    @ParameterizedTest
    @ValueSource(strings = {"60", "120"})
    void memberWithNoShorterLimit_causesNoWarning(String seconds) throws Exception {
        assertThat(warningsAbout(Map.of("carabiner.expelAfter", seconds))).isEmpty();
    }

    @Test
    void hazelcastOfAnApplication_causesNoWarning() throws Exception {
        assertThat(warningsAbout(Map.of())).isEmpty();
    }

    private static List<String> warningsAbout(Map<String, String> attributes) throws UnknownHostException {
        try (Warnings warnings = Warnings.open()) {
            new ExpelLimit(new Config())
                    .compare(new MemberImpl.Builder(new Address("127.0.0.1", 5701))
                            .version(MemberVersion.UNKNOWN)
                            .attributes(attributes)
                            .build());
            return warnings.with("cluster.expelAfter");
        }
    }
}
