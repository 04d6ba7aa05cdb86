package dev.carabiner.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.InitCluster;
import dev.carabiner.ThreeMembers;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.gateway.Await;
import dev.carabiner.internal.gateway.RawPeer;
import dev.carabiner.internal.gateway.http.Browser;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Ends a page that holds locks, in a real browser. Its leases are too long to expire meanwhile. */
@ExtendWith(VertxExtension.class)
final class PageEndIT {
    /** Takes a number of plain locks, and two that outlast the page. For one lock, it waits a second time. */
    private static final String TAKE = """
            await (async () => {
              const { locks } = (await import('%1$s/client.js')).connect('%1$s', { credential: window.token });
              const take = (name, options) => locks.acquire('%2$s' + name, { ttl: 600_000, ...options });
              window.leases = await Promise.all(Array.from({ length: %3$d - 1 }, (_, number) => take(number)));
              leases.push(await take('last'));
              window.kept = await Promise.all([take('hold', { atLeast: 1_000 }), take('keep', { onClose: 'keep' })]);
              window.again = take(0);
            })()""";

    /**
     * Chromium gives a tab that closes only half a second, however busy the machine is. So this test
     * runs alone, and the tab closes with few leases.
     */
    @Test
    @Tag("alone")
    void page_thatIsLeftShownAgainAndClosed_keepsOnlyTheLocksThatAskedForIt(Vertx vertx, @TempDir Path profile)
            throws Exception {
        Browser.require();
        String origin = serveEmptyPages(vertx);
        Browser browser = Browser.start(vertx, profile);
        try (ThreeMembers cluster = ThreeMembers.start(1, 0, Map.of("http.origins", origin))) {
            URI member = URI.create(cluster.urls().get(0));
            browser.open(origin + "/first");
            browser.awaitValue("location.pathname + document.readyState", "/firstcomplete");
            browser.evaluate(TAKE.formatted(member, "left.", 500)); // More than fit into the send window.
            assertThat(held(member, "left.")).hasSize(502);

            browser.open(origin + "/second");
            awaitOnlyKept(member, "left.");

            browser.evaluate("setTimeout(() => history.back())");
            browser.awaitValue("window.leases?.every(lease => lease.signal.aborted)", "true");
            assertThat(browser.evaluate("[...kept, await again].map(lease => lease.held())"))
                    .isEqualTo("true,true,true");
            browser.evaluate(TAKE.formatted(member, "closed.", 5));

            browser.closeTab();
            awaitOnlyKept(member, "closed.");
        } finally {
            browser.end();
        }
    }

    @Test
    @Tag("alone")
    void page_inFirefoxWithTlsAndAToken_keepsOnlyTheLocksThatAskedForIt(
            Vertx vertx, @TempDir Path profile, @TempDir Path folder) throws Exception {
        String origin = serveEmptyPages(vertx);
        try (Firefox firefox = new Firefox(vertx, profile);
                InitCluster cluster = new InitCluster(folder, Map.of("CARABINER_HTTP_ORIGINS", origin))) {
            cluster.start(0, 1, 2);
            CarabinerClient reader = TestCluster.await(CarabinerClient.connect(vertx, cluster.options()));
            firefox.open(origin + "/first");
            for (String end : List.of("left/", "reloaded/")) {
                firefox.run("window.token = '" + cluster.token() + "';"
                        + TAKE.formatted(cluster.url(0), end, end.equals("left/") ? 199 : 5));
                if (end.equals("left/")) {
                    firefox.open(origin + "/second");
                } else {
                    firefox.reload();
                }
                Supplier<JsonArray> held =
                        () -> TestCluster.await(reader.call("lock.list", JsonObject.of("prefix", end, "count", 1_000)))
                                .getJsonArray("locks");
                TestCluster.awaitUntil(
                        "the releases of " + end, () -> held.get().size() <= 2);
                assertThat(held.get().encode()).contains(end + "hold", end + "keep");
            }
        }
    }

    private static String serveEmptyPages(Vertx vertx) throws Exception {
        int port = TestCluster.freePorts(1).element();
        var _ = Await.result(vertx.createHttpServer()
                .requestHandler(request -> request.response()
                        .putHeader("Content-Type", "text/html")
                        .end("<!doctype html>")
                        .onFailure(gone -> {}))
                .listen(port, "127.0.0.1"));
        return "http://127.0.0.1:" + port;
    }

    private static void awaitOnlyKept(URI member, String prefix) throws Exception {
        // Waits at the member first, because polling would take processor time from the page.
        RawPeer.Response next = RawPeer.request(
                member.getPort(),
                "POST",
                "/v1/locks/" + prefix + "last/acquire",
                "{\"wait\":15000,\"ttl\":100}",
                "Host: " + member.getAuthority());
        assertThat(next.status()).as(next.body()).isEqualTo(200);
        Await.until("the releases of " + prefix, () -> held(member, prefix).size() <= 2);
        assertThat(held(member, prefix)).containsExactlyInAnyOrder(prefix + "hold", prefix + "keep");
    }

    private static List<String> held(URI member, String prefix) {
        try {
            RawPeer.Response listed = RawPeer.request(member.getPort(), "GET", "/v1/locks?count=1000&prefix=" + prefix);
            assertThat(listed.status()).as(listed.body()).isEqualTo(200);
            return new JsonObject(listed.body())
                    .getJsonArray("locks").stream()
                            .map(lock -> ((JsonObject) lock).getString("lock"))
                            .toList();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
