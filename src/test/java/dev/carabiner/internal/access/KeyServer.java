package dev.carabiner.internal.access;

import dev.carabiner.TestAuthority;
import dev.carabiner.TestAuthority.Leaf;
import dev.carabiner.TestAuthority.Wish;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemKeyCertOptions;
import java.util.concurrent.atomic.AtomicInteger;

/** Stands in for an issuer: serves keys over TLS on loopback, with a certificate of a private CA. */
final class KeyServer {
    static final TestAuthority AUTHORITY = TestAuthority.named("issuer");

    private final AtomicInteger requests = new AtomicInteger();
    private final HttpServer server;
    private volatile Handler<HttpServerRequest> answer = request -> {};

    /** @param certified the host in the certificate */
    KeyServer(Vertx vertx, String certified) {
        Leaf leaf = AUTHORITY.leaf("keys", Wish.USUAL, certified);
        HttpServerOptions options = new HttpServerOptions()
                .setSsl(true)
                .setKeyCertOptions(new PemKeyCertOptions()
                        .addCertValue(Buffer.buffer(leaf.certificate()))
                        .addKeyValue(Buffer.buffer(leaf.key())));
        server = TestCluster.await(vertx.createHttpServer(options)
                .requestHandler(request -> {
                    requests.incrementAndGet();
                    answer.handle(request);
                })
                .listen(0, "127.0.0.1"));
    }

    String address(String path) {
        return "https://127.0.0.1:" + server.actualPort() + path;
    }

    int requests() {
        return requests.get();
    }

    void publish(JsonObject... keys) {
        answer(200, JwtForge.jwks(keys));
    }

    void answer(int status, String body) {
        answer(request -> reply(request, status, body));
    }

    void answer(Handler<HttpServerRequest> handler) {
        answer = handler;
    }

    static void reply(HttpServerRequest request, int status, String body) {
        var _ = request.response().setStatusCode(status).end(body);
    }
}
