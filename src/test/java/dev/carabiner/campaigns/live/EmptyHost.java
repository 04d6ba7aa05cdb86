package dev.carabiner.campaigns.live;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A machine without Carabiner: a network namespace, and a mount namespace in which all changes to
 * {@code /etc}, {@code /var} and {@code /opt} go to a folder of the test.
 */
final class EmptyHost implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final String MOUNTS = """
            for top in etc var opt; do
              mkdir "$top" "$top.work"
              mount -t overlay overlay -o "lowerdir=/$top,upperdir=$PWD/$top,workdir=$PWD/$top.work" "/$top"
            done
            echo mounted
            exec cat # Keeps the namespace until the test ends, however it ends.
            """;

    /** A command has 5 s to connect, which a busy machine can need to load the classes for TLS. */
    private static final String PATIENCE = """
            carabiner() { until command carabiner "$@"; do status=$?; [ $status = 69 ] || return $status; done; }
            """;

    private final Path folder;
    private final Path home;
    private final ChildProcess keeper;
    private final List<ChildProcess> started = new ArrayList<>();

    /** @param network the words that run a command in the network namespace */
    EmptyHost(List<String> network, Path folder) throws IOException, InterruptedException {
        this.folder = folder;
        this.home = Files.createDirectories(folder.resolve("home"));
        List<String> command = new ArrayList<>(network);
        command.addAll(List.of("unshare", "--mount", "--propagation", "private", "sh", "-ec", MOUNTS));
        this.keeper = ChildProcess.start(folder, new ProcessBuilder(command).directory(folder.toFile()));
        keeper.awaitLine("mounted"::equals, TIMEOUT);
    }

    /** The working directory of all commands. */
    Path home() {
        return home;
    }

    /** Runs the script as root, requires that it succeeds, and returns its standard output. */
    @CanIgnoreReturnValue
    String run(String script) throws InterruptedException {
        ChildProcess shell = start(script);
        assertThat(shell.process().waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                        && shell.process().exitValue() == 0)
                .as(() -> script + shell.out() + shell.err())
                .isTrue();
        return String.join("\n", shell.out());
    }

    ChildProcess start(String script) {
        String pid = Long.toString(keeper.process().pid());
        ProcessBuilder shell =
                new ProcessBuilder("nsenter", "-t", pid, "-m", "-n", "--wd=" + home, "sh", "-ec", PATIENCE + script);
        shell.environment().clear();
        shell.environment().put("PATH", "/opt/carabiner:/usr/sbin:/usr/bin:/sbin:/bin");
        shell.environment().put("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:-UsePerfData");
        ChildProcess process = ChildProcess.start(folder, shell);
        started.add(process);
        return process;
    }

    /** Does what systemd would do with the installed unit, but for its restrictions. */
    ChildProcess startUnit() {
        return start("""
                value() { sed -n "s/^$1=//p" /etc/systemd/system/carabiner.service; }
                install -d -o "$(value User)" -m "$(value StateDirectoryMode)" "/var/lib/$(value StateDirectory)"
                cd /
                exec setpriv --reuid "$(value User)" --regid "$(value User)" --clear-groups $(value ExecStart)
                """);
    }

    @Override
    public void close() {
        for (ChildProcess process : started) {
            List<ProcessHandle> children = process.process().descendants().toList();
            process.close();
            children.forEach(ProcessHandle::destroyForcibly);
        }
        started.forEach(process -> process.process().onExit().join());
        keeper.close();
    }
}
