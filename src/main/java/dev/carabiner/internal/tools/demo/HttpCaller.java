package dev.carabiner.internal.tools.demo;

import io.vertx.core.Future;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** A program outside of the cluster that posts lock operations over HTTP, as curl would. */
final class HttpCaller implements DemoClient {
    private final HttpClient client;
    private final String baseUrl;
    private final String member;

    HttpCaller(HttpClient client, String baseUrl, String member) {
        this.client = client;
        this.baseUrl = baseUrl;
        this.member = member;
    }

    @Override
    public String gateway() {
        return "HTTP, " + member;
    }

    @Override
    public Future<JsonObject> call(String op, JsonObject args) {
        String lock = URLEncoder.encode(args.getString("lock"), StandardCharsets.UTF_8);
        String action = op.substring("lock.".length());
        JsonObject body = args.copy();
        body.remove("lock");
        RequestOptions request = new RequestOptions()
                .setMethod(HttpMethod.POST)
                .setAbsoluteURI(baseUrl + "/v1/locks/" + lock + "/" + action);
        // Ask for the body in the same chain that sends the request: a body that arrives before the
        // program asks for it is lost.
        return client.request(request)
                .compose(open -> open.send(body.toBuffer()).compose(HttpCaller::result));
    }

    private static Future<JsonObject> result(HttpClientResponse response) {
        return response.body().compose(body -> {
            JsonObject json = new JsonObject(body);
            return response.statusCode() == 200
                    ? Future.succeededFuture(json)
                    : Future.failedFuture(CallFailure.of(json.getJsonObject("error")));
        });
    }
}
