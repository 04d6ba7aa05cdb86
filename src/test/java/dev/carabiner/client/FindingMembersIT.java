package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.Platform;
import dev.carabiner.TestAuthority;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.datagram.DatagramSocket;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.random.RandomGenerator;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a client finds members: behind a host name with several addresses, and by discovery. */
@ExtendWith(VertxExtension.class)
final class FindingMembersIT {
    private static final String NAME = "locks.test";
    /** A name with two addresses. No member listens on the first. */
    private static final String HOSTS = "127.0.0.2 " + NAME + "\n127.0.0.1 " + NAME + "\n";

    private static final JsonObject LOCK = JsonObject.of("lock", "a");

    private final TestAuthority authority = TestAuthority.named("authority");
    private final List<ReconnectingSocket> links = new ArrayList<>();
    /** The last bytes of the loopback addresses that the DNS server gives for any name. */
    private volatile List<Integer> records = List.of();

    private volatile int ttlSeconds;
    private volatile boolean dnsIsDown;

    private Path hosts;
    private Vertx members;
    private Vertx clients;

    @BeforeEach
    void start(Vertx unclustered, @TempDir Path folder) throws IOException {
        members = unclustered;
        DatagramSocket dns = members.createDatagramSocket();
        dns.handler(query -> {
            if (!dnsIsDown) {
                dns.send(answer(query.data()), query.sender().port(), "127.0.0.1")
                        .onFailure(gone -> {});
            }
        });
        int port = TestCluster.await(dns.listen(0, "127.0.0.1")).localAddress().port();
        hosts = Files.writeString(folder.resolve("hosts"), HOSTS);
        clients = Vertx.vertx(new VertxOptions()
                .setAddressResolverOptions(new AddressResolverOptions()
                        .setHostsPath(hosts.toString())
                        .addServer("127.0.0.1:" + port)
                        .setQueryTimeout(60_000)
                        .setSearchDomains(List.of())));
    }

    @AfterEach
    void stop() {
        links.forEach(link -> TestCluster.await(link.close()));
        TestCluster.await(clients.close());
    }

    /** Answers a DNS query (RFC 1035, section 4.1) with A records. */
    private Buffer answer(Buffer query) {
        List<Integer> found = query.getShort(query.length() - 4) == 1 ? records : List.of();
        Buffer answer = query.copy().setShort(2, (short) 0x8180).setShort(6, (short) found.size());
        found.forEach(last -> answer.appendShort((short) 0xc00c) // The name of the question.
                .appendInt(0x0001_0001)
                .appendInt(ttlSeconds)
                .appendShort((short) 4)
                .appendInt(0x7f00_0000 | last));
        return answer;
    }

    private static ClientOptions options(String url) {
        return ClientOptions.of(url).withSilence(Duration.ofSeconds(30)).connectingFor(Duration.ofSeconds(15));
    }

    private ReconnectingSocket opened(ClientOptions options) {
        // Always draws the smallest number, so the first address is tried first.
        ReconnectingSocket link = new ReconnectingSocket(clients, options, (RandomGenerator) () -> 0L);
        links.add(link);
        TestCluster.await(link.open());
        return link;
    }

    private FakeMember certifiedAs(String... names) {
        TestAuthority.Leaf leaf = authority.leaf("member", TestAuthority.Wish.USUAL, names);
        return new FakeMember(
                members,
                at("127.0.0.1", 0)
                        .setSsl(true)
                        .setKeyCertOptions(new PemKeyCertOptions()
                                .addCertValue(Buffer.buffer(leaf.certificate()))
                                .addKeyValue(Buffer.buffer(leaf.key()))));
    }

    private static HttpServerOptions at(String ip, int port) {
        return new HttpServerOptions().setHost(ip).setPort(port);
    }

    private ClientOptions secure(FakeMember member) {
        return options("wss://" + NAME + ":" + member.port())
                .trusting(new PemTrustOptions().addCertValue(Buffer.buffer(authority.pem())));
    }

    @Test
    void name_whoseFirstAddressRefuses_isReachedAtTheSecondUnderItsName() {
        Platform.assumeLoopbackAddresses();
        FakeMember member = certifiedAs(NAME);

        ReconnectingSocket link = opened(secure(member));

        TestCluster.awaitUntil("a socket", () -> !member.sockets().isEmpty());
        ServerWebSocket socket = member.sockets().get(0);
        assertThat(socket.headers().get("Host")).isEqualTo(NAME + ":" + member.port());
        assertThat(socket.uri()).isEqualTo("/v1/ws");
        assertThat(((ExtendedSSLSession) socket.sslSession()).getRequestedServerNames())
                .containsExactly(new SNIHostName(NAME));
        assertThat(link.member().map(Address::host)).contains(NAME);
    }

