package dev.carabiner.internal.access;

import static dev.carabiner.internal.access.JwtForge.jwk;
import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.Carabiner;
import dev.carabiner.TestAuthority.Leaf;
import dev.carabiner.TestAuthority.Wish;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.cluster.TestDirectories;
import dev.carabiner.internal.gateway.RawPeer;
import dev.carabiner.internal.gateway.RawPeer.Response;
import dev.carabiner.internal.settings.AuthOptions.Jwt;
import dev.carabiner.internal.settings.ParsedOptions;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts a member with each sample of the page "Security", and sends it tokens in the shapes of that
 * issuer. A server on loopback takes the place of the issuer's host.
 */
@ExtendWith(VertxExtension.class)
class IssuersIT {
    private static final Leaf FIRST = KeyServer.AUTHORITY.leaf("first", Wish.USUAL.withKeys("RSA"), "a");
    private static final Leaf NEXT = KeyServer.AUTHORITY.leaf("next", Wish.USUAL.withKeys("RSA"), "a");

    private static final String KEYCLOAK = """
            {"jti": "trrtcc:312ee6a1-7f22-4d5a-ae56-6de3c53e1873", "iss": "https://sso.example.org/realms/shop",
             "aud": ["carabiner", "account"], "sub": "f1c4f64e-2c0c-4cda-8c9f-9f3f8f3a2b0e", "typ": "Bearer",
             "azp": "billing", "acr": "1", "allowed-origins": ["/*"],
             "realm_access": {"roles": ["offline_access", "admin", "default-roles-shop"]},
             "resource_access": {"carabiner": {"roles": ["lock:write:orders/"]}, "account": {"roles": ["view-profile"]}},
             "scope": "profile email", "email_verified": false, "preferred_username": "service-account-billing"}
            """;
    private static final String ENTRA = """
            {"aud": "00001111-aaaa-2222-bbbb-3333cccc4444",
             "iss": "https://login.microsoftonline.com/aaaabbbb-0000-cccc-1111-dddd2222eeee/v2.0",
             "aio": "k2RgYHj9", "azp": "11112222-bbbb-3333-cccc-4444dddd5555", "azpacr": "1",
             "oid": "aaaaaaaa-0000-1111-2222-bbbbbbbbbbbb", "rh": "1.AQ.", "roles": ["lock:write:orders/"],
             "sub": "aaaaaaaa-0000-1111-2222-bbbbbbbbbbbb", "tid": "aaaabbbb-0000-cccc-1111-dddd2222eeee",
             "uti": "fqiBqXLPj0eQa82S-IYFAA", "ver": "2.0"}
            """;
    private static final String KUBERNETES = """
            {"aud": ["carabiner"], "iss": "https://kubernetes.default.svc.cluster.local",
             "jti": "ea28ed49-2e11-4280-9ec5-bc3d1d84661a",
             "kubernetes.io": {"namespace": "shop", "pod": {"name": "billing-0", "uid": "900f80ed"},
                               "serviceaccount": {"name": "billing", "uid": "a709ef71"}},
             "sub": "system:serviceaccount:shop:billing"}
            """;

    @TempDir
    private Path folder;

    private final List<Carabiner> members = new ArrayList<>();
    private KeyServer server;
    private int port;

    @BeforeEach
    void begin(Vertx vertx) {
        server = new KeyServer(vertx, "127.0.0.1");
    }

    @AfterEach
    void end() throws Exception {
        for (Carabiner member : members) {
            member.close().await(60, TimeUnit.SECONDS);
        }
    }

    @Test
    void keycloak_givesItsClientRoles_alsoToTheFirstRequestAfterARotation() throws Exception {
        JsonObject encryption = jwk(NEXT, "enc").put("alg", "RSA-OAEP").put("use", "enc");
        JsonObject first = jwk(FIRST, "first").put("alg", "RS256").put("use", "sig");
        server.publish(encryption, first);
        start("Keycloak");
        JsonObject claims = new JsonObject(KEYCLOAK);
        assertOnlyOrders(token(FIRST, "first", claims));
        assertThat(get("/v1/ring", token(FIRST, "first", claims.copy().put("typ", "ID")))
                        .errorMessage())
                .contains("typ ID");

        server.publish(encryption, jwk(NEXT, "next").put("alg", "RS256").put("use", "sig"), first);

        assertOnlyOrders(token(NEXT, "next", claims));
        assertThat(server.requests()).isEqualTo(2);
    }

    @Test
    void entra_givesRolesAndPermissions_alsoToTheFirstFrameAfterARotation() throws Exception {
        server.publish(entraKey(FIRST, "first"));
        start("Microsoft Entra ID");
        assertOnlyOrders(token(FIRST, "first", new JsonObject(ENTRA)));
        List<String> groups =
                Stream.generate(() -> UUID.randomUUID().toString()).limit(200).toList();
        JsonObject user = new JsonObject(ENTRA)
                .put("sub", "HKZpfaHyWadeOouYlitjrI-KffTm222X5rrV3xDqfKQ")
                .put("scp", "lock:read user_impersonation")
                .put("groups", new JsonArray(groups));

        server.publish(entraKey(FIRST, "first"), entraKey(NEXT, "next"));

        String large = token(NEXT, "next", user);
        try (RawPeer peer = new RawPeer(port)) {
            assertThat(peer.upgrade(port).status()).isEqualTo(101);
            peer.sendText(JsonObject.of("id", 1, "op", "auth", "args", JsonObject.of("token", large))
                    .encode());
            peer.sendText("{\"id\":2,\"op\":\"lock.get\",\"args\":{\"lock\":\"a\"}}");
            assertThat(peer.readJson().getJsonObject("result").getJsonArray("scopes"))
                    .containsExactly("lock:read", "lock:write:orders/");
            assertThat(peer.readJson().getBoolean("ok")).isTrue();
        }
        assertThat(get("/v1/locks", large).status())
                .as("%d characters", large.length())
                .isEqualTo(200);
    }

