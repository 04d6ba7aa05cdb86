package dev.carabiner.internal.vertx;

import io.netty.channel.IoHandler;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.util.Version;
import io.vertx.core.Vertx;
import io.vertx.core.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Tells whether the application's Vert.x or Netty is too old, or its Jackson is missing. Frameworks
 * force their versions on applications, and Vert.x then fails with the name of a class or field that
 * says nothing to its user.
 */
public final class LibraryVersions {
    /** Empty in a shaded jar that has dropped the file. */
    private static final String VERTX = vertxVersion();

    private LibraryVersions() {}

    /** Returns one line that names the library and the cure; empty if all will do. */
    public static Optional<String> unusable() {
        return Relocation.conflict()
                .or(LibraryVersions::vertxTooOld)
                .or(LibraryVersions::nettyTooOld)
                .or(LibraryVersions::jsonMissing);
    }

    /** The same for Vert.x alone. */
    public static Optional<String> vertxTooOld() {
        return VERTX.matches("([0-4]|5\\.0)\\..*")
                ? Optional.of(
                        "Vert.x: " + VERTX
                                + " (expected: 5.1 or 5.2; beside an older one, use a client of dev.carabiner:carabiner-client)")
                : Optional.empty();
    }

    /** Throws an {@link IllegalStateException} with the line of {@link #unusable}, if there is one. */
    public static void require() {
        unusable().ifPresent(line -> {
            throw new IllegalStateException(line);
        });
    }

    /**
     * Probes for the class and the field of Netty that Vert.x needs. Version numbers would not do:
     * a shaded jar may have none, or those of another copy of Netty.
     */
    private static Optional<String> nettyTooOld() {
        try {
            var _ = IoHandler.class;
            if (!VERTX.isEmpty() && !VERTX.startsWith("5.1.")) {
                var _ = HttpHeaderNames.class.getField("ACCEPT_QUERY");
            }
            return Optional.empty();
        } catch (NoClassDefFoundError missing) {
            return netty("4.2 or later; with Spring Boot 3");
        } catch (NoSuchFieldException missing) {
            return netty("4.2.16 or later for Vert.x " + VERTX + "; with Spring Boot");
        }
    }

    /** Asks Vert.x, for it can use other libraries than Jackson 2. */
    private static Optional<String> jsonMissing() {
        try {
            var _ = Json.CODEC;
            return Optional.empty();
        } catch (NoClassDefFoundError missing) {
            return Optional.of("class path: without com.fasterxml.jackson.core:jackson-core"
                    + " (expected: its version 2, declared alongside dev.carabiner:carabiner)");
        }
    }

    private static Optional<String> netty(String expected) {
        Version found = Version.identify().get("netty-transport");
        return Optional.of("Netty: " + (found == null ? "an older one" : found.artifactVersion()) + " (expected: "
                + expected + ", set the property netty.version to 4.2.22.Final)");
    }

    private static String vertxVersion() {
        try (InputStream file = Vertx.class.getResourceAsStream("/META-INF/vertx/vertx-version.txt")) {
            return file == null ? "" : new String(file.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException unreadable) {
            return "";
        }
    }
}
