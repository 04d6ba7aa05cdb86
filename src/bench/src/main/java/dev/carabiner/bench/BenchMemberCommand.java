package dev.carabiner.bench;

import dev.carabiner.internal.cli.log.ProcessLog;
import dev.carabiner.internal.cli.terminal.ExitStatus;
import dev.carabiner.internal.cli.terminal.Terminal;
import dev.carabiner.bench.driver.Orders;
import dev.carabiner.bench.member.Software;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** {@code carabiner bench-member}: a process of {@link BenchCommand}, which ends with it. */
@Command(name = BenchMemberCommand.NAME, hidden = true, description = "A process of the command bench.")
final class BenchMemberCommand implements Callable<Integer> {
    static final String NAME = "bench-member";

    private final Terminal terminal;

    BenchMemberCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    /** Returns the arguments with which a JVM runs this command, with the classes of this one. */
    static List<String> arguments() {
        String classes = System.getProperty("java.class.path");
        // With -jar, the manifest opens what Hazelcast needs of the JDK.
        return classes.endsWith(".jar") && !classes.contains(File.pathSeparator)
                ? List.of("-jar", classes, NAME)
                : List.of("-cp", classes, Main.class.getName(), NAME);
    }

    /**
     * Returns what starts a JVM with the flags of this one. It shows its log only if the user has
     * set a level.
     */
    static ProcessBuilder java(Terminal terminal, List<String> arguments) {
        List<String> words = new ArrayList<>();
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(BenchMemberCommand::isForAll)
                .forEach(words::add);
        // Peers must have what Main sets for this build.
        for (String name : List.of(Main.COMMON_PARALLELISM, Main.NO_CLASS_PATH_FILES)) {
            Optional.ofNullable(System.getProperty(name)).ifPresent(value -> words.add("-D" + name + "=" + value));
        }
        words.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(words);
        return ProcessLog.level(terminal.environment()).isPresent()
                ? builder.redirectError(Redirect.INHERIT)
                : builder.redirectErrorStream(true);
    }

    /** Whether several processes can have this flag. Agents and their ports are for one alone. */
    private static boolean isForAll(String flag) {
        return Stream.of("--add-", "-X", "-D").anyMatch(flag::startsWith)
                && Stream.of("-Xrun", "-Dcom.sun.management.").noneMatch(flag::startsWith);
    }

    @Override
    public Integer call() throws IOException {
        ProcessLog.quiet(terminal.environment());
        Orders.serve(terminal.out()::println, Software::start);
        return ExitStatus.OK;
    }
}
