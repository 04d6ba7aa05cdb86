package dev.carabiner.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ThreeWithVictim;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.gateway.http.Browser;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens the example page in two browsers, which contend for its lock while the member that they use
 * is killed.
 */
@ExtendWith(VertxExtension.class)
final class ContendPageIT {
    private static final Path PAGE = Path.of("src/site/resources/contend.html");
    private static final String TAKE = "document.getElementById('take').click()";

    @Test
    void page_inTwoBrowsersWhoseMemberIsKilled_getsTheLockInBoth(
            Vertx vertx, @TempDir Path first, @TempDir Path second, @TempDir Path folder) throws Exception {
        Browser.require();
        int port = TestCluster.freePorts(1).element();
        String origin = "http://127.0.0.1:" + port;
        var _ = TestCluster.await(vertx.createHttpServer()
                .requestHandler(request -> request.response()
                        .putHeader("Content-Type", "text/html; charset=utf-8")
                        .sendFile(PAGE.toAbsolutePath().toString())
                        .onFailure(gone -> {}))
                .listen(port, "127.0.0.1"));
        Browser one = Browser.start(vertx, first);
        Browser two = Browser.start(vertx, second);
        try (ThreeWithVictim cluster = ThreeWithVictim.start(folder, origin)) {
            String url = origin + "/?member=" + cluster.victimUrl();
            one.open(url);
            two.open(url);
            one.awaitText("holder", "free");
            two.awaitText("holder", "free");
            one.evaluate(TAKE);
            two.evaluate(TAKE);

            cluster.victim().signal("KILL");

            // Each of them holds the lock for 5 s.
            one.awaitText("mine", "has released it");
            two.awaitText("mine", "has released it");
            assertThat(one.faults()).isEmpty();
            assertThat(two.faults()).isEmpty();
        } finally {
            one.end();
            two.end();
        }
    }
}
