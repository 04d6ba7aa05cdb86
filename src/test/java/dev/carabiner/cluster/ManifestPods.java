package dev.carabiner.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ChildProcess;
import dev.carabiner.ProgramRun;
import dev.carabiner.TestJvm;
import dev.carabiner.internal.cli.Main;
import dev.carabiner.internal.settings.Manifest;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Runs members with the variables that {@code docker/kubernetes.yaml} gives to pods. Each start
 * takes a new address on loopback. Folders stand for volumes and secrets, and a hosts file for DNS.
 */
final class ManifestPods implements AutoCloseable {
    static final String SERVICE = "carabiner-members";

    /** Stands for the operator's programs. This {@code kubectl} only writes each secret into a folder. */
    private static final String PROGRAMS = """
            set -e
            cd "$1"
            program=("${@:2}")
            carabiner() { "${program[@]}" "$@"; }
            kubectl() {
              [ "$1 $2" = 'create secret' ] || return 0
              mkdir -p "$4"
              for flag in "${@:5}"; do
                source=${flag#*=}
                case $flag in
                  --from-literal=*) printf %s "${source#*=}" > "$4/${source%%=*}" ;;
                  --from-file=*=*) cp "${source#*=}" "$4/${source%%=*}" ;;
                  --from-file=*) cp "$source" "$4" ;;
                esac
              done
            }
            """;

    private final Path operator;
    private final Path folder;
    private final String cluster = "test-" + UUID.randomUUID();
    private final int mesh = TestCluster.freePorts(1).element();

    // Owned by the thread of the test.
    private final Map<Integer, Pod> pods = new TreeMap<>();
    private int starts;

    private record Pod(String address, Map<String, String> variables, ChildProcess process) {}

    /** @param operator where {@link #runCommands} has left its files */
    ManifestPods(Path operator, Path folder) {
        this.operator = operator;
        this.folder = folder;
    }

    /** Runs commands of the page in the operator's folder. */
    static void runCommands(Path operator, String commands) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("bash", "-c", PROGRAMS + commands, "page", operator.toString()));
        words.addAll(TestJvm.java(TestJvm.program()));
        words.add(Main.class.getName());
        ProgramRun run = ProgramRun.of("", Map.of(), words.toArray(String[]::new));
        assertThat(run.status()).as(run.output()).isZero();
    }

    /** Starts these pods at once, and waits until all are ready. */
    void start(int... ordinals) throws IOException, InterruptedException {
        start(variables -> {}, ordinals);
    }

    /** The same with an edit of the manifest's variables. */
    void start(Consumer<Map<String, String>> edit, int... ordinals) throws IOException, InterruptedException {
        for (int ordinal : ordinals) {
            launch(edit, ordinal);
        }
        for (int ordinal : ordinals) {
            process(ordinal).awaitLine(line -> line.startsWith("carabiner ready "), TestJvm.TIMEOUT);
        }
    }

    /** Starts a pod, and does not wait. */
    void launch(Consumer<Map<String, String>> edit, int ordinal) throws IOException {
        String name = "carabiner-" + ordinal;
        String address = "127.0.77." + ++starts;
        Manifest manifest = Manifest.read();
        Map<String, String> variables = new HashMap<>(manifest.environment(address, name));
        edit.accept(variables);
        variables.replaceAll((variable, value) ->
                manifest.mounted(value, operator, folder.resolve(name)).replace(":5901", ":" + mesh));
        variables.put("CARABINER_CLUSTER_NAME", cluster);
        variables.put("CARABINER_CLUSTER_MESH_PORT", Integer.toString(mesh));
        variables.put("CARABINER_CLUSTER_PORT", "0");
        variables.put("CARABINER_HTTP_HOST", address);
        variables.put("JAVA_TOOL_OPTIONS", resolverFlags());
        publish(ordinal, address);
        pods.put(ordinal, new Pod(address, variables, ChildProcess.start(folder, variables, "node")));
    }

    /** The flags with which a JVM finds the pods and their services. */
    String resolverFlags() {
        return "-Djdk.net.hosts.file=" + folder.resolve("hosts")
                + " -Dsun.net.inetaddr.ttl=1 -Dsun.net.inetaddr.negative.ttl=1 -Dvertx.disableDnsResolver=true";
    }

    /** Writes what the DNS of Kubernetes would answer, once this pod has this address. */
    private void publish(int ordinal, String address) throws IOException {
        Map<Integer, String> addresses = new TreeMap<>();
        pods.forEach((other, pod) -> addresses.put(other, pod.address()));
        addresses.put(ordinal, address);
        List<String> lines = new ArrayList<>();
        addresses.forEach(
                (pod, at) -> lines.add(at + " carabiner-" + pod + "." + SERVICE + " " + SERVICE + " carabiner"));
        Files.write(folder.resolve("hosts"), lines);
    }

    /** Stops these pods at once and gracefully, as Kubernetes does when they are deleted. */
    void delete(int... ordinals) throws InterruptedException {
        for (int ordinal : ordinals) {
            process(ordinal).terminate();
        }
        for (int ordinal : ordinals) {
            assertThat(process(ordinal).awaitExit(TestJvm.TIMEOUT)).isZero();
        }
    }

    ChildProcess process(int ordinal) {
        return pod(ordinal).process();
    }

    String address(int ordinal) {
        return pod(ordinal).address();
    }

    /** Runs the image's probe with the variables of a pod. */
    ProgramRun probe(int ordinal, String question) {
        return run(pod(ordinal).variables(), List.of("bash", "docker/probe.sh", question));
    }

    /** Calls a pod through the service, with TLS if the pod has it. Empty if the pod does not respond. */
    JsonObject call(int ordinal, String path, String... flags) {
        String scheme = pod(ordinal).variables().containsKey("CARABINER_HTTP_TLS_KEY") ? "https" : "http";
        ProgramRun curl = curl(ordinal, scheme + "://carabiner:8080" + path, flags);
        return curl.status() == 0 ? new JsonObject(curl.output()) : new JsonObject();
    }

    /** Sends the admin's request to a pod, whatever host the URL names. The certificate must be for that host. */
    ProgramRun curl(int ordinal, String url, String... flags) {
        String script = """
                . "$0" && curl --disable --silent --show-error --noproxy '*' --max-time 60 \\
                  --cacert "$CARABINER_CACERT" --oauth2-bearer "$CARABINER_CREDENTIAL" "$@"
                """;
        List<String> words = new ArrayList<>(List.of("bash", "-c", script, operator + "/locks/admin.env"));
        words.addAll(List.of("--connect-to", "::" + address(ordinal) + ":", url));
        words.addAll(List.of(flags));
        return run(Map.of(), words);
    }

    private static ProgramRun run(Map<String, String> variables, List<String> words) {
        try {
            return ProgramRun.of("", variables, words.toArray(String[]::new));
        } catch (IOException | InterruptedException failure) {
            throw new IllegalStateException(failure);
        }
    }

    private Pod pod(int ordinal) {
        return Objects.requireNonNull(pods.get(ordinal));
    }

    /** Kills all pods. */
    @Override
    public void close() {
        pods.values().forEach(pod -> pod.process().close());
    }
}
