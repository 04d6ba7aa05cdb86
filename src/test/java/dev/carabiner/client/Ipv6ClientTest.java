package dev.carabiner.client;

import static dev.carabiner.cluster.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.junit5.VertxExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A unit test, because integration tests run without IPv6. */
@ExtendWith(VertxExtension.class)
final class Ipv6ClientTest {
    @Test
    void connect_toAnIpv6Address_sendsItsHandshake(Vertx vertx) {
        Promise<String> requested = Promise.promise();
        HttpServer server = vertx.createHttpServer()
                .webSocketHandler(
                        socket -> requested.tryComplete(socket.headers().get("Host") + socket.uri()));
        assumeTrue(await(server.listen(0, "::1").map(true).otherwise(false)), "needs IPv6 on loopback");
        String host = "[::1]:" + server.actualPort();

        CarabinerClient.connect(vertx, "http://" + host).onFailure(requested::tryFail);

        assertThat(await(requested.future())).isEqualTo(host + "/v1/ws");
    }
}
