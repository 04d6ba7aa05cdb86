package dev.carabiner.internal.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.TestAuthority;
import dev.carabiner.TestAuthority.Wish;
import dev.carabiner.config.InvalidOptionException;
import dev.carabiner.internal.settings.ParsedOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.http.ClientAuth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BusTlsTest {
    private static final TestAuthority OLD = TestAuthority.named("old");

    @TempDir
    Path folder;

    @Test
    void applied_on_asksBothSidesForACertificateAndTrustsNoOther() throws IOException {
        EventBusOptions options = member(OLD, OLD.pem()).applied(new EventBusOptions());

        assertThat(options.isSsl()).isTrue();
        assertThat(options.isTrustAll()).isFalse();
        assertThat(options.getClientAuth()).isEqualTo(ClientAuth.REQUIRED);
        assertThat(options.getTrustOptions()).isNotNull();
        assertThat(options.getEnabledSecureTransportProtocols()).containsExactly("TLSv1.3");
        // Vert.x gives its own sockets a copy that it makes through JSON.
        EventBusOptions copy = new EventBusOptions(options.toJson());
        assertThat(copy.isTrustAll()).isFalse();
        assertThat(copy.getClientAuth()).isEqualTo(ClientAuth.REQUIRED);
        assertThat(copy.getKeyCertOptions()).isEqualTo(options.getKeyCertOptions());
        assertThat(copy.getTrustOptions()).isEqualTo(options.getTrustOptions());
    }

    @Test
    void applied_off_changesNothing() {
        BusTls off = BusTls.read(ParsedOptions.defaults().cluster());

        assertThat(off.label()).isEqualTo("off");
        assertThat(off.applied(new EventBusOptions()).toJson()).isEqualTo(new EventBusOptions().toJson());
    }

    @Test
    void sockets_certificateWithoutTheNameOfTheMember_areRefused() throws IOException {
        BusTls tls = member(OLD, OLD.pem());

        assertThat(tls.sockets("127.0.0.1", "127.0.0.1").certificates()).isPresent();
        assertThatThrownBy(() -> tls.sockets("a", "127.0.0.1"))
                .hasMessage("cluster.tls.certificate: " + folder.resolve("own.pem")
                        + ", a certificate for 127.0.0.1, localhost (expected: one for a, the name of the member)");
        assertThatThrownBy(() -> tls.sockets("localhost", "10.0.0.1"))
                .hasMessageEndingWith(
                        "(expected: one for a host in cluster.join or a name in cluster.tls.names:" + " 10.0.0.1)");
    }

    @Test
    void read_certificateForServersOnly_isRefused() throws IOException {
        OLD.leaf("web", Wish.USUAL.forServersOnly(), "localhost").into(folder, "web");
        ParsedOptions options = options("web", OLD.pem());

        assertThatThrownBy(() -> BusTls.read(options.cluster()))
                .isInstanceOf(InvalidOptionException.class)
                .hasMessageStartingWith("cluster.tls.certificate: " + folder.resolve("web.pem"));
    }

    private BusTls member(TestAuthority authority, String accepted) throws IOException {
        authority.leaf("member").into(folder, "own");
        return BusTls.read(options("own", accepted).cluster());
    }

    private ParsedOptions options(String name, String accepted) throws IOException {
        Path authorities = Files.writeString(folder.resolve("ca.pem"), accepted);
        return ParsedOptions.defaults()
                .with(Map.of(
                        "cluster.tls.certificate", folder.resolve(name + ".pem").toString(),
                        "cluster.tls.key", folder.resolve(name + ".key").toString(),
                        "cluster.tls.ca", authorities.toString()));
    }
}
