package dev.carabiner.internal.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.TestAuthority;
import dev.carabiner.TestAuthority.Leaf;
import dev.carabiner.internal.access.JwtForge;
import dev.carabiner.internal.gateway.TrustedProxies;
import dev.carabiner.internal.gateway.server.GatewaySettings;
import dev.carabiner.internal.gateway.server.TestGatewaySettings;
import dev.carabiner.internal.settings.ParsedOptions;
import dev.carabiner.internal.settings.PemFile;
import dev.carabiner.internal.settings.TlsFiles;
import dev.carabiner.site.ProxyProcess;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The dashboard in a browser: with a JWT that expires, over TLS, and behind a proxy with a path prefix. */
@ExtendWith(VertxExtension.class)
class DashboardAccessIT {
    private static final KeyPair ISSUER = JwtForge.rsaKeys();
    private static final Leaf CERTIFICATE = TestAuthority.named("web").leaf("a");
    /** Collects the page's WebSockets in {@code sockets}, and the URLs of its HTTP calls in {@code calls}. */
    private static final String RECORDER = """
            window.sockets = [];
            window.WebSocket = class extends WebSocket {
              constructor(...given) {
                super(...given);
                sockets.push(this);
              }
            };
            window.calls = [];
            const send = fetch;
            window.fetch = (url, options) => {
              calls.push(new URL(url, location));
              return send(url, options);
            };
            """;

    private static final String SOCKET_URLS = "[...new Set(sockets.map(it => it.url))]";

    @TempDir
    private static Path profile;

    private static Vertx vertx;
    private static Browser browser;

    @TempDir
    private Path folder;

    @SuppressWarnings("NullAway.Init") // Each test starts it, with settings of its own.
    private ShopMember member;

    @BeforeAll
    static void startBrowser(Vertx unclustered) throws Exception {
        Browser.require();
        vertx = unclustered;
        // Chromium then accepts the certificate with this key, and checks all others as usual.
        byte[] key = CERTIFICATE.keys().getPublic().getEncoded();
        String pin = Base64.getEncoder()
                .encodeToString(MessageDigest.getInstance("SHA-256").digest(key));
        browser = Browser.start(vertx, profile, "--ignore-certificate-errors-spki-list=" + pin);
        browser.show(1_280, "light");
    }

    @AfterAll
    static void endBrowser() throws Exception {
        if (browser != null) {
            browser.end();
        }
    }

    @AfterEach
    void closeMember() throws Exception {
        browser.open("about:blank");
        member.close();
        assertThat(browser.faults()).isEmpty();
    }

    @Test
    void jwt_replacedAtTheNotice_keepsEveryConnection() throws Exception {
        openWithJwts();
        member.script(
                "lock.acquire",
                args -> args.copy().put("token", 7).put("mode", "exclusive").put("waited", 0));
        member.script("lock.renew", args -> args.copy().put("ttl", 10_000));
        JsonObject first = claims(8);
        signIn(first);
        browser.awaitText("link", "Live");
        browser.click(".pane button");
        browser.awaitText("panes", "token 7");

        browser.awaitText("refused", "expires soon");
        signIn(claims(600));

        browser.awaitValue("Date.now() / 1000 > " + (first.getLong("exp") + 1), "true");
        assertThat(browser.evaluate("sockets.map(it => it.readyState === WebSocket.OPEN)"))
                .as("whether the sockets of the page and of its trial client are open")
                .isEqualTo("true,true");
        assertThat(browser.text("link")).isEqualTo("Live");
        assertThat(browser.text("login")).isEmpty();
        assertLockOpensAndBreaks();
    }

    @Test
    void jwt_thatHasExpired_showsNothingAsLive_untilAFreshOneIsEntered() throws Exception {
        openWithJwts();
        signIn(claims(5));
        browser.awaitText("locks", "lock/00002");

        browser.awaitText("link", "Token needed");
        browser.awaitText("refused", "expired");
        assertThat(browser.evaluate("document.querySelectorAll('[data-state=fresh]').length"))
                .isEqualTo("0");

        member.haveLocks(3);
        signIn(claims(600));

        browser.awaitText("link", "Live");
        browser.awaitText("locks", "lock/00003");
        assertLockOpensAndBreaks();
    }

