package dev.carabiner.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ChildProcess;
import dev.carabiner.Platform;
import dev.carabiner.build.Programs;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Vertx;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.PoolOptions;
import io.vertx.sqlclient.SqlConnectOptions;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A PostgreSQL server of one test, on loopback. Ends the test if the programs are missing. */
public final class Postgres implements AutoCloseable {
    private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));

    public final int port = TestCluster.freePorts(1).remove();
    private final ChildProcess server;

    public Postgres(Path folder) throws IOException, InterruptedException {
        Platform.assumeSignals();
        Path programs = programs();
        if (IS_ROOT) {
            Files.setOwner(
                    folder,
                    folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
        }
        try (ChildProcess init =
                start(folder, programs.resolve("initdb"), "-U bank -A trust --no-sync --no-locale -E UTF8")) {
            assertThat(init.awaitExit(TestCluster.TIMEOUT)).as("%s", init.err()).isZero();
        }
        server = start(folder, programs.resolve("postgres"), "-F -h 127.0.0.1 --unix_socket_directories= -p " + port);
        server.awaitStart("ready to accept connections", TestCluster.TIMEOUT);
    }

    public static Pool connect(Vertx vertx, int port) {
        return Pool.pool(
                vertx,
                SqlConnectOptions.fromUri("postgresql://bank@127.0.0.1:" + port + "/postgres")
                        .setCachePreparedStatements(true),
                new PoolOptions());
    }

    @Override
    public void close() throws IOException {
        try (server) {
            server.signal("INT"); // Ends its sessions too, and frees its shared memory.
            assertThat(server.awaitExit(TestCluster.TIMEOUT)).isZero();
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
        }
    }

    private static Path programs() {
        Optional<Path> found = Stream.concat(
                        Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                                .map(Path::of),
                        Stream.ofNullable(new File("/usr/lib/postgresql").listFiles())
                                .flatMap(Stream::of)
                                .map(version -> version.toPath().resolve("bin")))
                .filter(folder -> Files.isExecutable(folder.resolve("initdb")))
                .findFirst();
        return found.orElseThrow(
                () -> Programs.missing("PostgreSQL's initdb, on the PATH or under /usr/lib/postgresql"));
    }

    private static ChildProcess start(Path folder, Path program, String flags) {
        // PostgreSQL refuses to run as root.
        List<String> words = new ArrayList<>(IS_ROOT ? List.of("setpriv", "--reuid=nobody") : List.of());
        words.addAll(List.of(program.toString(), "-D", "data"));
        words.addAll(List.of(flags.split(" ", -1)));
        return ChildProcess.start(folder, new ProcessBuilder(words).directory(folder.toFile()));
    }
}
