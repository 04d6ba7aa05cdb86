package dev.carabiner;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.build.StartTimeout;
import dev.carabiner.cluster.TestCluster;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An application, usually of {@code src/it/consumers}, in a process of its own. */
public final class ConsumerProcess implements AutoCloseable {
    private static final Path BUILT = Path.of("target", "it", "consumers");

    /** A client has 10 s to connect. On a busy machine, its own event loop can need them to load classes. */
    private static final Pattern STARVED_CONNECT = Pattern.compile("(?:Exception|Failure): .*no connection to any of ");

    private final ChildProcess process;

    private ConsumerProcess(ChildProcess process) {
        this.process = process;
    }

    /**
     * Starts a main class.
     *
     * @param modules where the class is, and others whose libraries the application has too
     */
    public static ConsumerProcess start(
            Path directory, List<String> modules, Map<String, String> environment, String main, String... args) {
        String classPath = modules.stream().map(ConsumerProcess::path).collect(Collectors.joining(File.pathSeparator));
        return start(directory, classPath, environment, main, args);
    }

    /** Starts a main class of one module with the libraries of another, in place of its own. */
    public static ConsumerProcess start(Path directory, String module, String libraries, String main, String... args) {
        return start(directory, module, libraries(libraries), main, args);
    }

    /** The same, with these jars. */
    public static ConsumerProcess start(Path directory, String module, List<String> jars, String main, String... args) {
        String classPath = BUILT.resolve(module).resolve("target/classes")
                + File.pathSeparator
                + String.join(File.pathSeparator, jars);
        return start(directory, classPath, Map.of(), main, args);
    }

    /** Starts a main class of the program or of the tests. */
    public static ConsumerProcess start(
            Path directory, Map<String, String> environment, Class<?> main, String... args) {
        List<String> command = TestJvm.java(TestJvm.programAndTests());
        command.add(main.getName());
        command.addAll(List.of(args));
        return start(directory, command, environment);
    }

    /** Starts a main class with everything on the module path, and with no other flags for modules than these. */
    public static ConsumerProcess startModular(
            Path directory, String module, List<String> flags, Map<String, String> environment, String main) {
        List<String> command = TestJvm.java();
        command.removeIf(word -> word.startsWith("--add-"));
        command.addAll(flags);
        command.addAll(List.of("--module-path", path(module), "--module", main));
        return start(directory, command, environment);
    }

    private static String path(String module) {
        return Stream.concat(
                        Stream.of(
                                BUILT.resolve(module).resolve("target/classes").toString()),
                        libraries(module).stream())
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static ConsumerProcess start(
            Path directory, String classPath, Map<String, String> environment, String main, String... args) {
        List<String> command = TestJvm.java();
        // Log4j logs only errors unless it is told otherwise.
        command.addAll(List.of("-Dlog4j2.level=INFO", "-cp", classPath, main));
        command.addAll(List.of(args));
        return start(directory, command, environment);
    }

    private static ConsumerProcess start(Path directory, List<String> command, Map<String, String> environment) {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("CARABINER_"));
        builder.environment().putAll(environment);
        return new ConsumerProcess(ChildProcess.start(directory, builder));
    }

    /** The jars that Maven puts on the class path of a module. */
    public static List<String> libraries(String module) {
        try {
            String classPath = Files.readString(BUILT.resolve(module).resolve("target/classpath"));
            return classPath.isBlank() ? List.of() : List.of(classPath.strip().split(File.pathSeparator));
        } catch (IOException unbuilt) {
            throw new UncheckedIOException(unbuilt);
        }
    }

    /** The compiled tests of a module, for its class path. */
    public static String testClasses(String module) {
        return BUILT.resolve(module).resolve("target/test-classes").toString();
    }

    /** Waits until the application has written a line that contains this, and returns it. */
    @CanIgnoreReturnValue
    public MatchResult await(Pattern wanted) {
        try {
            TestCluster.awaitUntil(
                    wanted + " in the output",
                    TestJvm.TIMEOUT,
                    () -> find(wanted).isPresent() || !process.process().isAlive());
            return find(wanted).orElseThrow(() -> new AssertionError("ended without " + wanted + ": " + text()));
        } catch (AssertionError missing) {
            if (STARVED_CONNECT.matcher(text()).find()) {
                throw new StartTimeout("an application started too slowly to connect: " + text());
            }
            throw missing;
        }
    }

    /** The first complete line that contains this. */
    private Optional<MatchResult> find(Pattern wanted) {
        return Pattern.compile(wanted.pattern() + ".*\\R")
                .matcher(text())
                .results()
                .findFirst();
    }

    /** Writes a line to the application's input. */
    public void tell(String line) throws IOException {
        process.process().getOutputStream().write((line + "\n").getBytes(UTF_8));
        process.process().getOutputStream().flush();
    }

    /** Sends a signal, such as {@code STOP}. */
    public void signal(String name) throws IOException, InterruptedException {
        process.signal(name);
    }

    /** What the application has written so far. */
    public String text() {
        return process.out().stream().map(line -> line + "\n").collect(Collectors.joining());
    }

    @Override
    public void close() {
        process.close();
    }
}
