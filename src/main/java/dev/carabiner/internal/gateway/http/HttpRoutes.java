package dev.carabiner.internal.gateway.http;

import dev.carabiner.internal.gateway.AdmittedRequest;
import dev.carabiner.internal.gateway.RawRoute;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The paths of the HTTP gateway: those of the {@link Contract}, the contract itself, the dashboard,
 * health and metrics.
 */
public final class HttpRoutes {
    // Filled while the gateway is built, read-only afterwards.
    private final Map<String, Map<HttpMethod, RawRoute.Handler>> paths = new LinkedHashMap<>();

    /** @param gateway returns the gateway of the current context */
    public HttpRoutes(Contract contract, Supplier<HttpGateway> gateway, Health health) {
        contract.endpoints()
                .forEach(endpoint -> add(
                        endpoint.method(),
                        endpoint.path(),
                        (request, names) -> gateway.get().operate(request, names, endpoint)));
        ServedDocument document = new ServedDocument(contract.document());
        get(
                "/openapi.yaml",
                (request, names) -> request.exchange().respond(document.at(request.origin(), request.base())));
        get("/asyncapi.yaml", (request, names) -> request.exchange().respond(contract.messages()));
        Dashboard dashboard = new Dashboard();
        get("/", (request, names) -> dashboard.page(request.exchange()));
        get("/client.js", (request, names) -> dashboard.client(request.exchange()));
        get(
                "/dashboard/{file}",
                (request, names) -> dashboard.part(request.exchange(), names.getOrDefault("file", "")));
        get("/health/live", (request, names) -> health.live(request.exchange()));
        get("/health/ready", (request, names) -> health.ready(request.exchange()));
    }

    /** Adds {@code GET /metrics}. */
    public void show(MetricsEndpoint metrics) {
        get("/metrics", (request, names) -> metrics.respond(request));
    }

    private void get(String path, RawRoute.Handler handler) {
        add(HttpMethod.GET, path, handler);
    }

    private void add(HttpMethod method, String path, RawRoute.Handler handler) {
        if (paths.computeIfAbsent(path, unknown -> new LinkedHashMap<>()).put(method, handler) != null) {
            throw new IllegalStateException(method + " " + path + " is there already");
        }
    }

    /** Every path and method, such as {@code GET /v1/ring}. */
    List<String> all() {
        return paths.entrySet().stream()
                .flatMap(path -> path.getValue().keySet().stream().map(method -> method + " " + path.getKey()))
                .toList();
    }

    /** Adds the routes to a router. */
    public void mount(Router router) {
        // HEAD is a GET without its body; the server leaves that out.
        paths.forEach((path, handlers) -> handlers.forEach((method, handler) -> RawRoute.add(
                router,
                method.equals(HttpMethod.GET) ? Set.of(HttpMethod.GET, HttpMethod.HEAD) : Set.of(method),
                path,
                handler)));
        // After all others, because the router tries one route after the other.
        paths.forEach((path, handlers) -> {
            String allowed = allowed(handlers.keySet());
            RawRoute.add(router, Set.of(), path, (request, names) -> refuse(request, allowed));
        });
    }

    /** Responds to OPTIONS, and refuses the methods that no other route of the path has taken. */
    private static void refuse(AdmittedRequest request, String allowed) {
        if (request.request().method().equals(HttpMethod.OPTIONS)) {
            request.exchange().allow(allowed);
        } else {
            request.exchange().notAllowed(allowed);
        }
    }

    private static String allowed(Set<HttpMethod> methods) {
        Stream<String> implied = methods.contains(HttpMethod.GET) ? Stream.of("HEAD", "OPTIONS") : Stream.of("OPTIONS");
        return Stream.concat(methods.stream().map(HttpMethod::name), implied)
                .sorted()
                .collect(Collectors.joining(", "));
    }
}
