package dev.carabiner.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.TestAuthority;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.access.NewToken;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands against a member that requires TLS, a client certificate and a token. */
final class CommandTlsIT {
    @TempDir
    private Path folder;

    private final Map<String, String> variables = new HashMap<>();

    @Test
    void command_connectsWithFlagsOrVariables_andSaysWhichIsMissing() throws Exception {
        TestAuthority authority = TestAuthority.named("ours");
        authority.into(folder, "ca.pem");
        TestAuthority.named("other").into(folder, "other.pem");
        authority.leaf("member").into(folder, "member");
        TestAuthority.Leaf client = authority.leaf("client").into(folder, "client");
        String both = (client.certificate() + client.key()).replace("\n", "\r\n");
        Files.writeString(folder.resolve("both.pem"), both, StandardCharsets.UTF_16);
        NewToken token = NewToken.of("ops", List.of("admin"), Optional.empty());
        token.addTo(folder.resolve("tokens.yaml"));
        String address = "127.0.0.1:" + TestCluster.freePorts(1).remove();
        variables.putAll(Map.of(
                "CARABINER_URL", "https://" + address,
                "CARABINER_CREDENTIAL", token.token(),
                "CARABINER_CACERT", file("ca.pem"),
                "CARABINER_CERT", file("client.pem"),
                "CARABINER_KEY", file("client.key")));
        Map<String, String> settings = Map.of(
                "CARABINER_HTTP_PORT", address.replaceFirst(".*:", ""),
                "CARABINER_HTTP_TLS_CERTIFICATE", file("member.pem"),
                "CARABINER_HTTP_TLS_KEY", file("member.key"),
                "CARABINER_HTTP_TLS_CLIENT_CA", file("ca.pem"),
                "CARABINER_AUTH_MODE", "tokens",
                "CARABINER_AUTH_TOKENS", file("tokens.yaml"));

        try (SingleNode node = SingleNode.start(List.of(), folder, folder.resolve("data"), settings)) {
            node.process().awaitStart(SingleNode.TIMEOUT);

            awaitRun(run -> run.status() == 0, Map.of());
            Map<String, String> wrong =
                    Map.of("CARABINER_CACERT", file("other.pem"), "CARABINER_CERT", "/no", "CARABINER_KEY", "/no");
            awaitRun(
                    run -> run.status() == 0,
                    wrong,
                    "--cacert",
                    file("ca.pem"),
                    "--cert",
                    file("client.pem"),
                    "--key",
                    file("client.key"));
            awaitRun(run -> run.status() == 0, Map.of("CARABINER_KEY", ""), "--cert", file("both.pem"));
            assertComplaints(List.of(
                    complaint(77, "CARABINER_CREDENTIAL: not set", Map.of("CARABINER_CREDENTIAL", "")),
                    complaint(64, "CARABINER_KEY: ", Map.of("CARABINER_KEY", file("member.key"))),
                    complaint(69, "begin its URL with https://", Map.of("CARABINER_URL", "http://" + address)),
                    complaint(69, "with --cacert", Map.of("CARABINER_CACERT", "")),
                    complaint(69, "with --cacert", Map.of("CARABINER_CACERT", file("other.pem"))),
                    complaint(69, "with --cert", Map.of("CARABINER_CERT", "", "CARABINER_KEY", ""))));
        }
    }

    /** Runs them side by side, because a command tries to connect for 5 s. */
    private static void assertComplaints(List<Callable<Object>> complaints) throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<Object> complaint : threads.invokeAll(complaints)) {
                complaint.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private Callable<Object> complaint(int status, String words, Map<String, String> changes) {
        return Executors.callable(() -> awaitRun(
                run -> run.status() == status
                        && run.err().size() == 1
                        && run.err().get(0).contains(words),
                changes));
    }

    /** On a busy machine, the 5 s may pass before the first handshake ends. Only then does it try again. */
    private void awaitRun(Predicate<CommandRun> expected, Map<String, String> changes, String... flags) {
        Map<String, String> environment = new HashMap<>(variables);
        environment.putAll(changes);
        String[] args = Stream.concat(Stream.of("members"), Stream.of(flags)).toArray(String[]::new);
        TestCluster.awaitUntil("a handshake ends in time", SingleNode.TIMEOUT, () -> {
            CommandRun run = CommandRun.of(environment, args);
            if (String.join("", run.err()).matches(".*(?:within \\d+ ms|silent for.*|timed out.*)")) {
                return false;
            }
            assertThat(run).matches(expected);
            return true;
        });
    }

    private String file(String name) {
        return folder.resolve(name).toString();
    }
}
