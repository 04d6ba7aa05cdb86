package dev.carabiner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.client.ClientOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;

/** Three members that run from the folder that {@code init} writes, each on a loopback address of its own. */
public final class InitCluster implements AutoCloseable {
    private final String network = "127.%d.%d."
            .formatted(
                    ThreadLocalRandom.current().nextInt(1, 255),
                    ThreadLocalRandom.current().nextInt(255));
    private final Path folder;
    private final Path root;
    private final Map<String, String> environment;
    private final Map<Integer, ChildProcess> members = new HashMap<>();

    /** Writes the folder, and starts nothing. */
    public InitCluster(Path folder, Map<String, String> environment) throws InterruptedException {
        Platform.assumeLinux("further loopback addresses");
        this.folder = folder;
        this.root = folder.resolve("shop");
        this.environment = environment;
        try (ChildProcess init = ChildProcess.start(
                folder,
                Map.of(),
                "init",
                root.toString(),
                "n0=" + network + 1,
                "n1=" + network + 2,
                "n2=" + network + 3,
                "--install-dir=" + root + "/{name}",
                "--data-dir=" + folder + "/data/{name}")) {
            assertThat(init.awaitExit(TestJvm.TIMEOUT)).as("%s", init.err()).isZero();
        }
    }

    /** Starts these members, and waits until they are ready. */
    public void start(int... numbers) throws InterruptedException {
        for (int i : numbers) {
            members.put(
                    i,
                    ChildProcess.start(
                            folder,
                            environment,
                            "node",
                            "--config",
                            file(i, "carabiner.yaml").toString()));
        }
        for (int i : numbers) {
            member(i).awaitStart(TestJvm.TIMEOUT);
        }
    }

    public ChildProcess member(int number) {
        return Objects.requireNonNull(members.get(number));
    }

    public Path file(int member, String name) {
        return root.resolve("n" + member).resolve(name);
    }

    public String url(int member) {
        return "https://" + network + (member + 1) + ":8080";
    }

    public String urls() {
        return String.join(",", url(0), url(1), url(2));
    }

    public Path ca() {
        return root.resolve("ca.pem");
    }

    public String token() throws IOException {
        return Files.readString(root.resolve("admin.env")).replaceAll("(?s).*CREDENTIAL='?([^'\\s]+).*", "$1");
    }

    public ClientOptions options() throws IOException {
        return ClientOptions.of(urls()).trusting(ca()).withCredential(token()).connectingFor(TestJvm.TIMEOUT);
    }

    @Override
    public void close() {
        members.values().forEach(ChildProcess::close);
    }
}
