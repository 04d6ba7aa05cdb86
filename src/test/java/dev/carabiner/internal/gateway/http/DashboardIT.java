package dev.carabiner.internal.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.gateway.Await;
import dev.carabiner.internal.gateway.GatewayInstrumentation;
import dev.carabiner.internal.gateway.RawPeer;
import dev.carabiner.internal.gateway.RawPeer.Response;
import dev.carabiner.internal.gateway.Readiness;
import dev.carabiner.internal.gateway.ScriptedOperations;
import dev.carabiner.internal.gateway.server.GatewaySettings;
import dev.carabiner.internal.gateway.server.Gateways;
import dev.carabiner.internal.gateway.server.TestGatewaySettings;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(VertxExtension.class)
class DashboardIT {
    private static Vertx vertx;
    private static int port;

    @BeforeAll
    static void open(Vertx unclustered) throws Exception {
        vertx = unclustered;
        GatewaySettings settings = TestGatewaySettings.of("127.0.0.1", 0, 1, 65_536, 4_096, 100);
        port = Await.result(Gateways.open(
                        vertx,
                        new ScriptedOperations(),
                        () -> Future.succeededFuture(Readiness.Verdict.READY),
                        settings,
                        GatewayInstrumentation.NONE))
                .actualPort();
    }

    @Test
    void page_isServed_andMayLoadNothingFromElsewhere() throws IOException {
        Response page = get("/");

        assertThat(page.status()).isEqualTo(200);
        assertThat(page.header("Content-Type")).isEqualTo("text/html; charset=utf-8");
        assertThat(page.header("Content-Security-Policy"))
                .contains("default-src 'none'", "script-src 'self'", "frame-ancestors 'none'")
                .doesNotContain("unsafe", "*", "http");
        // The policy would block all of these.
        assertThat(page.body()).doesNotContain("<script>", "<style", "style=", "onclick", "javascript:");
    }

    @Test
    void page_refersToFiles_thatAreServed() throws IOException {
        Set<String> referred = parts();

        assertThat(referred).contains("main.js", "client.js", "base.css", "icon.svg");
        for (String file : referred) {
            assertThat(get("/dashboard/" + file).status()).as(file).isEqualTo(200);
        }
    }

    @Test
    void scripts_useElementsOfThePage_andModulesThatItNames() throws IOException {
        Set<String> ids = found("id=\"([^\"]+)\"", get("/").body());

        for (String file : parts()) {
            String script = file.endsWith(".js") ? get("/dashboard/" + file).body() : "";
            assertThat(ids).as(file).containsAll(found("\\bat\\('([^']+)'\\)", script));
            assertThat(parts()).as(file).containsAll(found("from '\\./([^']+)'", script.replaceAll("(?m)^ \\*.*", "")));
            assertThat(script)
                    .as(file)
                    .doesNotContain("innerHTML", "outerHTML", "insertAdjacentHTML", "document.write", "eval(");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "base.css, text/css; charset=utf-8",
        "icon.svg, image/svg+xml",
        "main.js, text/javascript; charset=utf-8",
    })
    void part_hasItsType(String name, String type) throws IOException {
        assertThat(get("/dashboard/" + name).header("Content-Type")).isEqualTo(type);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/dashboard/index.html",
                "/dashboard/none.js",
                "/dashboard/",
                "/dashboard/..%2FDashboard.class",
                "/dashboard/../Dashboard.class",
                "/index.html"
            })
    void otherFile_isNotFound(String path) throws IOException {
        assertThat(get(path).status()).isEqualTo(404);
    }

    @Test
    void post_isNotAllowed() throws IOException {
        Response response = RawPeer.request(port, "POST", "/", "", "Host: localhost:" + port);

        assertThat(response.status()).isEqualTo(405);
        assertThat(response.header("Allow")).isEqualTo("GET, HEAD, OPTIONS");
    }

    /** The files to which the page refers. */
    private static Set<String> parts() throws IOException {
        return found("(?:src|href)=\"dashboard/([^\"]+)\"", get("/").body());
    }

    private static Response get(String path) throws IOException {
        return RawPeer.request(port, "GET", path, "", "Host: localhost:" + port);
    }

    private static Set<String> found(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map((MatchResult match) -> match.group(1))
                .collect(Collectors.toSet());
    }
}