    @Test
    void name_whoseMemberIsCertifiedOnlyForItsIpAddress_getsNoCredential() {
        FakeMember member = certifiedAs("127.0.0.1", "other.test");
        records = List.of(1);
        ClientOptions options = options("wss://one.test:" + member.port())
                .trusting(secure(member).trust().orElseThrow())
                .withCredential("hunter2");

        assertThatThrownBy(() -> opened(options.connectingFor(Duration.ofSeconds(2))))
                .hasMessageContaining("No subject alternative DNS name matching one.test");
        assertThat(member.credentials()).isEmpty();
    }

    @Test
    void name_whoseRecordsChange_isFollowedAtAFailover() {
        Platform.assumeLoopbackAddresses();
        FakeMember first = new FakeMember(members);
        FakeMember later = new FakeMember(members, at("127.0.0.3", first.port()));
        later.echo();
        records = List.of(2, 1);
        ReconnectingSocket link = opened(options("ws://pods.test:" + first.port()));

        records = List.of(1, 2, 3);
        first.close(1001);

        assertThat(TestCluster.await(link.call("lock.get", LOCK))).isEqualTo(LOCK);
        assertThat(first.handshakes()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {NAME, "pods.test"})
    void name_thatMovesInTheHostsFileOrWithinItsTtl_isFollowed(String name) throws IOException {
        Platform.assumeLoopbackAddresses();
        FakeMember first = new FakeMember(members);
        FakeMember moved = new FakeMember(members, at("127.0.0.3", first.port()));
        first.echo();
        moved.echo();
        records = List.of(1);
        ttlSeconds = 600;
        ReconnectingSocket link = opened(options("ws://" + name + ":" + first.port()));

        records = List.of(3);
        Files.writeString(hosts, "127.0.0.3 " + NAME + "\n");
        retire(first, link);

        assertThat(TestCluster.await(link.call("lock.get", LOCK))).isEqualTo(LOCK);
        assertThat(moved.asked()).hasSize(1);
    }

    @Test
    void name_whileDnsIsDown_isReachedWithinItsTtl() {
        FakeMember member = new FakeMember(members);
        records = List.of(1);
        ttlSeconds = 600;
        var _ = opened(options("ws://pods.test:" + member.port()));

        dnsIsDown = true;
        member.close(1001);

        TestCluster.awaitUntil("another socket", () -> member.sockets().size() == 2);
    }

    private FakeMember welcoming(String cluster, FakeMember... others) {
        FakeMember member = new FakeMember(members);
        JsonArray urls =
                new JsonArray(Arrays.stream(others).map(FakeMember::url).toList());
        member.greet(socket -> FakeMember.say(
                socket, JsonObject.of("event", "welcome", "data", JsonObject.of("cluster", cluster, "members", urls))));
        member.echo();
        return member;
    }

    /** Sends a client away for good, after it has read the welcome. */
    private static void retire(FakeMember member, ReconnectingSocket link) {
        assertThat(TestCluster.await(link.call("lock.get", LOCK))).isEqualTo(LOCK);
        member.refuse(503);
        member.close(1001);
        TestCluster.awaitUntil("it is closed", () -> !member.closes().isEmpty());
    }

    @Test
    void discovery_passesStrangersAndRefusals_andReachesAMemberOfTheSameCluster() {
        FakeMember stranger = welcoming("another");
        FakeMember refusing = welcoming("shop");
        refusing.refuse(403);
        FakeMember found = welcoming("shop");
        FakeMember given = welcoming("shop", stranger, refusing, found);
        ReconnectingSocket link =
                opened(options(given.url()).withCredential("hunter2").discoveringMembers());
        List<String> events = new CopyOnWriteArrayList<>();
        link.listeners().onEvent((event, data) -> events.add(event));

        retire(given, link);

        assertThat(TestCluster.await(link.call("lock.get", LOCK))).isEqualTo(LOCK);
        assertThat(found.asked()).hasSize(1);
        assertThat(found.credentials()).containsExactly("Bearer hunter2");
        assertThat(List.of(stranger.handshakes(), refusing.handshakes())).containsExactly(1, 1);
        assertThat(stranger.asked()).isEmpty();
        assertThat(events).isEmpty();
    }

    @Test
    void discovery_reachesAMemberThatJoinedAfterTheWelcome() {
        FakeMember given = welcoming("shop");
        FakeMember later = welcoming("shop");
        ReconnectingSocket link = opened(options(given.url()).discoveringMembers());
        assertThat(TestCluster.await(link.call("lock.get", LOCK))).isEqualTo(LOCK);

        FakeMember.say(
                given.sockets().get(0),
                JsonObject.of("event", "members", "data", JsonObject.of("members", JsonArray.of(later.url()))));
        retire(given, link);

        assertThat(TestCluster.await(link.call("lock.get", LOCK))).isEqualTo(LOCK);
        assertThat(later.asked()).hasSize(1);
    }

    @Test
    void discovery_byDefault_isOff() {
        FakeMember other = welcoming("shop");
        FakeMember given = welcoming("shop", other);

        retire(given, opened(options(given.url())));

        TestCluster.awaitUntil("more tries", () -> given.handshakes() >= 3);
        assertThat(other.handshakes()).isZero();
    }
}
