package dev.carabiner.internal.mesh;

import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.TestAuthority;
import dev.carabiner.TestAuthority.Leaf;
import dev.carabiner.TestAuthority.Wish;
import dev.carabiner.Warnings;
import dev.carabiner.internal.mesh.MeshSettings.Seed;
import dev.carabiner.internal.mesh.MeshSettings.Sockets;
import dev.carabiner.internal.settings.PemFile;
import dev.carabiner.internal.settings.TlsFiles;
import dev.carabiner.internal.settings.TlsIdentity;
import dev.carabiner.internal.tls.PeerCertificates;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.TCPSSLOptions;
import io.vertx.junit5.VertxExtension;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests which members speak with each other over TLS, and what happens when certificates change.
 */
@ExtendWith(VertxExtension.class)
class MeshTlsIT {
    private static final TestAuthority OLD = TestAuthority.named("old");
    private static final TestAuthority NEW = TestAuthority.named("new");

    private final List<MeshEnd> ends = new ArrayList<>();
    private Vertx vertx;

    @BeforeEach
    void start(Vertx unclustered) {
        vertx = unclustered;
    }

    @AfterEach
    void stop() throws Exception {
        for (MeshEnd end : ends) {
            end.close();
        }
    }

    private MeshEnd member(String name, Sockets sockets, Seed... seeds) throws Exception {
        MeshEnd end = MeshEnd.open(vertx, name, name, Map.of(), List.of(seeds), 0, sockets);
        ends.add(end);
        return end;
    }

    /**
     * A member with a certificate for this name, which accepts the authorities, and admits
     * these names.
     */
    private static Sockets sockets(TestAuthority issuer, String certified, String authorities, String... admitted) {
        Leaf leaf = issuer.leaf(certified, Wish.USUAL, certified);
        PemFile unread = new PemFile("test", Path.of("unread.pem"));
        TlsIdentity identity = new TlsFiles(unread, unread, Optional.of(unread))
                .parse(List.of(bytes(leaf.certificate()), bytes(leaf.key()), bytes(authorities)));
        PeerCertificates members = PeerCertificates.acceptedBy(identity).admitting(List.of(admitted));
        Sockets plain = Sockets.inClearText();
        secured(plain.server(), leaf, authorities);
        secured(plain.client(), leaf, authorities);
        return new Sockets(
                plain.server().setClientAuth(ClientAuth.REQUIRED),
                plain.client().setHostnameVerificationAlgorithm(""),
                Optional.of(members::refusal));
    }

    private static void secured(TCPSSLOptions options, Leaf leaf, String authorities) {
        options.setSsl(true)
                .setEnabledSecureTransportProtocols(Set.of("TLSv1.3"))
                .setTrustOptions(new PemTrustOptions().addCertValue(Buffer.buffer(authorities)))
                .setKeyCertOptions(new PemKeyCertOptions()
                        .addKeyValue(Buffer.buffer(leaf.key()))
                        .addCertValue(Buffer.buffer(leaf.certificate())));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static Seed at(MeshEnd end) {
        return new Seed(end.mesh().address(), false);
    }

    private static boolean sees(MeshEnd end, String stranger) {
        try {
            return end.run(end.mesh()::unknownPeer).orElse("").contains(stranger);
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }

    @Test
    void member_withTheCertificateOfAnother_isRefusedAndBothSaySo() throws Exception {
        try (Warnings log = Warnings.open()) {
            MeshEnd a = member("a", sockets(OLD, "a", OLD.pem(), "*"));
            MeshEnd b = member("b", sockets(OLD, "c", OLD.pem(), "*"), at(a));

            String refusal = "a certificate for c (expected: one for b, the name of the member)";
            awaitUntil("the reason at the one that is refused", () -> sees(b, refusal));
            awaitUntil("a line of each", () -> log.with(refusal).size() == 2);
            assertThat(log.with(refusal))
                    .containsExactlyInAnyOrder(
                            "mesh: refused: b: " + refusal, "mesh: refused: a refuses this member: " + refusal);
            assertThat(a.connected()).isEmpty();
            assertThat(a.neighbours()).isEmpty();
            assertThat(b.neighbours()).isEmpty();
        }
    }

    @Test
    void dialler_thatDoesNotAdmitTheOther_refusesItAndBothSaySo() throws Exception {
        try (Warnings log = Warnings.open()) {
            MeshEnd a = member("a", sockets(OLD, "a", OLD.pem(), "*"));
            MeshEnd b = member("b", sockets(OLD, "b", OLD.pem(), "b", "d"), at(a));

            String refusal = "a certificate for a (expected: one for a host in cluster.join or a name in"
                    + " cluster.tls.names: b, d)";
            awaitUntil("the reason", () -> sees(b, refusal));
            awaitUntil("a line of each", () -> log.with(refusal).size() == 2);
            assertThat(log.with(refusal))
                    .containsExactlyInAnyOrder(
                            "mesh: refused: a: " + refusal, "mesh: refused: b refuses this member: " + refusal);
            assertThat(a.connected()).isEmpty();
        }
    }

    @Test
    void authority_replacedInThreeSteps_costsEachConnectionOnceAndOneAfterTheOther() throws Exception {
        MeshEnd a = member("a", sockets(OLD, "a", OLD.pem(), "*"));
        MeshEnd b = member("b", sockets(OLD, "b", OLD.pem(), "*"), at(a));
        MeshEnd c = member("c", sockets(OLD, "c", OLD.pem(), "*"), at(a));
        awaitUntil("both connections", () -> a.connected().equals(Set.of("b", "c")));
        b.connectTo("a", a);
        c.connectTo("a", a);

        for (MeshEnd end : ends) {
            secure(end, sockets(OLD, name(end), OLD.pem() + NEW.pem(), "*"));
        }
        for (MeshEnd end : ends) {
            secure(end, sockets(NEW, name(end), OLD.pem() + NEW.pem(), "*"));
        }
        assertThat(a.closed).isEmpty();
        secure(a, sockets(NEW, "a", NEW.pem(), "*"));

        awaitUntil("the end of the first old connection", () -> a.closed.size() == 1);
        long firstNanos = System.nanoTime();
        awaitUntil("the end of the second one", () -> a.closed.size() == 2);
        assertThat(Duration.ofNanos(System.nanoTime() - firstNanos)).isGreaterThan(Duration.ofSeconds(1));
        awaitUntil("new connections", () -> a.connected().equals(Set.of("b", "c")));
        assertThat(a.closed).containsExactlyInAnyOrder("b", "c");

        MeshEnd late = member("late", sockets(OLD, "late", OLD.pem() + NEW.pem(), "*"), at(a));
        awaitUntil("the refusal of an old certificate", () -> sees(late, "certificate"));
    }

    private String name(MeshEnd end) {
        return List.of("a", "b", "c").get(ends.indexOf(end));
    }

    private static void secure(MeshEnd end, Sockets sockets) throws Exception {
        end.run(() -> end.mesh().updateTls(sockets)).await(10, TimeUnit.SECONDS);
    }
}
