package dev.carabiner.internal.gateway;

import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Adds routes that match a path exactly as the client sent it.
 *
 * <p>By default, a router normalises paths first: {@code /v1/locks/x/%2E%2E/y/acquire} would take
 * lock {@code y}, and {@code /v1/locks/a//acquire} lock {@code a}. It also accepts a slash at the
 * end, and decodes broken UTF-8 into other names. So these routes look at the raw path, compare it
 * segment by segment, and take the names from {@link RawTarget}.
 */
public final class RawRoute {
    /** Handles the requests of one route. */
    @FunctionalInterface
    public interface Handler {
        /**
         * Responds to the request, now or later. If it throws, the client gets that failure.
         *
         * @param names the values of the named path segments, decoded
         */
        void handle(AdmittedRequest request, Map<String, String> names);
    }

    private RawRoute() {}

    /**
     * Adds a route.
     *
     * @param methods the methods that it matches; empty: all
     * @param path such as {@code /v1/locks/{lock}}. A segment in braces matches any one segment
     *     that is not empty, and names its value
     */
    public static void add(Router router, Set<HttpMethod> methods, String path, Handler handler) {
        Route route = router.route(path.replace("{", ":").replace("}", "")).useNormalizedPath(false);
        methods.forEach(route::method);
        List<String> template = Arrays.asList(path.substring(1).split("/", -1));
        route.handler(context -> {
            AdmittedRequest request = AdmittedRequest.of(context);
            Optional<Map<String, String>> names =
                    names(template, request.target().segments());
            if (names.isEmpty()) {
                context.next();
                return;
            }
            try {
                handler.handle(request, names.get());
            } catch (RuntimeException refused) {
                // Answered here: the router would ask the application's failure handlers first.
                request.exchange().fail(refused);
            }
        });
    }

    private static Optional<Map<String, String>> names(List<String> template, List<String> segments) {
        if (segments.size() != template.size()) {
            return Optional.empty();
        }
        Map<String, String> names = new LinkedHashMap<>();
        for (int i = 0; i < segments.size(); i++) {
            String expected = template.get(i);
            if (expected.startsWith("{")) {
                names.put(expected.substring(1, expected.length() - 1), segments.get(i));
            } else if (!expected.equals(segments.get(i))) {
                return Optional.empty();
            }
        }
        return Optional.of(names);
    }
}
