package dev.carabiner.internal.access;

import dev.carabiner.internal.base.text.FileText;
import dev.carabiner.internal.base.text.PemBlock;
import dev.carabiner.internal.settings.AuthOptions.Jwt;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.PemTrustOptions;
import java.nio.file.Path;
import java.security.cert.CertPathBuilderException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Fetches the document at the {@code https} address of an issuer's keys, without blocking a thread.
 * Each fetch has a client of its own, and reads the files of CA and token anew, because Kubernetes
 * replaces both while a pod runs.
 *
 * @param timeout for a whole fetch, from the lookup of the host to the last byte
 */
record KeysDownload(Vertx vertx, Jwt options, Duration timeout) {
    /** The longest document, in bytes: room for a hundred keys with their certificates. */
    static final int MAX_BYTES = 256 << 10;

    /** Returns the text of the document. No failure shows the token. */
    Future<String> fetch() {
        return read("auth.jwt.keysCa", options.keysCa(), KeysDownload::authorities)
                .compose(authorities -> read("auth.jwt.keysToken", options.keysToken(), KeysDownload::token)
                        .compose(token -> fetch(request(token), authorities)));
    }

    private Future<Optional<String>> read(String key, Optional<Path> file, UnaryOperator<String> check) {
        return file.map(path -> WatchedFile.read(vertx, path)
                        .map(text -> Optional.of(check.apply(text)))
                        .recover(unusable -> refused(key + ": " + path + ": " + WatchedFile.reason(unusable))))
                .orElseGet(() -> Future.succeededFuture(Optional.empty()));
    }

    private static String authorities(String text) {
        if (PemBlock.all(text).stream().noneMatch(block -> block.type().equals("CERTIFICATE"))) {
            throw new IllegalArgumentException("no certificate (expected: PEM with at least one complete CERTIFICATE)");
        }
        return text;
    }

    private static String token(String text) {
        String token = text.strip();
        if (!token.matches("[\\x21-\\x7e]+")) {
            throw new IllegalArgumentException("not a token (expected: one word of printable ASCII)");
        }
        return token;
    }

    private HttpClient client(Optional<String> authorities) {
        HttpClientOptions secured =
                new HttpClientOptions().setSsl(true).setVerifyHost(true).setConnectTimeout((int) timeout.toMillis());
        authorities.ifPresent(pem -> secured.setTrustOptions(new PemTrustOptions().addCertValue(Buffer.buffer(pem))));
        return vertx.createHttpClient(secured);
    }

    private Future<String> fetch(RequestOptions request, Optional<String> authorities) {
        HttpClient client = client(authorities);
        return client.request(request)
                .compose(KeysDownload::send)
                .timeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .map(body -> FileText.of(body.getBytes()).text())
                .recover(this::explained)
                .andThen(over -> {
                    // This also ends a request that is still in flight.
                    var _ = client.close();
                });
    }

    private RequestOptions request(Optional<String> token) {
        RequestOptions request = new RequestOptions()
                .setAbsoluteURI(options.keysAddress().orElseThrow().toASCIIString())
                // A redirect could lead to clear text, or take the token to another host.
                .setFollowRedirects(false)
                .putHeader("User-Agent", "carabiner")
                // Without this header, a server may choose any encoding.
                .putHeader("Accept-Encoding", "identity")
                .putHeader("Accept", "application/jwk-set+json, application/json");
        token.ifPresent(secret -> request.putHeader("Authorization", "Bearer " + secret));
        return request;
    }

    private static Future<Buffer> send(HttpClientRequest request) {
        return request.send().compose(KeysDownload::body);
    }

    private static Future<Buffer> body(HttpClientResponse response) {
        Promise<Buffer> whole = Promise.promise();
        response.exceptionHandler(whole::tryFail);
        int status = response.statusCode();
        if (status != 200) {
            String hint = status == 401 || status == 403 ? "; if the issuer wants a token, set auth.jwt.keysToken" : "";
            return refused("status " + status + " (expected: 200, without a redirect" + hint + ")");
        }
        String encoding = String.valueOf(response.getHeader("Content-Encoding"));
        if (encoding.matches("(?i)gzip|deflate|br|zstd")) {
            return refused("Content-Encoding: " + encoding + " (expected: identity, as the request asked)");
        }
        Buffer body = Buffer.buffer();
        response.endHandler(end -> whole.tryComplete(body)).handler(part -> {
            if (body.length() + part.length() > MAX_BYTES) {
                whole.tryFail(
                        new IllegalArgumentException("a longer answer (expected: at most " + MAX_BYTES + " bytes)"));
            } else {
                body.appendBuffer(part);
            }
        });
        return whole.future();
    }

    private Future<String> explained(Throwable failure) {
        if (failure instanceof TimeoutException) {
            return refused("no complete answer (expected: one within " + timeout.toMillis() + " ms)");
        }
        boolean untrusted = Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
                .anyMatch(CertPathBuilderException.class::isInstance);
        return untrusted
                ? refused("a certificate of an unknown CA (expected: a CA in auth.jwt.keysCa or, without that"
                        + " setting, one that the JVM trusts)")
                : Future.failedFuture(failure);
    }

    private static <T> Future<T> refused(String reason) {
        return Future.failedFuture(new IllegalArgumentException(reason));
    }
}
