package dev.carabiner.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.Platform;
import dev.carabiner.config.InvalidOptionException;
import dev.carabiner.internal.settings.ParsedOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code DefaultsIT} has the cases that need a journal. */
final class DefaultDirectoryTest {
    private final List<DefaultDirectory> nodes = new ArrayList<>();

    @TempDir
    private Path home;

    @AfterEach
    void endNodes() throws IOException {
        for (DefaultDirectory node : nodes) {
            node.close();
        }
    }

    @Test
    void complete_fourNodesForThreeVoters_givesTheLastNoVoteAndNoName() {
        for (int number = 1; number <= 3; number++) {
            ParsedOptions voter = complete(Map.of("cluster.raft", "3"));
            assertThat(voter.dataDir()).contains(home.resolve(".local/state/carabiner/shop/" + number));
            assertThat(voter.name()).contains("node-" + number);
        }

        ParsedOptions last = complete(Map.of("cluster.raft", "3"));

        assertThat(last.dataDir()).isEmpty();
        assertThat(last.name()).isEmpty();
        assertThat(last.cluster().vote()).isFalse();
    }

    @Test
    void complete_withXdgStateHome_createsFoldersThereThatOnlyItsUserCanRead() throws IOException {
        Platform.assumePosix("permissions");
        Map<String, String> environment = Map.of("XDG_STATE_HOME", home.toString(), "HOME", "elsewhere");

        assertThat(complete(environment, Map.of()).dataDir()).contains(home.resolve("carabiner/shop/1"));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(home.resolve("carabiner"))))
                .isEqualTo("rwx------");
    }

    @ParameterizedTest
    @CsvSource({"..,%2E.", "../other,%2E.%2Fother", "a*:,a%2A%3A"})
    void complete_anyClusterName_staysInOneFolder(String name, String folder) {
        assertThat(complete(Map.of("cluster.name", name)).dataDir())
                .contains(home.resolve(".local/state/carabiner").resolve(folder).resolve("1"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            localhost                                    |      | true
            127.0.0.1:5901,127.0.0.1:5902,127.0.0.1:5903 |      | true
            127.0.0.1:7001,127.0.0.1:7002,127.0.0.1:7003 | 7002 | true
            127.0.0.1:7001,127.0.0.1:7002,127.0.0.1:7003 | 7004 | false
            127.0.0.1:7001                               |      | false
            127.0.0.1:5901                               | 0    | false
            127.0.0.2:5901                               |      | false
            """)
    void complete_withAList_takesAFolderOnlyIfThatMayNameTheNode(String join, String port, boolean takes) {
        Map<String, String> settings =
                port == null ? Map.of("cluster.join", join) : Map.of("cluster.join", join, "cluster.meshPort", port);

        assertThat(complete(settings).dataDir().isPresent()).isEqualTo(takes);
    }

    @ParameterizedTest
    @CsvSource({"cluster.host,10.0.0.1", "http.host,0.0.0.0"})
    void complete_offLoopback_namesTheSetting(String key, String host) {
        assertRefused(Map.of("HOME", home.toString()), Map.of(key, host, "insecure", "true"), "only on loopback");
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void complete_withoutAUsableHome_namesTheSetting() throws IOException {
        assertRefused(Map.of("HOME", "?"), Map.of(), "an absolute path");
        assertRefused(Map.of("HOME", Files.createFile(home.resolve("file")).toString()), Map.of(), "cannot be used");
    }

    @Test
    void complete_withADirectoryAndAClusterName_leavesNothingInTheHome() {
        assertThat(complete(Map.of("data.dir", "data")).dataDir()).isPresent();
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void complete_withADirectoryBesideAnUnreadableDefault_isRefused() throws IOException {
        Platform.assumePosix("symbolic links");
        Path standard = Files.createDirectories(home.resolve(".local/state/carabiner/shop/1"));
        Files.createSymbolicLink(standard.resolve("journal"), home.resolve("not-mounted"));

        assertThatThrownBy(
                        () -> complete(Map.of("data.dir", home.resolve("data").toString())))
                .hasMessageContaining(standard + " has that of this cluster");
    }

    private void assertRefused(Map<String, String> environment, Map<String, String> settings, String reason) {
        assertThatThrownBy(() -> complete(environment, settings))
                .isInstanceOf(InvalidOptionException.class)
                .hasMessageStartingWith("data.dir: not set")
                .hasMessageContaining(reason);
    }

    private ParsedOptions complete(Map<String, String> settings) {
        return complete(Map.of("HOME", home.toString()), settings);
    }

    private ParsedOptions complete(Map<String, String> environment, Map<String, String> settings) {
        DefaultDirectory node = new DefaultDirectory(
                ParsedOptions.defaults().with("cluster.name", "shop").with(settings), environment);
        nodes.add(node);
        return node.complete();
    }
}
