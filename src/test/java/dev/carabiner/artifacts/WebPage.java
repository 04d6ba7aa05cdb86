package dev.carabiner.artifacts;

import dev.carabiner.cluster.TestCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.regex.Pattern;

/** A page of an application that a test has started. */
record WebPage(int port, String path) {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** Returns the status, a space and the body. */
    String read() {
        return HTTP.sendAsync(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .thenApply(response -> response.statusCode() + " " + response.body())
                .join();
    }

    void await(String pattern) {
        TestCluster.awaitUntil(
                pattern + " at " + path,
                () -> Pattern.compile(pattern, Pattern.DOTALL).matcher(read()).find());
    }
}
