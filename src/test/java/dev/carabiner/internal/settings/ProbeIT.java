package dev.carabiner.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Platform;
import dev.carabiner.ProgramRun;
import dev.carabiner.TestAuthority;
import dev.carabiner.TestAuthority.Wish;
import dev.carabiner.ThreeMembers;
import dev.carabiner.build.Programs;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the health probe of the image against members. */
@ExtendWith(VertxExtension.class)
class ProbeIT {
    private final TestAuthority authority = TestAuthority.named("web");

    @TempDir
    Path folder;

    @BeforeEach
    void needBashAndCurl() throws Exception {
        Platform.assumeBash4();
        Programs.require("curl");
    }

    @Test
    void probe_inClearText_passesOnlyWith200(Vertx vertx) throws Exception {
        HttpServer unready = vertx.createHttpServer()
                .requestHandler(request -> request.response()
                        .setStatusCode(request.path().equals("/health/live") ? 200 : 503)
                        .end("the reason")
                        .onFailure(gone -> {}))
                .listen(0, "127.0.0.1")
                .await(60, TimeUnit.SECONDS);
        int port = unready.actualPort();

        for (String host : new String[] {"127.0.0.1", "0.0.0.0", "::", "null"}) {
            assertThat(probe("live", port, Map.of("CARABINER_HTTP_HOST", host)).status())
                    .isZero();
        }
        ProgramRun refused = probe("ready", port, Map.of());
        assertThat(refused.status()).isEqualTo(1);
        assertThat(refused.output()).contains("503", "the reason");
    }

    @Test
    void probe_withTls_passesWhereverTheSettingsAre() throws Exception {
        authority
                .leaf("member", Wish.USUAL.forServersOnly(), "locks.example.org")
                .into(folder, "own");
        try (ThreeMembers member = ThreeMembers.start(1, 0, tls())) {
            assertPasses(probe("ready", port(member), presenting("CARABINER_HTTP_TLS", "own")));
            assertPasses(probe("ready", port(member), Map.of()));
        }
    }

    @Test
    void probe_withClientCertificates_presentsTheMembersOrItsOwn() throws Exception {
        authority.leaf("member").into(folder, "own");
        authority.leaf("probe").into(folder, "probe");
        TestAuthority.named("public").leaf("member").into(folder, "foreign");
        Map<String, String> settings = tls();
        settings.put("http.tls.clientCa", authority.into(folder, "ca.pem").toString());
        try (ThreeMembers member = ThreeMembers.start(1, 0, settings)) {
            assertPasses(probe("ready", port(member), presenting("CARABINER_HTTP_TLS", "own")));

            Map<String, String> variables = presenting("CARABINER_HTTP_TLS", "foreign");
            assertThat(probe("live", port(member), variables).status()).isEqualTo(1);
            variables.putAll(presenting("CARABINER_PROBE", "probe"));
            assertPasses(probe("live", port(member), variables));
        }
    }

    private Map<String, String> tls() {
        return new HashMap<>(Map.of("http.tls.certificate", folder + "/own.pem", "http.tls.key", folder + "/own.key"));
    }

    private Map<String, String> presenting(String prefix, String name) {
        String files = folder.resolve(name).toString();
        return new HashMap<>(Map.of(prefix + "_CERTIFICATE", files + ".pem", prefix + "_KEY", files + ".key"));
    }

    private static int port(ThreeMembers member) {
        return URI.create(member.urls().get(0)).getPort();
    }

    private static void assertPasses(ProgramRun probe) {
        assertThat(probe.status()).as(probe.output()).isZero();
    }

    private static ProgramRun probe(String question, int port, Map<String, String> variables)
            throws IOException, InterruptedException {
        Map<String, String> environment = new HashMap<>(variables);
        environment.put("CARABINER_HTTP_PORT", Integer.toString(port));
        return ProgramRun.of("", environment, "bash", "docker/probe.sh", question);
    }
}
