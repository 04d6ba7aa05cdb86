package dev.carabiner.site;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.carabiner.build.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The reverse proxies that tests run. Each listens only on loopback, and writes only into its working
 * directory. nginx and HAProxy have the configurations of the page "Behind a proxy".
 */
enum ProxyProgram {
    NGINX("HUP") {
        @Override
        List<String> command(Path file) {
            return List.of(installed("nginx"), "-p", String.valueOf(file.getParent()), "-c", file.toString());
        }

        @Override
        String configuration(List<Integer> ports, int member) {
            return "daemon off; pid pid; error_log stderr; events {} http { access_log off;"
                    + " client_body_temp_path 1; proxy_temp_path 2; fastcgi_temp_path 3;"
                    + " uwsgi_temp_path 4; scgi_temp_path 5;\n"
                    + block("nginx", member).replace("listen 80;", join("listen 127.0.0.1:PORT;", ports, " "))
                    + "}\n";
        }
    },
    HAPROXY("USR2") {
        @Override
        List<String> command(Path file) {
            return List.of(installed("haproxy"), "-W", "-f", file.toString()); // Only a master process reloads.
        }

        @Override
        String configuration(List<Integer> ports, int member) {
            return block("haproxy", member)
                    .replace("bind :80", "bind " + join("127.0.0.1:PORT", ports, ","))
                    .replace("inter 2s", "inter 200ms");
        }
    },
    CADDY("USR1") {
        @Override
        List<String> command(Path file) throws IOException {
            String program = Optional.ofNullable(System.getenv("CADDY_HOME"))
                    .filter(home -> !home.isEmpty())
                    .map(home -> Path.of(home, "bin", "caddy").toAbsolutePath().toString())
                    .orElseGet(() -> installed("caddy"));
            // Caddy 2.6 closes a socket with a malformed frame, which a member does not take for the client's.
            Process asked = new ProcessBuilder(program, "version").start();
            String version = new String(asked.getInputStream().readAllBytes(), UTF_8).strip();
            Matcher minor = Pattern.compile("v?2\\.(\\d+)").matcher(version);
            Programs.require(
                    minor.lookingAt() && Integer.parseInt(minor.group(1)) >= 11,
                    "Caddy 2.11 or newer, on the PATH or in CADDY_HOME, but found " + version);
            return List.of(program, "run", "--adapter", "caddyfile", "--config", file.toString());
        }

        @Override
        String configuration(List<Integer> ports, int member) {
            return """
                    {
                        admin off
                        auto_https off
                        default_bind 127.0.0.1
                    }
                    %s {
                        reverse_proxy 127.0.0.1:%d
                    }
                    """.formatted(join("http://127.0.0.1:PORT", ports, ", "), member);
        }
    };

    final String reloadSignal;

    ProxyProgram(String reloadSignal) {
        this.reloadSignal = reloadSignal;
    }

    /** Returns the command for this configuration file. Ends the test if the program is missing. */
    abstract List<String> command(Path file) throws IOException;

    /** Returns a configuration that forwards these ports to the port of a member. */
    abstract String configuration(List<Integer> ports, int member);

    private static String installed(String program) {
        return Programs.find(program)
                .or(() -> Optional.of(Path.of("/usr/sbin", program)).filter(Files::isExecutable))
                .orElseThrow(() -> Programs.missing(program + " on the PATH"))
                .toString();
    }

    private static String block(String language, int member) {
        String block = Page.named("proxies").blocks(language).get(0);
        return block.replaceAll("10\\.0\\.0\\.\\d:8080", "127.0.0.1:" + member);
    }

    private static String join(String template, List<Integer> ports, String separator) {
        return ports.stream()
                .map(port -> template.replace("PORT", port.toString()))
                .collect(Collectors.joining(separator));
    }
}
