package dev.carabiner.api.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.BlockingLease;
import dev.carabiner.Carabiner;
import dev.carabiner.ErrorCode;
import dev.carabiner.Lease;
import dev.carabiner.LockOptions;
import dev.carabiner.OperationFailure;
import dev.carabiner.TestAuthority;
import dev.carabiner.TestAuthority.Leaf;
import dev.carabiner.TestAuthority.Wish;
import dev.carabiner.TestClient;
import dev.carabiner.ThreeMembers;
import dev.carabiner.client.BlockingClient;
import dev.carabiner.client.CarabinerClient;
import dev.carabiner.client.ClientOptions;
import dev.carabiner.cluster.CarabinerClusterManager;
import dev.carabiner.cluster.ClusterSettings;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.config.CarabinerOptions;
import dev.carabiner.config.InvalidOptionException;
import dev.carabiner.internal.hazelcast.ClusterMember;
import dev.carabiner.internal.mesh.Endpoint;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests which peers get access to two members whose event bus and gateways use TLS. */
@ExtendWith(VertxExtension.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MemberTlsIT {
    private static final TestAuthority MEMBERS = TestAuthority.named("members");
    private static final TestAuthority CLIENTS = TestAuthority.named("clients");
    private static final TestAuthority STRANGERS = TestAuthority.named("strangers");
    /** The longest time that a refused connection may take to report the refusal. */
    private static final Duration REFUSAL_TIMEOUT = Duration.ofSeconds(30);
    /**
     * An unused lock is granted at once; but if the machine pauses for two seconds, a try without a
     * wait may fail.
     */
    private static final LockOptions WAITING = LockOptions.defaults().waitingFor(Duration.ofSeconds(20));

    @TempDir
    static Path folder;

    /** Kept, because Vert.x closes the sockets of a client that is garbage. */
    private final List<NetClient> clients = new ArrayList<>();

    private Vertx outside;
    private Optional<ThreeMembers> running = Optional.empty();

    @BeforeAll
    void start(Vertx unclustered) throws Exception {
        outside = unclustered;
        MEMBERS.into(folder, "members.pem");
        CLIENTS.into(folder, "clients.pem");
        STRANGERS.into(folder, "strangers.pem");
        MEMBERS.leaf("member", Wish.USUAL, "127.0.0.1", "member-1", "member-2").into(folder, "own");
        MEMBERS.leaf("worker", Wish.USUAL, "worker").into(folder, "worker");
        MEMBERS.leaf("web", Wish.USUAL, "127.0.0.1").into(folder, "web");
        STRANGERS.leaf("stranger").into(folder, "stranger");
        Map<String, String> settings = new HashMap<>(cluster("own", "members.pem"));
        settings.putAll(Map.of(
                "http.tls.certificate", folder.resolve("web.pem").toString(),
                "http.tls.key", folder.resolve("web.key").toString(),
                "http.tls.clientCa", folder.resolve("clients.pem").toString()));
        settings.put("locks.spread", "true");
        running = Optional.of(ThreeMembers.start(2, 0, settings));
    }

    private static Map<String, String> cluster(String leaf, String authorities) {
        return Map.of(
                "cluster.tls.certificate", folder.resolve(leaf + ".pem").toString(),
                "cluster.tls.key", folder.resolve(leaf + ".key").toString(),
                "cluster.tls.ca", folder.resolve(authorities).toString());
    }

    @AfterAll
    void stop() throws Exception {
        if (running.isPresent()) {
            running.get().close();
        }
    }

    @Test
    void locks_ofBothOwners_areTakenOverTheBus() throws Exception {
        for (Carabiner member : members().all()) {
            for (int i = 0; i < 8; i++) {
                // The other member owns some of eight names, and gets those requests over the
                // event bus.
                String name = member.name() + "/" + i;
                Lease lease = member.locks().acquire(name, WAITING).await(40, TimeUnit.SECONDS);
                assertThat(lease.token()).isPositive();
                lease.release().await(60, TimeUnit.SECONDS);
            }
        }
        assertThat(owners()).hasSize(2);
    }

    private Iterable<String> owners() {
        Carabiner member = members().member(0);
        return IntStream.range(0, 8)
                .mapToObj(i -> ask(member, "lock.get", new JsonObject().put("lock", member.name() + "/" + i)))
                .map(lock -> lock.getString("owner"))
                .distinct()
                .toList();
    }

    private static JsonObject ask(Carabiner member, String op, JsonObject args) {
        return TestCluster.await(TestClient.bus(member).insist(op, args));
    }

    @Test
    void gateways_inTls_areToldAsSuch() {
        assertThat(members().member(0).http()).startsWith("https://127.0.0.1:");
        JsonObject all = ask(members().member(0), "members.list", new JsonObject());
        assertThat(all.getJsonArray("members").stream().map(member -> ((JsonObject) member).getString("http")))
                .hasSize(2)
                .allMatch(http -> http.startsWith("https://127.0.0.1:"));
    }

    @Test
    void client_withTrustAndCertificate_takesLocks() throws Exception {
        ClientOptions patient = showing(CLIENTS.leaf("billing"))
                .connectingFor(Duration.ofSeconds(60))
                .withSilence(Duration.ofSeconds(30));
        CarabinerClient client = CarabinerClient.connect(outside, patient).await(60, TimeUnit.SECONDS);

        Lease lease = client.locks().acquire("over wss", WAITING).await(40, TimeUnit.SECONDS);

        assertThat(lease.token()).isPositive();
        assertThat(client.member()).hasValueSatisfying(uri -> assertThat(uri).hasScheme("wss"));
        client.close().await(60, TimeUnit.SECONDS);
    }

    @Test
    void blockingClient_withTheFactoriesOfTheJdk_takesALock() throws Exception {
        ClientOptions options = ClientOptions.of(members().member(0).http())
                .trusting(pem(MEMBERS).getTrustManagerFactory(outside))
                .withCertificate(pair(CLIENTS.leaf("billing")).getKeyManagerFactory(outside));

        try (BlockingClient client = BlockingClient.connect(options);
                BlockingLease lease = client.locks().acquire("tls/blocking")) {
            assertThat(lease.token()).isPositive();
        }
    }

    @Test
    void blockingClient_withPemFiles_takesALock(@TempDir Path files) throws Exception {
        CLIENTS.leaf("billing").into(files, "billing");
        ClientOptions options = ClientOptions.of(members().member(0).http())
                .trusting(MEMBERS.into(files, "ca.pem"))
                .withCertificate(files.resolve("billing.pem"), files.resolve("billing.key"));

        try (BlockingClient client = BlockingClient.connect(options);
                BlockingLease lease = client.locks().acquire("tls/files", WAITING)) {
            assertThat(lease.token()).isPositive();
        }
    }

    @Test
    void client_whoseCertificateOrTrustDoesNotFit_isToldSo() {
        ClientOptions trustingTheJvm = ClientOptions.of(members().member(0).http());
        ClientOptions byAnotherName = ClientOptions.of(
                        members().member(0).http().replace("127.0.0.1", "localhost"))
                .trusting(pem(MEMBERS))
                .withCertificate(pair(CLIENTS.leaf("billing")));
        // All in parallel, because each tries for seconds.
        List<Refused> refused = List.of(
                refused(showing(STRANGERS.leaf("stranger")), ""),
                refused(options(), ""),
                refused(trustingTheJvm, "certif"),
                refused(trustingTheJvm.trusting(pem(STRANGERS)), "certif"),
                refused(byAnotherName, "localhost"));

        for (Refused one : refused) {
            assertThatThrownBy(() -> one.connecting.await(60, TimeUnit.SECONDS))
                    .isInstanceOfSatisfying(
                            OperationFailure.class,
                            failure -> assertThat(failure.code()).isEqualTo(ErrorCode.UNAVAILABLE))
                    .hasMessageContaining("no connection to any of")
                    .hasMessageContaining(one.words);
        }
    }

    /** A client that cannot connect, and the words expected in its error. */
    private record Refused(Future<CarabinerClient> connecting, String words) {}

    private Refused refused(ClientOptions options, String words) {
        return new Refused(
                CarabinerClient.connect(
                        outside, options.connectingFor(Duration.ofSeconds(6)).withSilence(Duration.ofSeconds(30))),
                words);
    }

    @Test
    void ports_withoutACertificateOfMembers_closeTheConnectionUnanswered() throws Exception {
        NetClientOptions tls = new NetClientOptions()
                .setSsl(true)
                .setHostnameVerificationAlgorithm("")
                .setTrustOptions(pem(MEMBERS));
        Leaf stranger = STRANGERS.leaf("stranger");
        Leaf member = MEMBERS.leaf("another member");

        for (MemberPort memberPort : List.of(bus(), mesh())) {
            assertThat(answer(memberPort, new NetClientOptions())).isEmpty();
            assertThat(answer(memberPort, new NetClientOptions(tls))).isEmpty();
            assertThat(answer(memberPort, new NetClientOptions(tls).setKeyCertOptions(pair(stranger))))
                    .isEmpty();
            // The same bytes from a peer with a valid certificate are answered, so the certificate
            // was the reason.
            assertThat(answer(memberPort, new NetClientOptions(tls).setKeyCertOptions(pair(member))))
                    .as("answer at %s", memberPort.port)
                    .isNotEmpty();
        }
    }

    /** A port for members, and the first message that a member may send there. */
    private record MemberPort(String host, int port, Buffer greeting) {}

    private String answer(MemberPort memberPort, NetClientOptions options) throws Exception {
        Promise<String> heard = Promise.promise();
        NetClient client = outside.createNetClient(options);
        clients.add(client);
        client.connect(memberPort.port, memberPort.host)
                .onSuccess(socket -> greet(socket, memberPort.greeting, heard))
                .onFailure(refused -> heard.tryComplete(""));
        return heard.future().await(REFUSAL_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    private static void greet(NetSocket socket, Buffer greeting, Promise<String> heard) {
        socket.handler(bytes -> heard.tryComplete(bytes.toString()));
        socket.exceptionHandler(broken -> {});
        socket.closeHandler(closed -> heard.tryComplete(""));
        socket.write(greeting).onFailure(broken -> heard.tryComplete(""));
    }

    /** The connections that carry locks, and a greeting of a member with other settings. */
    private MemberPort mesh() {
        Buffer hello = new JsonObject()
                .put("oldest", 1)
                .put("newest", 1)
                .put("cluster", "other")
                .put("name", "x")
                .put("life", "x")
                .put("number", 1)
                .toBuffer();
        Buffer frame =
                Buffer.buffer().appendInt(hello.length()).appendByte((byte) 1).appendBuffer(hello);
        Endpoint address = ClusterMember.of(members().member(0).vertx()).mesh().address();
        return new MemberPort(address.host(), address.port(), frame);
    }

    private CarabinerClusterManager manager() {
        return (CarabinerClusterManager) ((VertxInternal) members().member(0).vertx()).clusterManager();
    }

    /** The event bus, and a ping. */
    private MemberPort bus() throws Exception {
        Promise<NodeInfo> found = Promise.promise();
        manager().getNodeInfo(manager().getNodeId(), found);
        NodeInfo bus = found.future().await(60, TimeUnit.SECONDS);
        byte[] address = "__vertx_ping".getBytes(java.nio.charset.StandardCharsets.UTF_8);
        Buffer message = Buffer.buffer()
                .appendByte((byte) 1) // The version of the wire protocol.
                .appendByte((byte) 1) // The codec of pings.
                .appendByte((byte) 0) // Sent, not published.
                .appendInt(address.length)
                .appendBytes(address)
                .appendInt(0) // No address to reply to.
                .appendInt(1)
                .appendString("x") // The sender.
                .appendInt(4); // No headers: only their length.
        return new MemberPort(
                bus.host(),
                bus.port(),
                Buffer.buffer().appendInt(message.length()).appendBuffer(message));
    }

    @Test
    void member_inClearText_isRefusedAsItJoins() {
        assertThatThrownBy(() -> join(Map.of()))
                .hasMessageMatching(
                        "cluster.join: 127.0.0.1:[0-9]+ \\(.*\\) \\(expected: .* the same cluster.name and cluster.tls.*");
    }

    @Test
    void member_ofAnotherAuthority_isRefusedAsItJoins() {
        assertThatThrownBy(() -> join(cluster("stranger", "strangers.pem")))
                .hasMessageMatching("cluster.join: .* \\(expected: .* a certificate from the same CA\\)");
    }

    @Test
    void member_whoseCertificateIsOfNoAuthorityOfItsOwn_doesNotStart() {
        assertThatThrownBy(() -> join(cluster("stranger", "members.pem")))
                .isInstanceOf(InvalidOptionException.class)
                .hasMessageStartingWith("cluster.tls.certificate: " + folder.resolve("stranger.pem")
                        + " (expected: a certificate issued by a CA in cluster.tls.ca: ");
    }

    @Test
    void member_withTheCertificateOfAnother_doesNotStart() {
        Map<String, String> settings = new HashMap<>(cluster("worker", "members.pem"));
        settings.put("name", "member-3");

        assertThatThrownBy(() -> join(settings))
                .hasMessage("cluster.tls.certificate: " + folder.resolve("worker.pem")
                        + ", a certificate for worker (expected: one for member-3, the name of the member)");
    }

    @Test
    void member_thatTheOthersDoNotAdmit_isToldSoAndStartsNoClusterOfItsOwn() {
        Map<String, String> settings = new HashMap<>(cluster("worker", "members.pem"));
        settings.putAll(Map.of("name", "worker", "cluster.tls.names", "*"));

        assertThatThrownBy(() -> join(settings))
                .hasMessageStartingWith("cluster.join: 127.0.0.1:")
                .hasMessageContaining("a certificate for worker (expected: one for a host in cluster.join or a name in"
                        + " cluster.tls.names: 127.0.0.1)");
    }

    @Test
    void member_whoseGatewayHasNoKey_doesNotStart() {
        Map<String, String> settings = new HashMap<>(cluster("own", "members.pem"));
        settings.put("http.tls.certificate", folder.resolve("own.pem").toString());
        settings.put("http.tls.key", folder.resolve("none.key").toString());

        assertThatThrownBy(() -> join(settings))
                .isInstanceOf(InvalidOptionException.class)
                .hasMessage("http.tls.key: " + folder.resolve("none.key") + " (expected: a readable file)");
    }

    @Test
    void plainVertx_thatWasNotGivenTheSetting_doesNotJoin() {
        CarabinerClusterManager manager =
                new CarabinerClusterManager(new ClusterSettings(1, cluster("own", "members.pem")).nextMember(Map.of()));

        assertThatThrownBy(() -> Vertx.builder()
                        .withClusterManager(manager)
                        .buildClustered()
                        .await(60, TimeUnit.SECONDS))
                .hasMessageContaining("cluster.tls: set (expected: an event bus with the same TLS settings");
    }

    private void join(Map<String, String> settings) throws Exception {
        ClusterMember member = ClusterMember.of(members().member(0).vertx());
        CarabinerOptions options = CarabinerOptions.defaults()
                .with(Map.of(
                        "cluster.name",
                        member.clusterName(),
                        "cluster.join",
                        member.clusterAddress(),
                        "cluster.port",
                        "0",
                        "cluster.meshPort",
                        "0",
                        "http.port",
                        "0"))
                .with(settings);
        Carabiner joined = Carabiner.open(new VertxOptions(), options).await(60, TimeUnit.SECONDS);
        joined.close().await(60, TimeUnit.SECONDS);
    }

    private ThreeMembers members() {
        return running.orElseThrow();
    }

    private ClientOptions options() {
        return ClientOptions.of(members().member(0).http()).trusting(pem(MEMBERS));
    }

    private ClientOptions showing(Leaf own) {
        return options().withCertificate(pair(own));
    }

    private static PemTrustOptions pem(TestAuthority authority) {
        return new PemTrustOptions().addCertValue(Buffer.buffer(authority.pem()));
    }

    private static PemKeyCertOptions pair(Leaf leaf) {
        return new PemKeyCertOptions()
                .addKeyValue(Buffer.buffer(leaf.key()))
                .addCertValue(Buffer.buffer(leaf.certificate()));
    }
}
