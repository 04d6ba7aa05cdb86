package dev.carabiner.internal.cli.init;

import dev.carabiner.internal.base.text.ShellWords;
import io.vertx.core.json.Json;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** The settings and the unit of a host, and the variables of the operator. */
final class FileTexts {
    static final int MESH_PORT = 5901;
    private static final int HTTP_PORT = 8080;
    private static final Path STATE = Path.of("/var/lib");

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

    static String unit(Host host, Layout layout) {
        Path data = layout.dataDir(host.name());
        String writable = isMadeBySystemd(data)
                ? "StateDirectory=" + unitWord(STATE.relativize(data)) + "\nStateDirectoryMode=0700"
                : "ReadWritePaths=" + unitWord(data);
        Path settings = layout.installDir(host.name()).resolve(ClusterFolder.SETTINGS);
        return """
                [Unit]
                Description=Carabiner member
                Wants=network-online.target
                After=network-online.target
                # Without its volume, the member would start with an empty directory.
                RequiresMountsFor=%s

                [Service]
                User=carabiner
                %s
                ExecStart=/usr/bin/java -Xmx1g -XX:+ExitOnOutOfMemoryError -jar /opt/carabiner/carabiner.jar node --config %s
                # A graceful shutdown takes at most 25 s.
                TimeoutStopSec=30
                # A stopped or drained member exits with 0 and stays down. 143 is SIGTERM while the JVM is starting.
                Restart=on-failure
                RestartSec=5
                SuccessExitStatus=143
                # 64 is an invalid setting, which a restart does not fix.
                RestartPreventExitStatus=64
                # Each connection takes a file descriptor: keep this above limits.connections.
                LimitNOFILE=65536
                NoNewPrivileges=yes
                ProtectSystem=strict
                ProtectHome=yes
                PrivateTmp=yes

                [Install]
                WantedBy=multi-user.target
                """.formatted(unitWord(data), writable, unitWord(settings));
    }

    static boolean isMadeBySystemd(Path dataDir) {
        return dataDir.startsWith(STATE) && !dataDir.equals(STATE);
    }

    /** {@link Layout} has refused the characters that are special between double quotes. */
    private static String unitWord(Path path) {
        String text = path.toString().replace("%", "%%");
        return text.matches("[\\w/.-]+") ? text : '"' + text + '"';
    }

    static String adminVariables(Collection<Host> hosts, Path ca, String token) {
        String urls =
                hosts.stream().map(host -> "https://" + host.at(HTTP_PORT)).collect(Collectors.joining(","));
        return """
                # Load this file with ". admin.env". Its token may do everything in the cluster.
                export CARABINER_URL=%s
                export CARABINER_CACERT=%s
                export CARABINER_CREDENTIAL=%s
                """.formatted(ShellWords.quote(urls), ShellWords.quote(ca.toString()), ShellWords.quote(token));
    }
}