    private static JsonObject entraKey(Leaf leaf, String kid) {
        return jwk(leaf, kid)
                .put("use", "sig")
                .put("x5t", kid)
                .put("cloud_instance_name", "microsoftonline.com")
                .put("issuer", new JsonObject(ENTRA).getString("iss"));
    }

    @Test
    void kubernetes_givesScopesBySubject_andAnOutageIsShown() throws Exception {
        String keys = JwtForge.jwks(jwk(FIRST.keys(), "first").put("use", "sig").put("alg", "RS256"));
        server.answer(request -> KeyServer.reply(
                request, "Bearer of-the-pod".equals(request.getHeader("Authorization")) ? 200 : 403, keys));
        start("Kubernetes service accounts");
        JsonObject claims = new JsonObject(KUBERNETES);
        String console = token(FIRST, "first", claims.copy().put("sub", "system:serviceaccount:ops:console"));
        String unlisted = token(FIRST, "first", claims.copy().put("sub", "system:serviceaccount:shop:default"));
        assertOnlyOrders(token(FIRST, "first", claims));
        assertThat(acquire("orders%2F1", unlisted).status()).isEqualTo(403);
        assertThat(get("/v1/cluster", console).json().getJsonArray("unusableFiles"))
                .isEmpty();

        server.answer(503, "");
        try (RawPeer peer = new RawPeer(port)) {
            assertThat(peer.upgrade(port, "Authorization: Bearer " + token(NEXT, "next", claims))
                            .errorMessage())
                    .contains("unknown key, with kid next");
        }

        assertThat(get("/v1/cluster", console).json().getJsonArray("unusableFiles"))
                .containsExactly("auth.jwt.keys");
        assertThat(get("/metrics", console).body()).contains("carabiner_file_unusable{setting=\"auth.jwt.keys\"} 1");
    }

    /** Starts a member with the sample under this heading. Only the host and the files are replaced. */
    private void start(String heading) throws Exception {
        String page = Files.readString(Path.of("src/site/markdown/security.md"));
        String sample = page.split("\n### " + heading + "\n", -1)[1].split("```(yaml)?\n", -1)[1];
        ParsedOptions written = ParsedOptions.load(
                Map.of(),
                Map.of(
                        "config",
                        Files.writeString(folder.resolve("sample.yaml"), sample).toString()));
        Jwt jwt = written.auth().jwt().orElseThrow();
        String meshPort = TestCluster.freePorts(1).remove().toString();
        Map<String, String> own = new HashMap<>(Map.of(
                "auth.jwt.keys",
                server.address(jwt.keysAddress().orElseThrow().getPath()),
                "auth.jwt.keysCa",
                KeyServer.AUTHORITY.into(folder, "ca.crt").toString(),
                "cluster.name",
                "test-" + UUID.randomUUID(),
                "data.dir",
                TestDirectories.create(),
                "cluster.raft",
                "1",
                "cluster.join",
                "127.0.0.1:" + meshPort,
                "cluster.meshPort",
                meshPort,
                "cluster.port",
                TestCluster.freePorts(1).remove().toString(),
                "http.port",
                "0"));
        if (jwt.keysToken().isPresent()) {
            own.put(
                    "auth.jwt.keysToken",
                    Files.writeString(folder.resolve("token"), "of-the-pod").toString());
        }
        members.add(Carabiner.join(new VertxOptions(), written.with(own)).await(90, TimeUnit.SECONDS));
        port = URI.create(members.get(0).http()).getPort();
    }

    private static String token(Leaf key, String kid, JsonObject claims) {
        long now = Instant.now().getEpochSecond();
        return JwtForge.rs256(
                JsonObject.of("alg", "RS256", "typ", "JWT", "kid", kid),
                claims.copy().put("iat", now).put("nbf", now).put("exp", now + 3600),
                key.keys().getPrivate());
    }

    private void assertOnlyOrders(String token) throws IOException {
        Response granted = acquire("orders%2F" + UUID.randomUUID(), token);
        assertThat(granted.status()).as(granted.body()).isEqualTo(200);
        assertThat(granted.json().getLong("ttl")).as("the body was read").isEqualTo(54_321);
        Response refused = acquire("stock%2F1", token);
        assertThat(refused.status()).isEqualTo(403);
        assertThat(refused.header("WWW-Authenticate")).isEqualTo("Bearer error=\"insufficient_scope\"");
    }

    private Response acquire(String lock, String token) throws IOException {
        return RawPeer.request(
                port,
                "POST",
                "/v1/locks/" + lock + "/acquire",
                "{\"wait\":15000,\"ttl\":54321}",
                "Host: localhost:" + port,
                "Content-Type: application/json",
                "Authorization: Bearer " + token);
    }

    private Response get(String path, String token) throws IOException {
        return RawPeer.request(port, "GET", path, "", "Host: localhost:" + port, "Authorization: Bearer " + token);
    }
}