    @Test
    void tls_carriesThePageAndItsSocket() throws Exception {
        CERTIFICATE.into(folder, "web");
        TlsFiles files = new TlsFiles(
                new PemFile("http.tls.certificate", folder.resolve("web.pem")),
                new PemFile("http.tls.key", folder.resolve("web.key")),
                Optional.empty());
        GatewaySecurity.Tls tls = new GatewaySecurity.Tls(files, files.read(), Duration.ofMinutes(1));
        openMember(TestGatewaySettings.withGuard(
                ShopMember.SETTINGS, new GatewaySecurity(List.of(), List.of(), Optional.of(tls))));
        String root = "127.0.0.1:" + port() + "/";

        browser.open("https://" + root, RECORDER);

        assertLockOpensAndBreaks();
        assertThat(browser.evaluate(SOCKET_URLS)).isEqualTo("wss://" + root + "v1/ws");
        assertEverythingIsUnder("https://" + root);
    }

    @Test
    void proxyWithAPrefix_keepsEverythingUnderIt_evenWithoutTheFinalSlash() throws Exception {
        TrustedProxies proxies = new TrustedProxies(List.of("127.0.0.1"));
        openMember(TestGatewaySettings.withGuard(
                ShopMember.SETTINGS, new GatewaySecurity(List.of(), List.of(), Optional.empty(), proxies, true)));
        try (ProxyProcess proxy = ProxyProcess.startWithPrefix(folder, port())) {
            String root = "127.0.0.1:" + proxy.port() + "/tools";

            browser.open("http://" + root, RECORDER);

            assertLockOpensAndBreaks();
            assertThat(browser.evaluate("location")).isEqualTo("http://" + root + "/#lock=lock/00001");
            assertThat(browser.evaluate(SOCKET_URLS)).isEqualTo("ws://" + root + "/v1/ws");
            assertEverythingIsUnder("http://" + root + "/");
        }
    }

    private void openWithJwts() throws Exception {
        Path keys = Files.writeString(folder.resolve("keys.pem"), JwtForge.pem(ISSUER));
        ParsedOptions options = ParsedOptions.defaults()
                .with(Map.of(
                        "auth.mode", "jwt",
                        "auth.jwt.keys", keys.toString(),
                        "auth.jwt.issuer", "https://issuer.example",
                        "auth.jwt.audience", "carabiner",
                        "auth.jwt.leeway", "0s"));
        openMember(TestGatewaySettings.withAuth(ShopMember.SETTINGS, options.auth()));
        browser.open(member.page(), RECORDER);
        browser.awaitText("link", "Token needed");
    }

    private void openMember(GatewaySettings settings) throws Exception {
        member = ShopMember.open(vertx, settings);
        member.haveMembers(1); // Links to other members would lead to their own addresses.
        member.haveLocks(2);
        member.answer("lock.get", ShopDocuments.lock(1));
        member.script("lock.break", args -> {
            JsonObject lease = JsonObject.of("token", 1_001, "holder", "holder of " + args.getString("lock"));
            return JsonObject.of("broken", JsonArray.of(lease));
        });
    }

    private int port() {
        return URI.create(member.page()).getPort();
    }

    private static JsonObject claims(long seconds) {
        return JwtForge.claims("ops", "admin", seconds);
    }

    private static void signIn(JsonObject claims) throws Exception {
        browser.type("token", JwtForge.rs256(claims, ISSUER));
        browser.click("#login button");
    }

    private static void assertLockOpensAndBreaks() throws Exception {
        browser.awaitText("locks", "lock/00001");
        browser.click("#locks a");
        browser.awaitText("lock-holders", "holder 1");
        browser.click("#break");
        browser.type("reason", "stuck");
        browser.click("#break-go");
        browser.awaitText("break-result", "holder of lock/00001");
    }

    /** Checks the files that the page has loaded, its HTTP calls, and its links. */
    private static void assertEverythingIsUnder(String root) throws Exception {
        browser.awaitValue("calls.length > 0", "true");
        String files = "performance.getEntriesByType('resource').map(it => it.name)";
        String urls = browser.evaluate("[..." + files + ", ...calls, ...document.links].join('\\n')");
        assertThat(urls.lines())
                .contains(root + "dashboard/main.js", root + "metrics", root + "openapi.yaml")
                .allSatisfy(url -> assertThat(url).startsWith(root));
    }
}
