package dev.carabiner.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.Carabiner;
import dev.carabiner.ThreeMembers;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.gateway.PrefixProxy;
import dev.carabiner.internal.gateway.RawPeer;
import dev.carabiner.internal.gateway.RawPeer.Response;
import io.vertx.core.Future;
import io.vertx.ext.auth.User;
import io.vertx.ext.auth.authentication.AuthenticationProvider;
import io.vertx.ext.auth.authentication.UsernamePasswordCredentials;
import io.vertx.ext.web.handler.BasicAuthHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Serves a member without a port from an application's own server, with a proxy in front. */
class EmbeddedRoutesIT {
    /** Knows everybody whose password is the name, spelt twice. */
    private static final AuthenticationProvider USERS = credentials -> {
        UsernamePasswordCredentials login = (UsernamePasswordCredentials) credentials;
        return login.getPassword().equals(login.getUsername().repeat(2))
                ? Future.succeededFuture(User.fromName(login.getUsername()))
                : Future.failedFuture("unknown");
    };

    @Test
    void application_servesEverything_toItsOwnUsers() throws Exception {
        Map<String, String> settings =
                Map.of("http.port", "none", "http.names", "app.example.org", "http.trustedProxies", "127.0.0.1");
        try (ThreeMembers cluster = ThreeMembers.start(1, 0, settings)) {
            Carabiner member = cluster.member(0);
            int port = TestCluster.freePorts(1).iterator().next();
            var _ = member.vertx()
                    .deployVerticle(new EmbeddedRoutes(member, BasicAuthHandler.create(USERS), port))
                    .await(60, TimeUnit.SECONDS);
            int proxy = PrefixProxy.start(member.vertx(), "/tools", "198.51.100.7", port)
                    .await(60, TimeUnit.SECONDS)
                    .port();

            Response granted = post(proxy, "alice", "/v1/locks/alice%2Fa/acquire", "{\"leaseId\":\"l\"}");
            assertThat(granted.status()).isEqualTo(200);
            assertThat(post(proxy, "alice", "/v1/locks/bob%2Fa/acquire", "").errorCode())
                    .isEqualTo("forbidden");
            assertThat(post(proxy, "bob", "/v1/locks/alice%2Fa/release", "{\"leaseId\":\"l\"}")
                            .status())
                    .isEqualTo(403);
            assertThat(post(proxy, "alice", "/v1/locks/alice%2Fa/release", "{\"leaseId\":\"l\"}")
                            .status())
                    .isEqualTo(200);
            assertThat(RawPeer.request(proxy, "GET", "/tools/coordination/", "", "Host: app.example.org")
                            .status())
                    .isEqualTo(401);
            assertThat(RawPeer.request(proxy, "GET", "/tools/", "", "Host: app.example.org")
                            .body())
                    .isEqualTo("the application");
            try (RawPeer peer = new RawPeer(proxy)) {
                assertThat(peer.upgradeAt("/tools/coordination/v1/ws", proxy, "Host: app.example.org", login("alice"))
                                .status())
                        .isEqualTo(101);
                peer.sendText("{\"id\":1,\"op\":\"lock.get\",\"args\":{\"lock\":\"alice/a\"}}");
                assertThat(peer.readJson().getJsonObject("result").getString("state"))
                        .isEqualTo("free");
            }
            assertThatThrownBy(member::http).isInstanceOf(IllegalStateException.class);
            assertThat(member.members().get(0).http()).isEmpty();
        }
    }

    private static Response post(int port, String user, String path, String body) throws IOException {
        return RawPeer.request(port, "POST", "/tools/coordination" + path, body, "Host: app.example.org", login(user));
    }

    private static String login(String user) {
        byte[] both = (user + ":" + user.repeat(2)).getBytes(StandardCharsets.UTF_8);
        return "Authorization: Basic " + Base64.getEncoder().encodeToString(both);
    }
}
