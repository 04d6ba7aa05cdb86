package dev.carabiner.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Platform;
import dev.carabiner.ThreeMembers;
import dev.carabiner.client.JavaScript;
import java.io.BufferedReader;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Stops, kills and reloads real proxies under a JavaScript client that holds a lock, while a rival
 * waits for that lock at the member itself.
 */
final class ProxyOutageIT {
    private static ThreeMembers cluster;

    @TempDir
    Path directory;

    @BeforeAll
    static void start() throws Exception {
        Platform.assumeSignals();
        cluster = ThreeMembers.start(1, 0, Map.of("http.trustedProxies", "127.0.0.1"));
    }

    @AfterAll
    static void end() throws Exception {
        if (cluster != null) {
            cluster.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void holder_whoseProxyStops_isToldBeforeTheNextGrant(ProxyProgram program) throws Exception {
        assertThat(outcome(program, "{}", ProxyProcess::stop)).containsExactly("told in time");
    }

    @ParameterizedTest
    @EnumSource
    void holder_whoseProxyIsKilled_isToldBeforeTheNextGrant(ProxyProgram program) throws Exception {
        assertThat(outcome(program, "{}", ProxyProcess::kill)).containsExactly("told in time");
    }

    @ParameterizedTest
    @EnumSource
    void holder_whoseProxyReloads_keepsItsLease(ProxyProgram program) throws Exception {
        assertThat(outcome(program, "{\"ttl\": 60000}", ProxyProcess::reload)).containsExactly("kept");
    }

    /** The exception that the guarantees name. It also shows that these tests can see an overlap. */
    @ParameterizedTest
    @EnumSource
    void holder_withOnCloseReleaseWhoseProxyStops_overlapsWithTheNext(ProxyProgram program) throws Exception {
        String options = "{\"onClose\": \"release\", \"ttl\": 60000}";

        assertThat(outcome(program, options, ProxyProcess::stop)).containsExactly("two holders");
    }

    private interface Trouble {
        void happenTo(ProxyProcess proxy) throws Exception;
    }

    /** Returns what {@code proxied.js} prints after the trouble. */
    private List<String> outcome(ProxyProgram program, String options, Trouble trouble) throws Exception {
        String member = cluster.urls().get(0);
        try (ProxyProcess proxy =
                ProxyProcess.start(program, directory, URI.create(member).getPort())) {
            String proxied = "http://127.0.0.1:" + proxy.port();
            Process clients = JavaScript.start("--no-warnings", "proxied.js", proxied, member, options);
            try (BufferedReader lines = clients.inputReader()) {
                assertThat(lines.readLine()).as(proxy.log()).isEqualTo("holds");
                trouble.happenTo(proxy);
                clients.getOutputStream().close();
                return lines.lines().toList();
            } finally {
                clients.destroyForcibly();
            }
        }
    }
}
