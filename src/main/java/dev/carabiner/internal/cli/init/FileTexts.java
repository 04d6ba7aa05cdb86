package dev.carabiner.internal.cli.init;

import io.vertx.core.json.Json;
import java.nio.file.Path;
import java.util.List;

/** The settings that a host begins with. */
final class FileTexts {
    static final int MESH_PORT = 5901;
    private static final int HTTP_PORT = 8080;

    private FileTexts() {}

    static String settings(Host host, List<String> join, Layout layout) {
        Path files = layout.installDir(host.name());
        // JSON is YAML, and keeps every value a text.
        return """
                # "carabiner settings" explains these settings, and lists all others.
                name: %s
                cluster:
                  name: %s
                  host: %3$s
                  port: 5801 # No encryption or authentication: open it to the other members only.
                  meshPort: %4$s
                  busPort: 5701
                  join: %5$s
                  tls:
                    certificate: %6$s
                    key: %6$s
                    ca: %7$s
                    names: "*" # Every certificate of this CA is a member, so never sign a client with it.
                data:
                  dir: %8$s
                http:
                  host: %3$s
                  port: %9$s
                  names: %10$s
                  tls:
                    certificate: %6$s
                    key: %6$s
                auth:
                  mode: tokens
                  tokens: %11$s
                """.formatted(
                        Json.encode(host.name()),
                        Json.encode(layout.cluster()),
                        Json.encode(host.address()),
                        MESH_PORT,
                        Json.encode(join),
                        Json.encode(files.resolve(ClusterFolder.CERTIFICATE).toString()),
                        Json.encode(files.resolve(ClusterFolder.CA).toString()),
                        Json.encode(layout.dataDir(host.name()).toString()),
                        HTTP_PORT,
                        Json.encode(layout.httpNames()),
                        Json.encode(files.resolve(ClusterFolder.TOKENS).toString()));
    }
}
