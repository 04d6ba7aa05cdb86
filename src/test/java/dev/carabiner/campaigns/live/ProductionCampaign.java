package dev.carabiner.campaigns.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.carabiner.ChildProcess;
import dev.carabiner.ConsumerProcess;
import dev.carabiner.Platform;
import dev.carabiner.build.Programs;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.base.text.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the pages "Production" and "Running a cluster" on empty hosts, with their own commands.
 * Only addresses and names are changed, and the test runs each unit in the place of systemd. Needs root.
 *
 * <p>{@code -Dcarabiner.production.archive=FILE} names a release archive. Without it, the hosts get
 * the jar in {@code target}, and only the operator gets the script.
 */
final class ProductionCampaign {
    /** The fifth host takes the name of the first. */
    private static final List<String> NAMES = List.of("a", "b", "c", "d", "a", "e");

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
            String script = i == NAMES.size() ? word(Path.of("target/carabiner")) : "";
            host.run(
                    archive.isEmpty()
                            ? "install -D -t /opt/carabiner " + word(Path.of("target/carabiner.jar")) + " " + script
                            : "cp " + word(Path.of(archive)) + " .\n" + code("tar ", "compatibility"));
        }
    }

    @AfterEach
    void removeHosts() {
        hosts.forEach(EmptyHost::close);
        networks.forEach(Namespaces::close);
    }

    @Test
    void manual_leadsToALock_thatOutlastsTwoYearsOfChanges() throws Exception {
        operator().run(manual("init shop a=10.0.0.1"));
        startMembers("a", "b", "c");
        assertLockAndWholeCluster();
        assertThat(hosts.get(0).run("systemd-analyze verify /etc/systemd/system/carabiner.service 2>&1"))
                .doesNotContain("carabiner");
        assertThat(operator().run(AS_ADMIN + "CARABINER_CREDENTIAL= carabiner members || echo $?"))
                .isEqualTo("77");
        ChildProcess holder =
                operator().start(AS_ADMIN + "carabiner lock held -- sh -c 'echo $CARABINER_TOKEN; read line'");
        holder.awaitLine(line -> line.matches("\\d+"), EmptyHost.TIMEOUT);
        ChildProcess application = startSpringApplication();

        operator().run(manual("init shop d="));
        update(0, 1, 2);
        startMembers("d");
        assertOnlyTheGatewayIsOpen(operator());

        operator().run(manual("init shop a=10.0.0.5"));
        drain(0);
        update(1, 2, 3);
        startMembers("a");
        operator().run(manual("shop --remove"));
        drain(1);
        update(2, 3, 4);
        assertOnlyTheGatewayIsOpen(hosts.get(1));
        for (int host : List.of(3, 4)) {
            restart(host);
        }
        rotateAToken();
        ageAndRenewACertificate();

        assertThat(operator().run(AS_ADMIN + "carabiner lock-info held"))
                .contains(holder.out().get(0));
        holder.process().getOutputStream().write('\n');
        holder.process().getOutputStream().close();
        assertThat(holder.process().onExit()).succeedsWithin(EmptyHost.TIMEOUT);
        assertThat(holder.process().exitValue()).as(holder.err().toString()).isZero();

        replaceTheLastOldHost();
        replaceTheCa();
        for (int host : List.of(3, 4, 5)) {
            restart(host);
        }
        long before = orders(application);
        TestCluster.awaitUntil("further orders", () -> orders(application) > before + 10);
        assertThat(application.out()).noneMatch(line -> line.contains("LockException"));
        System.out.println(orders(application) + " orders, of which none has failed");
    }

    /** Starts the application of the page "ShedLock and WebFlux", which knows the first three hosts. */
    private ChildProcess startSpringApplication() throws InterruptedException {
        String libraries = ShellWords.quote(String.join(":", ConsumerProcess.libraries("spring")));
        ChildProcess application = operator()
                .start(
                        AS_ADMIN + "exec java -cp "
                                + word(Path.of("target/it/consumers/spring/target/classes")) + ":" + libraries
                                + " app.Application --order-loop=on --carabiner.client.discover=true --carabiner.client.members=$CARABINER_URL"
                                + " --carabiner.client.credential=$CARABINER_CREDENTIAL --carabiner.client.cacert=$CARABINER_CACERT");
        application.awaitLine(line -> line.startsWith("ordered"), EmptyHost.TIMEOUT);
        return application;
    }

    private static long orders(ChildProcess application) {
        return application.out().stream()
                .filter(line -> line.startsWith("ordered"))
                .count();
    }

    private void replaceTheLastOldHost() throws Exception {
        String admit = operator().run(manual("init shop e=") + " | grep 'nft insert'");
        install("e");
        for (int host : List.of(2, 3, 4, 5)) {
            hosts.get(host).run(admit);
        }
        members.add(hosts.get(5).startUnit());
        members.get(5).awaitStart(EmptyHost.TIMEOUT);
        drain(2);
        update(3, 4, 5);
    }

    private void replaceTheCa() throws Exception {
        List<String> steps = code("init new-ca", "security").lines().toList();
        operator().run(steps.get(0));
        for (String step : steps.subList(1, steps.size())) {
            operator().run(step);
            for (int host : List.of(3, 4, 5)) {
                long wanted = certificateChanges(host) + (step.contains("--renew") ? 2 : 1); // The gateway has no CA.
                update(host);
                TestCluster.awaitUntil("the new files in use", () -> certificateChanges(host) >= wanted);
            }
        }
    }

    private long certificateChanges(int host) {
        return members.get(host).err().stream()
                .filter(line -> line.contains("new certificate in use"))
                .count();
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

    private void rotateAToken() throws Exception {
        String add = "carabiner token billing --scope ring:read --file shop/tokens.yaml | grep -o 'cbn_[^ ]*' > ";
        operator().run("cp shop/tokens.yaml before; " + add + "old; carabiner init shop");
        update(2, 3, 4);
        operator().run("cp before shop/tokens.yaml; " + add + "new; carabiner init shop");
        update(2, 3);
        awaitStatus(status -> status.contains("token files differ between [a] and [c, d]"));
        update(4);
        awaitStatus(status -> !status.contains("differ"));
        assertThat(
                        operator()
                                .run(
                                        AS_ADMIN
                                                + "for token in old new; do carabiner members --credential $(cat $token) > /dev/null || echo $token $?; done"))
                .isEqualTo("old 77");
    }

    /** The hosts share one clock, so two years pass by a certificate that is 710 days old. */
    private void ageAndRenewACertificate() throws Exception {
        operator().run("""
                openssl pkcs12 -export -in shop/ca-key.pem -name ca -out old.p12 -passout pass:secret
                keytool -keystore old.p12 -storepass secret -genkeypair -alias c -keyalg EC -signer ca -dname CN=c \
                  -startdate -710d -validity 730 -ext san=dns:c,ip:%s
                keytool -keystore old.p12 -storepass secret -delete -alias ca
                openssl pkcs12 -in old.p12 -passin pass:secret -nodes -clcerts -out shop/c/member.pem
                """.formatted(networks.get(0).host(2)));
        update(2);
        awaitStatus(status -> status.contains("RENEW NOW: certificate CN=c"));
        Files.writeString(operator().home().resolve("prometheus.yaml"), """
                global: {scrape_interval: 3s, evaluation_interval: 1s}
                rule_files: ['%s']
                scrape_configs:
                  - {job_name: shop, scheme: https, tls_config: {ca_file: shop/ca.pem}, authorization: {credentials_file: new}, static_configs: [{targets: ['%s:8080']}]}
                """.formatted(
                Path.of("docker/alerts.yaml").toAbsolutePath(), networks.get(0).host(2)));
        var _ = operator()
                .start(
                        "exec prometheus --config.file prometheus.yaml --storage.tsdb.path metrics --web.listen-address 127.0.0.1:9090");
        String fires =
                " curl -s http://127.0.0.1:9090/api/v1/alerts | grep -q CarabinerCertificateExpiring; do sleep 1; done";
        operator().run("until" + fires);

        operator().run(manual("--renew"));
        update(2, 3, 4);
        operator().run("while" + fires);
        awaitStatus(status -> !status.contains("RENEW"));
    }

    private void assertOnlyTheGatewayIsOpen(EmptyHost from) throws InterruptedException {
        assertThat(from.run("for port in 5701 5801 5901 8080; do ! timeout 2 bash -c \": > /dev/tcp/"
                        + networks.get(0).host(2) + "/$port\" || echo $port; done"))
                .isEqualTo("8080");
    }

    private void update(int... numbers) throws Exception {
        for (int host : numbers) {
            String name = NAMES.get(host);
            copy(name, host);
            hosts.get(host)
                    .run(manual("a/member.pem").replace("a/member.pem", name + "/*.pem " + name + "/*.yaml")
                            + "; nft -f " + name + "/carabiner.nft");
        }
    }

    private void drain(int host) throws InterruptedException {
        awaitStatus(status -> status.contains("whole"));
        operator().run(AS_ADMIN + "carabiner drain " + NAMES.get(host));
        assertThat(members.get(host).awaitExit(EmptyHost.TIMEOUT)).isZero();
    }

    private void restart(int host) throws InterruptedException {
        awaitStatus(status -> status.contains("whole"));
        members.get(host).terminate();
        assertThat(members.get(host).awaitExit(EmptyHost.TIMEOUT)).isZero();
        members.set(host, hosts.get(host).startUnit());
        members.get(host).awaitStart(EmptyHost.TIMEOUT);
    }

    private void awaitStatus(Predicate<String> wanted) throws InterruptedException {
        for (int tries = 0; !wanted.test(operator().run(AS_ADMIN + "carabiner cluster")); tries++) {
            assertThat(tries).as("tries").isLessThan(60);
        }
    }

    private void assertLockAndWholeCluster() throws Exception {
        assertThat(operator().run(manual("I have the lock"))).isEqualTo("I have the lock");
        assertThat(operator().run(AS_ADMIN + "carabiner cluster")).contains("whole", "restart of all members: yes");
    }

    /** Installs the members on the next free hosts, and waits until they are ready. */
    private void startMembers(String... names) throws Exception {
        for (String name : names) {
            install(name);
            members.add(hosts.get(members.size()).startUnit());
        }
        for (ChildProcess member : members.subList(members.size() - names.length, members.size())) {
            member.awaitLine(line -> line.startsWith("carabiner ready "), EmptyHost.TIMEOUT);
        }
    }

    private void install(String name) throws Exception {
        EmptyHost host = hosts.get(members.size());
        copy(name, members.size());
        String steps = Files.exists(host.home().resolve(name).resolve("carabiner.nft"))
                ? manual("useradd") + "nft -f /etc/carabiner.nft"
                : manual("useradd").replaceAll(".*nft.*|carabiner-firewall ", "");
        host.run(steps.replace(" a/", " " + name + "/").replace("systemctl enable --now", "systemctl --root / enable"));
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

    private String manual(String words) throws IOException {
        return code(words, "production", "running");
    }

    /** Returns the one block or span of code on these pages that has these words, with our addresses. */
    private String code(String words, String... names) throws IOException {
        StringBuilder pages = new StringBuilder();
        for (String page : names) {
            pages.append(Files.readString(Path.of("src/site/markdown", page + ".md")));
        }
        List<String> blocks = Pattern.compile("(?s)```\\w*\\n(.*?)```|`([^`]+)`")
                .matcher(pages)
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
