package dev.carabiner.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.ChildProcess;
import dev.carabiner.HttpMember;
import dev.carabiner.Platform;
import dev.carabiner.TestJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Processes with no setting but a cluster name and ports grant no lock twice, and forget nothing. */
final class DefaultsIT {
    private final String cluster = "test-" + UUID.randomUUID();
    private final List<ChildProcess> processes = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void killAll() {
        processes.forEach(ChildProcess::close);
    }

    @Test
    void application_withoutSettings_doesNotStart() throws Exception {
        assertThat(startOfApplication(Map.of()))
                .startsWith("data.dir: not set")
                .contains("On a laptop", "In a test", "In production");
    }

    @Test
    void application_withOnlyAClusterXml_doesNotStart() throws Exception {
        Path file = Files.writeString(folder.resolve("cluster.xml"), """
                <hazelcast xmlns="http://www.hazelcast.com/schema/config">
                  <properties><property name="hazelcast.socket.bind.any">false</property></properties>
                  <network>
                    <interfaces enabled="true"><interface>127.0.0.1</interface></interfaces>
                    <join><auto-detection enabled="false"/><multicast enabled="false"/></join>
                  </network>
                </hazelcast>
                """);

        assertThat(startOfApplication(Map.of(), "-Dvertx.hazelcast.config=" + file))
                .startsWith("data.dir: not set");
    }

    @Test
    void application_listedWithoutADirectory_doesNotStart() throws Exception {
        List<Integer> ports = List.copyOf(TestCluster.freePorts(3));
        String join = "127.0.0.1:%d,localhost:%d,127.0.0.1:%d".formatted(ports.get(0), ports.get(1), ports.get(2));

        assertThat(startOfApplication(
                        Map.of("CARABINER_CLUSTER_JOIN", join, "CARABINER_CLUSTER_MESH_PORT", "" + ports.get(1))))
                .startsWith("data.dir: not set, but cluster.join lists this member");
    }

    @Test
    void node_restartedAtOtherPortsAndGrownToThree_keepsItsLeaseAndCount() throws Exception {
        ChildProcess first = ready(node());
        assertThat(at(first).acquire("orders", "mine")).isPositive();
        assertThat(at(first).count("visits")).isEqualTo(1);

        first.close();
        assertThat(first.awaitExit(TestJvm.TIMEOUT)).isNotZero();
        ChildProcess second = ready(node("--mesh-port", "0"));
        assertKept(second, 2);
        assertThat(second.err())
                .anyMatch(line -> line.contains("data.dir: " + folders().resolve("1")));
        stop(second);
        assertThat(refusalOf(node("--data-dir", "" + folder.resolve("other"))))
                .contains(folders().resolve("1") + " has that of this cluster");
        assertThat(refusalOf(node("--name", "other"))).contains("was written with name node-1");
        Path noVote = Files.writeString(folder.resolve("no-vote.yaml"), "cluster: {vote: false}");
        assertThat(refusalOf(node(
                        "--config", "" + noVote, "--data-dir", "" + folders().resolve("1"))))
                .contains("has the state of a voter, but cluster.vote is false");

        List<ChildProcess> three = List.of(node("--raft", "3"), node("--raft", "3"), node("--raft", "3"));
        for (ChildProcess node : three) {
            ready(node);
        }
        assertKept(three.get(2), 3);
        for (ChildProcess node : three) {
            stop(node);
        }
        assertThat(refusalOf(node())).contains("--raft 3", folders().toString());
    }

    @Test
    void node_whoseDataDirIsDroppedOrChanged_doesNotStartEmpty() throws Exception {
        Platform.assumeLoopbackAddresses();
        Path data = folder.resolve("data");
        ChildProcess first = ready(nodeOfDefaultCluster("--data-dir=" + data));
        assertThat(at(first).acquire("orders", "mine")).isPositive();
        assertThat(at(first).count("visits")).isEqualTo(1);
        stop(first);

        assertThat(refusalOf(nodeOfDefaultCluster())).contains(data + " has that of this cluster");
        assertThat(refusalOf(nodeOfDefaultCluster("--data-dir=" + folder.resolve("typo"))))
                .contains(data + " has that of this cluster");

        // A directory with state of its own opens, also once the default has one.
        stop(ready(nodeOfDefaultCluster("--raft=1")));
        assertKept(ready(nodeOfDefaultCluster("--data-dir=" + data)), 2);
    }

