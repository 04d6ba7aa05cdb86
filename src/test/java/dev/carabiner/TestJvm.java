package dev.carabiner;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Builds the commands of the JVMs that tests start. Most of them live for seconds, so the build
 * gives them the flags for a quick start ({@code test.jvm} in {@code pom.xml}), and an archive of the
 * classes of {@code carabiner.jar}.
 */
public final class TestJvm {
    /** The time limit of a wait that includes the start of a JVM, which can take 40 s on a busy machine. */
    public static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** Empty outside the build, where the jar may be missing or older than the classes. */
    private static final Optional<Path> ARCHIVE = Optional.ofNullable(System.getProperty("carabiner.archive"))
            .map(Path::of)
            .filter(Files::exists);

    private TestJvm() {}

    /** Returns {@code java} with the flags of this process that open modules or tune the JVM. */
    public static List<String> java() {
        List<String> words = new ArrayList<>();
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.addAll(ownFlags("--add-"));
        // As in the manifest of the jar.
        words.addAll(List.of("--enable-native-access=ALL-UNNAMED", "--add-opens=java.base/java.io=ALL-UNNAMED"));
        words.addAll(tuning());
        return words;
    }

    /** Returns the flags of this process that tune the JVM. */
    public static List<String> tuning() {
        return ownFlags("-XX:");
    }

    /** Returns {@link #java()} with this class path, and with the archive if that fits it. */
    public static List<String> java(String classPath) {
        List<String> words = java();
        if (classPath.startsWith(program())) {
            words.addAll(archiveFlags());
        }
        words.addAll(List.of("-cp", classPath));
        return words;
    }

    /** Returns the class path of the program with all its libraries. */
    public static String program() {
        return ARCHIVE.map(archive -> archive.resolveSibling("carabiner.jar").toString())
                .orElse(System.getProperty("java.class.path"));
    }

    /** Returns the class path of the tests, behind the program, so that the archive fits it. */
    public static String programAndTests() {
        return program() + File.pathSeparator + System.getProperty("java.class.path");
    }

    /**
     * Returns the flags, if any, for a JVM whose class path begins with {@code carabiner.jar}. With
     * {@code --add-opens}, Java uses only the classes of the archive, and would say so on standard output.
     */
    public static List<String> archiveFlags() {
        return ARCHIVE.map(archive -> List.of("-XX:SharedArchiveFile=" + archive, "-Xlog:cds=off"))
                .orElse(List.of());
    }

    private static List<String> ownFlags(String prefix) {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(flag -> flag.startsWith(prefix))
                .toList();
    }
}
