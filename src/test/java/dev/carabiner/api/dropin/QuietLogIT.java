package dev.carabiner.api.dropin;

import static dev.carabiner.cluster.TestCluster.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import dev.carabiner.TestJvm;
import dev.carabiner.build.StartTimeout;
import dev.carabiner.cluster.CarabinerClusterManager;
import dev.carabiner.cluster.TestCluster;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what applications that changed one line print, each in a process of its own. */
final class QuietLogIT {
    private final String cluster = "test-" + UUID.randomUUID();
    private final List<Integer> ports = List.copyOf(TestCluster.freePorts(3));
    private final List<Process> processes = new ArrayList<>();

    @TempDir
    Path directory;

    /** Takes a lock, and closes Vert.x when its input ends. */
    public static final class Application {
        private Application() {}

        public static void main(String[] args) throws IOException {
            CarabinerClusterManager manager = new CarabinerClusterManager();
            Vertx vertx = Vertx.builder()
                    .withClusterManager(manager)
                    .with(new VertxOptions().setBlockedThreadCheckInterval(3_600_000)) // The host may be busy.
                    .buildClustered()
                    .await();
            System.out.println("clustered");
            vertx.sharedData()
                    .getLockWithTimeout("nightly-report", 60_000)
                    .await()
                    .release();
            HazelcastInstance hazelcast = manager.getHazelcastInstance();
            while (hazelcast.getCluster().getMembers().size() < 3
                    || !hazelcast.getPartitionService().isClusterSafe()) {
                vertx.timer(500).await(); // Each question makes every member check all its partitions.
            }
            System.out.println("settled");
            System.in.transferTo(OutputStream.nullOutputStream());
            vertx.close().await();
        }
    }

    private record Running(Process process, Path output) {
        String text() {
            try {
                return new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
            } catch (IOException unreadable) {
                throw new UncheckedIOException(unreadable);
            }
        }

        void await(String pattern) {
            awaitUntil(pattern + " in " + output, () -> text().matches("(?s).*" + pattern + ".*"));
        }

        void awaitStart(String pattern) {
            try {
                await(pattern);
            } catch (AssertionError late) {
                assertThat(process.isAlive()).as(text()).isTrue();
                throw new StartTimeout(late.getMessage() + ": " + text());
            }
        }

        /** Those of a start depend on how busy the host is. */
        List<String> warningsAfterTheStart() {
            return text().lines()
                    .dropWhile(line -> !line.equals("settled"))
                    .filter(line -> line.matches("(WARNING|SEVERE|\\s+at ).*"))
                    .toList();
        }
    }

    @AfterEach
    void end() {
        processes.forEach(Process::destroyForcibly);
    }

    @Test
    void gracefulExit_givesNoProcessAWarning_butACrashDoes() throws Exception {
        Path levels = Files.writeString(
                directory.resolve("logging.properties"),
                "handlers = java.util.logging.ConsoleHandler\ncom.hazelcast.level = INFO\n");
        Running oldest = start(TestJvm.programAndTests());
        Running withoutProvider = start(withoutLogProvider());
        Running withOwnLevel = start(TestJvm.programAndTests(), "-Djava.util.logging.config.file=" + levels);
        Stream.of(oldest, withoutProvider, withOwnLevel).forEach(application -> application.awaitStart("settled"));

        oldest.process.getOutputStream().close();
        assertThat(oldest.process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        withOwnLevel.await("Members \\{size:3.*Members \\{size:2");

        for (Running application : List.of(oldest, withoutProvider, withOwnLevel)) {
            assertThat(application.warningsAfterTheStart())
                    .as(application.text())
                    .isEmpty();
        }
        for (Running application : List.of(oldest, withoutProvider)) {
            // Two lines about the settings, and one for each change of members or voters.
            assertThat(application.text().lines())
                    .noneMatch(line -> line.startsWith("SLF4J"))
                    .filteredOn(line -> line.startsWith("INFO: "))
                    .filteredOn(line -> !line.matches("INFO: (members now:|registers:|waiting for) .*"))
                    .hasSizeLessThanOrEqualTo(2);
        }

        withOwnLevel.process.destroyForcibly();
        withoutProvider.await("WARNING: [^\\n]*(Removing connection to endpoint|no heartbeat|Suspecting)");
    }

    private static String withoutLogProvider() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(jar -> !jar.contains("slf4j-jdk14"))
                .collect(Collectors.joining(File.pathSeparator));
    }

    private Running start(String classPath, String... flags) throws IOException {
        List<String> command = TestJvm.java(classPath);
        command.addAll(List.of(flags));
        command.addAll(List.of(
                "-Duser.language=en",
                "-Djava.util.logging.SimpleFormatter.format=%4$s: %5$s%6$s%n",
                Application.class.getName()));
        Path output = Files.createTempFile(directory, "application", ".log");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("CARABINER_"));
        builder.environment()
                .putAll(Map.of(
                        "CARABINER_CLUSTER_NAME",
                        cluster,
                        "CARABINER_CLUSTER_JOIN",
                        ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")),
                        "CARABINER_DATA_DIR",
                        directory.resolve("data-" + processes.size()).toString(),
                        "CARABINER_CLUSTER_PORT",
                        "0",
                        "CARABINER_CLUSTER_MESH_PORT",
                        ports.get(processes.size()).toString()));
        Running application = new Running(builder.start(), output);
        processes.add(application.process);
        application.awaitStart("clustered");
        return application;
    }
}
