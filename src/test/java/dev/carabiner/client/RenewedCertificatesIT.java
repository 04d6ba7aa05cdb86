package dev.carabiner.client;

import dev.carabiner.TestAuthority;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.remote.RemoteSettings;
import dev.carabiner.internal.settings.ParsedOptions;
import dev.carabiner.spring.CarabinerAutoConfiguration;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** Renews the files of a running client, and restarts its member with certificates from a new CA. */
@ExtendWith(VertxExtension.class)
final class RenewedCertificatesIT {
    private final TestAuthority old = TestAuthority.named("old");
    private final TestAuthority next = TestAuthority.named("next");
    private final int port = TestCluster.freePorts(1).remove();

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"options", "remote", "spring"})
    void client_saysWhatIsStale_andUsesEachRenewedFile(String configuredBy, Vertx vertx) throws IOException {
        writeCa(old);
        writeCertificate(old);
        FakeMember first = member(vertx, old);
        try (BlockingClient client = connect(configuredBy)) {
            TestCluster.awaitUntil("a socket", () -> client.state() == ClientState.CONNECTED);
            first.stop();
            FakeMember restarted = member(vertx, next);
            awaitFailure(client, "certification path");

            writeCa(next);
            awaitFailure(client, "if the client certificate is");

            writeCertificate(next);
            TestCluster.awaitUntil("a new socket", () -> client.state() == ClientState.CONNECTED);

            Files.delete(folder.resolve("ca.pem"));
            Files.writeString(folder.resolve("own.pem"), "-----BEGIN CERT");
            restarted.close(1001);
            TestCluster.awaitUntil(
                    "a socket with the last usable files",
                    () -> restarted.sockets().size() > 1);
        }
    }

    private BlockingClient connect(String configuredBy) {
        String url = "https://127.0.0.1:" + port;
        Path ca = folder.resolve("ca.pem");
        Path own = folder.resolve("own.pem");
        return switch (configuredBy) {
            case "options" ->
                BlockingClient.connect(ClientOptions.of(url)
                        .trusting(ca)
                        .withCertificate(own, own)
                        .connectingInBackground());
            case "remote" -> {
                Map<String, String> variables = Map.of(
                        "CARABINER_REMOTE_MEMBERS",
                        url,
                        "CARABINER_REMOTE_CACERT",
                        ca.toString(),
                        "CARABINER_REMOTE_CERT",
                        own.toString());
                yield BlockingClient.connect(RemoteSettings.read(
                                ParsedOptions.load(variables, Map.of()).remote().orElseThrow())
                        .client());
            }
            default -> {
                AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
                Map<String, Object> properties = Map.of(
                        "carabiner.client.members",
                        url,
                        "carabiner.client.cacert",
                        ca.toString(),
                        "carabiner.client.cert",
                        own.toString());
                context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", properties));
                context.register(CarabinerAutoConfiguration.class);
                context.refresh();
                yield context.getBean(BlockingClient.class);
            }
        };
    }

    private static void awaitFailure(BlockingClient client, String words) {
        TestCluster.awaitUntil(words, () -> client.checkHealth().reason().contains(words));
    }

    private void writeCa(TestAuthority authority) throws IOException {
        Files.writeString(folder.resolve("ca.pem"), authority.pem());
    }

    private void writeCertificate(TestAuthority authority) throws IOException {
        TestAuthority.Leaf leaf = authority.leaf("client");
        Files.writeString(folder.resolve("own.pem"), leaf.certificate() + leaf.key());
    }

    private FakeMember member(Vertx vertx, TestAuthority authority) {
        TestAuthority.Leaf leaf = authority.leaf("member", TestAuthority.Wish.USUAL, "127.0.0.1");
        return new FakeMember(
                vertx,
                new HttpServerOptions()
                        .setHost("127.0.0.1")
                        .setPort(port)
                        .setSsl(true)
                        .setClientAuth(ClientAuth.REQUIRED)
                        .setTrustOptions(new PemTrustOptions().addCertValue(Buffer.buffer(authority.pem())))
                        .setKeyCertOptions(new PemKeyCertOptions()
                                .addCertValue(Buffer.buffer(leaf.certificate()))
                                .addKeyValue(Buffer.buffer(leaf.key()))));
    }
}
