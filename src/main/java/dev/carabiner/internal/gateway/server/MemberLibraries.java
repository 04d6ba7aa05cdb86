package dev.carabiner.internal.gateway.server;

import dev.carabiner.internal.settings.AuthOptions;
import dev.carabiner.internal.settings.ParsedOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The libraries that a member with gateways needs, and that an application has to declare beside
 * Carabiner. They are optional dependencies, for a client needs none of them. Without this
 * check, a missing class would end the start somewhere on an event loop, and the application
 * would wait for ever.
 */
public final class MemberLibraries {
    /**
     * @param artifact the coordinates to declare, without a version
     * @param type a class that only this artifact has
     */
    private record Library(String artifact, String type) {}

    private static final List<Library> ALWAYS = List.of(
            new Library("io.vertx:vertx-hazelcast", "io.vertx.spi.cluster.hazelcast.HazelcastClusterManager"),
            new Library("io.vertx:vertx-web", "io.vertx.ext.web.Router"),
            new Library("io.vertx:vertx-json-schema", "io.vertx.json.schema.SchemaRepository"),
            new Library("com.fasterxml.jackson.core:jackson-core", "com.fasterxml.jackson.core.JsonFactory"),
            new Library("org.snakeyaml:snakeyaml-engine", "org.snakeyaml.engine.v2.api.Load"),
            new Library(
                    "io.micrometer:micrometer-registry-prometheus",
                    "io.micrometer.prometheusmetrics.PrometheusMeterRegistry"));
    private static final Library FOR_JWT = new Library("io.vertx:vertx-auth-jwt", "io.vertx.ext.auth.jwt.JWTAuth");

    private MemberLibraries() {}

    /** Returns one line that names the missing libraries; empty if there are none. */
    public static Optional<String> missing(ParsedOptions options) {
        return missing(options.auth().mode(), MemberLibraries::isThere);
    }

    /** @param isThere whether the class path has a class with this name */
    static Optional<String> missing(AuthOptions.Mode mode, Predicate<String> isThere) {
        List<Library> needed = new ArrayList<>(ALWAYS);
        if (mode == AuthOptions.Mode.JWT) {
            needed.add(FOR_JWT);
        }
        String missing = needed.stream()
                .filter(library -> !isThere.test(library.type()))
                .map(Library::artifact)
                .collect(Collectors.joining(", "));
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of("class path: without " + missing
                        + " (expected: the libraries that a member needs, declared alongside dev.carabiner:carabiner)");
    }

    private static boolean isThere(String type) {
        try {
            Class.forName(type, false, MemberLibraries.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException missing) {
            return false;
        }
    }
}
