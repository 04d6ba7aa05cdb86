package dev.carabiner.internal.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.impl.MemberImpl;
import com.hazelcast.version.MemberVersion;
import dev.carabiner.internal.settings.ParsedOptions;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SharedSettingsTest {
    @Test
    void threeEntries_besideASingleMember_nameTheCauseAndTheWayOut() throws Exception {
        MemberImpl single = new MemberImpl(new Address("127.0.0.1", 5701), MemberVersion.UNKNOWN, false);

        assertThat(joining("127.0.0.1:5901,127.0.0.1:5902,127.0.0.1:5903")
                        .difference(single, joining("127.0.0.1:5901").values()::get)
                        .orElseThrow())
                .startsWith("cluster.raft: 3 (expected: 1")
                .contains("the same on all members", "3 with three or more entries in cluster.join, and else 1");
    }

    private static SharedSettings joining(String entries) {
        ParsedOptions options = ParsedOptions.defaults().with(Map.of("cluster.join", entries));
        return SharedSettings.of(options, BusTls.read(options.cluster()));
    }
}
