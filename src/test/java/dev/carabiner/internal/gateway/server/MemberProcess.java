package dev.carabiner.internal.gateway.server;

import dev.carabiner.TestJvm;
import dev.carabiner.cluster.TestDirectories;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A member alone in a process of its own, for programs that measure one. It has a heap of 1 GiB,
 * and the flags with which this process itself was started.
 */
record MemberProcess(Process process, int port, String cluster, String address) implements AutoCloseable {
    private static final Pattern READY =
            Pattern.compile("carabiner ready .* http=http://127\\.0\\.0\\.1:(\\d+) cluster=(\\S+) .*");

    /**
     * Starts a member of the build on this class path, and waits until it is ready.
     *
     * @param flags further ones for its JVM; they can set another heap
     */
    static MemberProcess start(String classPath, String... flags) throws IOException {
        return start(List.of(), ProcessBuilder.Redirect.DISCARD.file().toPath(), classPath, flags);
    }

    /** As above, with words before {@code java}, and a file for the log. */
    static MemberProcess start(List<String> launcher, Path log, String classPath, String... flags) throws IOException {
        List<String> command = new ArrayList<>(launcher);
        command.addAll(TestJvm.java(classPath));
        command.add("-Xmx1g");
        command.addAll(List.of(flags));
        command.addAll(List.of(
                "-Djava.util.concurrent.ForkJoinPool.common.parallelism=4",
                "dev.carabiner.internal.cli.Main",
                "node",
                "--data-dir",
                TestDirectories.create(),
                "--port",
                "0",
                "--cluster-port",
                "0",
                "--mesh-port",
                "0"));
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(log.toFile());
        String cluster = "measured-" + ProcessHandle.current().pid() + "-" + System.nanoTime();
        builder.environment().put("CARABINER_CLUSTER_NAME", cluster);
        Process process = builder.start();
        // Not closed here; it closes with the process.
        var lines = process.inputReader();
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            Matcher ready = READY.matcher(line);
            if (ready.matches()) {
                return new MemberProcess(process, Integer.parseInt(ready.group(1)), cluster, ready.group(2));
            }
        }
        throw new IOException("the member ended before it was ready");
    }

    long pid() {
        return process.pid();
    }

    /** The processor time that the member has used so far. */
    double cpuSeconds() {
        return process.toHandle()
                .info()
                .totalCpuDuration()
                .map(used -> used.toMillis() / 1000.0)
                .orElse(Double.NaN);
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
