package dev.carabiner.bench.member;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import java.net.URI;

/** The locks of one member over HTTP. Their names must need no escapes in a URL. */
record HttpLocks(HttpClient client, URI member) {
    /** Enough for a connection for each caller. The pool opens only those that are needed. */
    private static final int CONNECTION_LIMIT = 1_024;

    static HttpLocks at(Vertx vertx, String url) {
        return new HttpLocks(
                vertx.createHttpClient(new PoolOptions().setHttp1MaxSize(CONNECTION_LIMIT)), URI.create(url));
    }

    Future<Buffer> post(String lock, String action, Buffer body) {
        return send(HttpMethod.POST, "/v1/locks/" + lock + "/" + action, body);
    }

    /** Returns how many wait for a lock at its owner. */
    Future<Integer> waiting(String lock) {
        return send(HttpMethod.GET, "/v1/locks/" + lock, Buffer.buffer())
                .map(body -> body.toJsonObject().getInteger("waiting"));
    }

    private Future<Buffer> send(HttpMethod method, String path, Buffer body) {
        return client.request(method, member.getPort(), member.getHost(), path)
                .compose(request -> request.send(body)
                        .compose(response -> response.statusCode() == 200
                                ? response.body()
                                : response.body().compose(error -> Future.failedFuture(error.toString()))));
    }
}
