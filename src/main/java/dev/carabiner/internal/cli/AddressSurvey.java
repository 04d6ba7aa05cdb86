package dev.carabiner.internal.cli;

import dev.carabiner.client.ClientOptions;
import dev.carabiner.internal.base.text.OwnJson;
import dev.carabiner.internal.protocol.ClusterIdentity;
import dev.carabiner.internal.vertx.HostNames;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpResponseExpectation;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Asks all addresses of a client at once to which cluster they lead. It uses HTTP, because a client
 * neither gives up at a refused connection nor lets its user choose the IP address.
 */
final class AddressSurvey {
    private static final long TIMEOUT_MILLIS = 2_000;

    private final Vertx vertx;
    private final ClientOptions options;
    private final HttpClient http;
    private final Queue<Answer> answers = new ConcurrentLinkedQueue<>();

    /** @param address for people; includes the IP address if the host has several */
    private record Answer(String address, ClusterIdentity cluster) {}

    private AddressSurvey(Vertx vertx, ClientOptions options) {
        this.vertx = vertx;
        this.options = options;
        HttpClientOptions tls = new HttpClientOptions().setVerifyHost(true);
        options.trust().ifPresent(tls::setTrustOptions);
        options.certificate().ifPresent(tls::setKeyCertOptions);
        this.http = vertx.httpClientBuilder()
                .with(tls)
                // Without a handler, Vert.x logs a reset as an error. The request fails anyway.
                .withConnectHandler(connection -> connection.exceptionHandler(reset -> {}))
                .build();
    }

    /**
     * Returns the lines of a warning; none if all addresses that answer lead to one cluster. Completes
     * within 2 s, and never fails. Requests that are still open end with Vert.x.
     */
    static Future<List<String>> warning(Vertx vertx, ClientOptions options) {
        AddressSurvey survey = new AddressSurvey(vertx, options);
        return Future.join(options.addresses().stream()
                        .distinct()
                        .map(survey::askHost)
                        .toList())
                .timeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .transform(ended -> Future.succeededFuture(describe(List.copyOf(survey.answers))));
    }

    private Future<?> askHost(URI url) {
        RequestOptions request = request(url);
        String host = request.getHost().replaceAll("[\\[\\]]", "");
        return HostNames.resolveAll(vertx.getOrCreateContext(), host).compose(ips -> {
            if (ips.size() == 1 && options.addresses().size() == 1) {
                return Future.succeededFuture();
            }
            return Future.join(ips.stream()
                    .map(ip -> ask(request, ip)
                            .onSuccess(cluster ->
                                    answers.add(new Answer(url + (ips.size() > 1 ? " at " + ip : ""), cluster))))
                    .toList());
        });
    }

    private RequestOptions request(URI url) {
        String scheme = url.getScheme().matches("(?i)https|wss") ? "https://" : "http://";
        String prefix = URI.create(url.toASCIIString()).getRawPath().replaceFirst("(/v1/ws)?/?$", "");
        RequestOptions request = new RequestOptions()
                .setAbsoluteURI(scheme + url.getRawAuthority().replaceFirst(":$", "") + prefix + "/v1/cluster");
        options.credential().ifPresent(token -> request.putHeader("Authorization", "Bearer " + token));
        return request;
    }

    private Future<ClusterIdentity> ask(RequestOptions request, String ip) {
        return http.request(
                        new RequestOptions(request).setServer(SocketAddress.inetSocketAddress(request.getPort(), ip)))
                .compose(open ->
                        open.send().expecting(HttpResponseExpectation.SC_OK).compose(HttpClientResponse::body))
                .map(OwnJson::object)
                .expecting(document -> document.getValue("cluster") instanceof String)
                .map(ClusterIdentity::of);
    }

    private static List<String> describe(List<Answer> answers) {
        boolean agree = answers.stream()
                .allMatch(
                        one -> answers.stream().allMatch(other -> one.cluster().matches(other.cluster())));
        if (agree) {
            return List.of();
        }
        return Stream.concat(
                        Stream.of(
                                "warning: the addresses lead to different clusters, which can grant the same lock at once"),
                        answers.stream()
                                .map(answer -> answer.address() + " leads to " + answer.cluster())
                                .sorted())
                .toList();
    }
}
