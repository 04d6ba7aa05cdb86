package dev.carabiner.internal.hazelcast;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.config.InvalidOptionException;
import dev.carabiner.internal.settings.ParsedOptions;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LockPlaceTest {
    enum Kind {
        EMBEDDED,
        APPLICATION,
        WITH_CLUSTER_XML
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            EMBEDDED         | data.dir=d
            EMBEDDED         | data.dir=d cluster.join=localhost
            EMBEDDED         | data.dir=d cluster.host=10.0.0.1 cluster.raft=1
            EMBEDDED         | data.dir=d cluster.host=10.0.0.1 cluster.raft=3
            APPLICATION      | data.dir=d cluster.raft=1
            APPLICATION      | data.dir=d cluster.raft=3
            APPLICATION      | data.dir=d cluster.join=a,b,c
            APPLICATION      | data.dir=d cluster.join=a,b cluster.raft=3
            APPLICATION      | data.dir=d cluster.join=a cluster.vote=false
            APPLICATION      | cluster.join=a
            APPLICATION      | cluster.join=a,b,c
            APPLICATION      | cluster.vote=false
            APPLICATION      | remote.members=http://127.0.0.1:8080,ws://LOCALHOST/locks,https://[::1]:8443
            APPLICATION      | remote.members=http://a:8080 cluster.host=127.0.0.1
            APPLICATION      | remote.members=http://a:8080 cluster.join=b,c
            WITH_CLUSTER_XML | remote.members=http://a:8080
            WITH_CLUSTER_XML | data.dir=d cluster.raft=1
            WITH_CLUSTER_XML | data.dir=d cluster.join=a,b,c
            """)
    void require_aPlace_passes(Kind kind, String settings) {
        assertThatCode(place(kind, settings)::require).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            EMBEDDED         | name=a                                      | data.dir: not set     | Voters in memory
            EMBEDDED         | cluster.raft=3                              | data.dir: not set     | Voters in memory
            EMBEDDED         | data.dir=d cluster.host=10.0.0.1            | cluster.raft: auto    | Auto with directories
            EMBEDDED         | data.dir=d http.host=0.0.0.0 insecure=true  | cluster.raft: auto    | Auto with directories
            EMBEDDED         | data.dir=d cluster.join=a,b                 | cluster.join: 2       | Auto with directories
            EMBEDDED         | data.dir=d cluster.join=a,b,c cluster.raft=1| cluster.join: 3       | Auto with directories
            EMBEDDED         | cluster.vote=false cluster.host=10.0.0.1    | cluster.join: not set | Voters that Hazelcast finds
            APPLICATION      | name=a                                      | data.dir: not set     | Voters in memory
            APPLICATION      | cluster.raft=1                              | data.dir: not set     | Voters in memory
            APPLICATION      | cluster.form=true                           | data.dir: not set     | Voters in memory
            APPLICATION      | data.dir=d                                  | cluster.raft: auto    | Auto with directories
            APPLICATION      | data.dir=d cluster.join=localhost           | cluster.raft: auto    | Auto with directories
            APPLICATION      | remote.members=http://a:8080                | cluster.join: not set | Remote mode without
            APPLICATION      | remote.members=ws://localhost,ws://[::2]:80 | cluster.join: not set | Remote mode without
            WITH_CLUSTER_XML | name=a                                      | data.dir: not set     | Voters in memory
            WITH_CLUSTER_XML | data.dir=d                                  | cluster.raft: auto    | Auto with directories
            WITH_CLUSTER_XML | data.dir=d cluster.raft=3                   | cluster.join: not set | Voters that Hazelcast finds
            WITH_CLUSTER_XML | cluster.vote=false                          | cluster.join: not set | Voters that Hazelcast finds
            """)
    void require_noPlace_namesTheSettingAndTheStep(Kind kind, String settings, String start, String step) {
        assertThatThrownBy(place(kind, settings)::require)
                .isInstanceOf(InvalidOptionException.class)
                .hasMessageStartingWith(start)
                .hasMessageContaining(step);
    }

    private static LockPlace place(Kind kind, String settings) {
        ParsedOptions options = ParsedOptions.defaults()
                .with(Stream.of(settings.split(" +", -1))
                        .map(setting -> setting.split("=", 2))
                        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
        return new LockPlace(options, kind != Kind.WITH_CLUSTER_XML, kind == Kind.EMBEDDED);
    }
}