    @Test
    void nodes_whileTheVoterIsPaused_grantNothing() throws Exception {
        Platform.assumeLoopbackAddresses();
        // At the default host, the pause would hold up the members of other tests.
        String host = "--host=127.0.0.77";
        ChildProcess voter = ready(node(host));
        ChildProcess other = ready(node(host));
        Path otherHome = Files.createDirectory(folder.resolve("other-home"));
        String[] withOwnDirectory = {host, "--data-dir=" + folder.resolve("own")};
        assertThat(at(voter).acquire("orders", "mine")).isPositive();
        assertThat(at(other).count("visits")).isEqualTo(1);
        Duration shorterThanThePause = Duration.ofSeconds(20);
        assertThat(HttpMember.errorCode(at(other).tryAcquire("short", shorterThanThePause)))
                .isEmpty();

        voter.signal("STOP");
        // This takes longer than any timeout after which a member gives up on silent ones.
        assertThat(refusalOf(node(otherHome, withOwnDirectory))).contains("does not respond");
        assertThat(HttpMember.errorCode(at(other).post("free", "acquire", "yours")))
                .isEqualTo("unavailable");
        ChildProcess drain = kept(ChildProcess.start(
                folder, Map.of(), "drain", "node-1", "--url", at(other).url()));
        assertThat(refusalOf(drain)).contains("the only voter cannot be drained");
        voter.signal("CONT");

        assertKept(voter, 2);
        assertThat(HttpMember.errorCode(HttpMember.settled(() -> at(voter).tryAcquire("short", shorterThanThePause))))
                .isEqualTo("held");
        assertThat(refusalOf(node(otherHome, withOwnDirectory))).contains("node-1 is the only voter");
        stop(voter);
        assertThat(voter.err()).noneMatch(line -> line.contains("leaving while still a voter"));
    }

    @Test
    void node_whoseJournalIsALinkOrDamaged_doesNotStartEmpty() throws Exception {
        Platform.assumePosix("symbolic links");
        Path data = folder.resolve("data");
        Path journal = data.resolve("journal");
        Path volume = folder.resolve("journal-on-a-volume");
        ChildProcess first = ready(node("--data-dir", data.toString()));
        assertThat(at(first).acquire("orders", "mine")).isPositive();
        stop(first);
        byte[] stored = Files.readAllBytes(journal);
        Files.delete(journal);

        Files.createSymbolicLink(journal, volume);
        assertThat(refusalOf(node("--data-dir", data.toString()))).contains("a symbolic link to " + volume);
        Files.write(volume, stored);
        assertThat(refusalOf(node("--data-dir", data.toString()))).contains("a symbolic link to " + volume);
        assertThat(journal).isSymbolicLink();

        Files.delete(journal);
        stored[100] ^= 1;
        Files.write(journal, stored);
        assertThat(refusalOf(node("--data-dir", data.toString()))).contains("has a damaged journal");
        assertThat(journal).hasBinaryContent(stored);
    }

    private static void assertKept(ChildProcess node, long nextCount) {
        assertThat(HttpMember.errorCode(HttpMember.settled(() -> at(node).post("orders", "acquire", "yours"))))
                .isEqualTo("held");
        assertThat(at(node).count("visits")).isEqualTo(nextCount);
    }

    private Path folders() {
        return folder.resolve("state/carabiner").resolve(cluster);
    }

    private ChildProcess node(String... flags) {
        return node(folder, flags);
    }

    private ChildProcess node(Path home, String... flags) {
        List<String> args = new ArrayList<>(List.of("node", "--port", "0", "--cluster-port", "0"));
        args.addAll(List.of(flags));
        return kept(ChildProcess.start(home, Map.of("CARABINER_CLUSTER_NAME", cluster), args.toArray(String[]::new)));
    }

    /** Not at the default host, where a developer may run a node of that cluster. */
    private ChildProcess nodeOfDefaultCluster(String... flags) {
        List<String> args = new ArrayList<>(List.of("node", "--host=127.0.0.78", "--port=0", "--cluster-port=0"));
        args.addAll(List.of(flags));
        return kept(ChildProcess.start(folder, Map.of(), args.toArray(String[]::new)));
    }

    private String startOfApplication(Map<String, String> variables, String... flags) throws InterruptedException {
        List<String> command = TestJvm.java(TestJvm.programAndTests());
        command.addAll(List.of(flags));
        command.add(ChangedLine.class.getName());
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(name -> name.startsWith("CARABINER_"));
        builder.environment().put("CARABINER_CLUSTER_NAME", cluster);
        builder.environment().putAll(variables);
        ChildProcess application = kept(ChildProcess.start(folder, builder));
        var _ = application.awaitExit(TestJvm.TIMEOUT);
        return application.out().get(application.out().size() - 1);
    }

    private ChildProcess kept(ChildProcess process) {
        processes.add(process);
        return process;
    }

    @CanIgnoreReturnValue
    private static ChildProcess ready(ChildProcess node) throws InterruptedException {
        node.awaitLine(line -> line.startsWith("carabiner ready "), TestJvm.TIMEOUT);
        return node;
    }

    private static void stop(ChildProcess node) throws InterruptedException {
        node.terminate();
        assertThat(node.awaitExit(TestJvm.TIMEOUT)).isZero();
    }

    private static String refusalOf(ChildProcess node) {
        TestCluster.awaitUntil(
                "a start or its refusal",
                TestJvm.TIMEOUT,
                () -> !node.isAlive() || node.out().stream().anyMatch(line -> line.startsWith("carabiner ready ")));
        assertThat(node.isAlive()).as("has started").isFalse();
        assertThat(node.process().exitValue()).isNotZero();
        return node.err().get(node.err().size() - 1);
    }

    private static HttpMember at(ChildProcess node) {
        return new HttpMember(node.readyField("http"));
    }
}
