package dev.carabiner.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Platform;
import dev.carabiner.TestAuthority;
import dev.carabiner.client.ClientOptions;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.gateway.Await;
import dev.carabiner.internal.gateway.ScriptedOperations;
import dev.carabiner.internal.gateway.server.ScriptedGateways;
import dev.carabiner.internal.gateway.server.TestGatewaySettings;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** {@code carabiner cluster} compares what its addresses lead to. */
final class AddressSurveyIT {
    private static final String WARNING =
            "warning: the addresses lead to different clusters, which can grant the same lock at once";

    private final Vertx vertx = Vertx.vertx(new VertxOptions()
            .setAddressResolverOptions(new AddressResolverOptions()
                    .setHostsValue(Buffer.buffer("127.0.0.1 locks.test\n127.0.0.2 locks.test\n"))));

    @AfterEach
    void close() throws Exception {
        Await.result(vertx.close());
    }

    @Test
    void cluster_atTwoClustersOfOneName_warns_andKeepsItsOutputAndStatus() throws Exception {
        String x = member(JsonObject.of("clusterId", "x"));
        String y = member(JsonObject.of("clusterId", "y")).replace("http", "ws") + "/v1/ws";
        String dead = "http://127.0.0.1:" + TestCluster.freePorts(1).remove();

        // On a busy machine, a first request can outlast the survey.
        TestCluster.awaitUntil("a warning", () -> {
            CommandRun run = CommandRun.of(Map.of(), "cluster", "--json", "--url", String.join(",", x, dead, y));
            assertThat(run.status()).isZero();
            assertThat(run.out()).singleElement().asString().contains("\"clusterId\"");
            return run.err()
                    .equals(List.of(
                            "carabiner: " + WARNING,
                            "carabiner: " + x + " leads to shop (id x)",
                            "carabiner: " + y + " leads to shop (id y)"));
        });
    }

    @Test
    void cluster_withAMemberWithoutAnId_andASilentAddress_doesNotWarn() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            ClientOptions options = ClientOptions.of(
                    member(JsonObject.of("clusterId", "x")),
                    member(JsonObject.of()),
                    "http://127.0.0.1:" + silent.getLocalPort());

            assertThat(Await.result(AddressSurvey.warning(vertx, options))).isEmpty();
        }
    }

    @Test
    void cluster_forPeople_showsTheId() throws Exception {
        CommandRun run = CommandRun.of(Map.of(), "cluster", "--url", member(JsonObject.of("clusterId", "x")));

        assertThat(run.out()).contains("id: x");
        assertThat(run.err()).isEmpty();
    }

    @Test
    void hostName_withTlsAndAToken_isAskedAtEachIpAddress() throws Exception {
        Platform.assumeLoopbackAddresses();
        TestAuthority authority = TestAuthority.named("ours");
        TestAuthority.Leaf leaf = authority.leaf("member", TestAuthority.Wish.USUAL, "locks.test");
        PemTrustOptions trust = new PemTrustOptions().addCertValue(Buffer.buffer(authority.pem()));
        PemKeyCertOptions key = new PemKeyCertOptions()
                .addCertValue(Buffer.buffer(leaf.certificate()))
                .addKeyValue(Buffer.buffer(leaf.key()));
        HttpServerOptions tls = new HttpServerOptions()
                .setSsl(true)
                .setKeyCertOptions(key)
                .setTrustOptions(trust)
                .setClientAuth(ClientAuth.REQUIRED);
        int port = TestCluster.freePorts(1).remove();
        for (Map.Entry<String, String> each :
                Map.of("127.0.0.1", "shop", "127.0.0.2", "bank").entrySet()) {
            var _ = Await.result(vertx.createHttpServer(tls)
                    .requestHandler(request -> {
                        boolean allowed = request.path().equals("/locks/v1/cluster")
                                && "Bearer secret".equals(request.getHeader("Authorization"));
                        var _ = request.response()
                                .setStatusCode(allowed ? 200 : 403)
                                .end(JsonObject.of("cluster", each.getValue()).toBuffer());
                    })
                    .listen(port, each.getKey()));
        }
        String url = "https://locks.test:" + port + "/locks/";
        ClientOptions options =
                ClientOptions.of(url).trusting(trust).withCertificate(key).withCredential("secret");

        TestCluster.awaitUntil(
                "a warning",
                () -> TestCluster.await(AddressSurvey.warning(vertx, options))
                        .equals(List.of(
                                WARNING, url + " at 127.0.0.1 leads to shop", url + " at 127.0.0.2 leads to bank")));
    }

    /** Returns the URL of a member of the cluster {@code shop}. */
    private String member(JsonObject fields) throws Exception {
        ScriptedOperations operations = new ScriptedOperations();
        operations.scripts.put(
                "cluster.get",
                args -> Future.succeededFuture(
                        ScriptedOperations.echo("cluster.get", args).mergeIn(fields)));
        return "http://127.0.0.1:"
                + ScriptedGateways.open(
                                vertx, operations, TestGatewaySettings.of("127.0.0.1", 0, 1, 4_096, 65_536, 100))
                        .actualPort();
    }
}
