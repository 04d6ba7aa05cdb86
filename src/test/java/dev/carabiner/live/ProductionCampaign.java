package dev.carabiner.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.carabiner.Platform;
import dev.carabiner.build.Programs;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.base.text.ShellWords;
import dev.carabiner.internal.cli.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the page "Running a cluster" on empty hosts, with its own commands. Only addresses
 * and names are changed, and the test runs each unit in the place of systemd. Needs root.
 *
 * <p>{@code -Dcarabiner.production.archive=FILE} names a release archive. Without it, the hosts get
 * the script and the jar in {@code target}.
 */
final class ProductionCampaign {
    private static final List<String> NAMES = List.of("a", "b", "c", "d");
    private static final String AS_ADMIN = ". shop/admin.env; ";

    @TempDir
    private Path folder;

    private final List<Namespaces> networks = new ArrayList<>();
    /** The hosts of the members, and then the operator's. */
    private final List<EmptyHost> hosts = new ArrayList<>();

    private final List<ChildProcess> members = new ArrayList<>();

    @BeforeEach
    void makeHosts() throws Exception {
        Platform.assumeLinux("namespaces");
        assumeTrue(Command.run("id", "-u").equals("0"), "needs root for namespaces");
        assumeTrue(Programs.find("systemd-analyze").isPresent(), "needs systemd-analyze on the PATH");
        networks.add(Namespaces.make(NAMES.size() + 1));
        String archive = System.getProperty("carabiner.production.archive", "");
        for (int i = 0; i <= NAMES.size(); i++) {
            EmptyHost host = new EmptyHost(networks.get(0).prefix(i), folder.resolve("host-" + i));
            hosts.add(host);
            host.run(
                    archive.isEmpty()
                            ? "install -D -t /opt/carabiner " + word(Path.of("target/carabiner")) + " "
                                    + word(Path.of("target/carabiner.jar"))
                            : "cp " + word(Path.of(archive)) + " .\n" + manual("tar "));
        }
    }

    @AfterEach
    void removeHosts() {
        hosts.forEach(EmptyHost::close);
        networks.forEach(Namespaces::close);
    }

    @Test
    void manual_leadsToALock_thatOutlastsANewHostAndNewCertificates() throws Exception {
        operator().run(manual("init shop a="));
        startMembers("a", "b", "c");
        assertLockAndWholeCluster();
        assertThat(hosts.get(0).run("systemd-analyze verify /etc/systemd/system/carabiner.service 2>&1"))
                .doesNotContain("carabiner");
        assertThat(operator().run(AS_ADMIN + "CARABINER_CREDENTIAL= carabiner members || echo $?"))
                .isEqualTo("77");
        ChildProcess holder =
                operator().start(AS_ADMIN + "carabiner lock held -- sh -c 'echo $CARABINER_TOKEN; read line'");
        holder.awaitLine(line -> line.matches("\\d+"), EmptyHost.TIMEOUT);

        operator().run(manual("init shop d="));
        startMembers("d");
        operator().run(manual("--renew"));
        for (int i = 0; i < NAMES.size(); i++) {
            copy(NAMES.get(i), i);
            hosts.get(i).run(manual("a/member.pem").replace(" a/", " " + NAMES.get(i) + "/"));
        }
        TestCluster.awaitUntil(
                "gateways and members use the new certificates", EmptyHost.TIMEOUT, () -> members.stream()
                        .allMatch(member -> member.err().stream()
                                        .filter(line -> line.contains("new certificate in use"))
                                        .count()
                                >= 2));

        String atNewHost = AS_ADMIN + "CARABINER_URL=https://" + networks.get(0).host(3) + ":8080; ";
        assertThat(operator().run(atNewHost + "carabiner members").lines())
                .filteredOn(line -> line.contains("active"))
                .hasSize(4);
        assertThat(operator().run(atNewHost + "carabiner lock-info held"))
                .contains(holder.out().get(0));
        holder.process().getOutputStream().write('\n');
        holder.process().getOutputStream().close();
        assertThat(holder.process().onExit()).succeedsWithin(EmptyHost.TIMEOUT);
        assertThat(holder.process().exitValue()).as(holder.err().toString()).isZero();
    }

    @Test
    void hostNameAndIpv6_formACluster() throws Exception {
        for (int i = 0; i < hosts.size(); i++) {
            hosts.get(i)
                    .run("ip address add fd00:ca::" + (i + 1)
                            + "/64 dev eth0 nodad; echo fd00:ca::1 one.test >> /etc/hosts");
        }
        operator().run("carabiner init shop one.test b=fd00:ca::2 fd00:ca::3");
        startMembers("one.test", "b", "fd00:ca::3");

        assertLockAndWholeCluster();
        for (String host : List.of("one.test", "[fd00:ca::2]", "[fd00:ca::3]")) {
            operator().run(AS_ADMIN + "carabiner lock each --url 'https://" + host + ":8080' -- true");
        }
    }

    private void assertLockAndWholeCluster() throws Exception {
        assertThat(operator().run(manual("I have the lock"))).isEqualTo("I have the lock");
        assertThat(operator().run(AS_ADMIN + "carabiner cluster")).contains("whole", "restart of all members: yes");
    }

    /** Installs the members on the next free hosts, and waits until they are ready. */
    private void startMembers(String... names) throws Exception {
        for (String name : names) {
            EmptyHost host = hosts.get(members.size());
            copy(name, members.size());
            host.run(manual("useradd")
                    .replace(" a/", " " + name + "/")
                    .replace("systemctl enable --now", "systemctl --root / enable"));
            members.add(host.startUnit());
        }
        for (ChildProcess member : members) {
            member.awaitLine(line -> line.startsWith("carabiner ready "), EmptyHost.TIMEOUT);
        }
    }

    private void copy(String name, int host) {
        Command.run(
                "cp",
                "-r",
                operator().home().resolve("shop").resolve(name).toString(),
                hosts.get(host).home().toString());
    }

    private EmptyHost operator() {
        return hosts.get(NAMES.size());
    }

    /** Returns the one block or span of code on the page that has these words, with our addresses. */
    private String manual(String words) throws IOException {
        List<String> blocks = Pattern.compile("(?s)```\\w*\\n(.*?)```|`([^`]+)`")
                .matcher(Files.readString(Path.of("src/site/markdown/running.md")))
                .results()
                .map(block -> block.group(block.group(1) == null ? 2 : 1))
                .filter(block -> block.contains(words))
                .toList();
        assertThat(blocks).as(words).hasSize(1);
        return blocks.get(0).replace("10.0.0.", networks.get(0).host(0).replaceFirst("\\d+$", ""));
    }

    private static String word(Path path) {
        return ShellWords.quote(path.toAbsolutePath().toString());
    }
}
