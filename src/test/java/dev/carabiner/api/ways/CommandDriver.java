package dev.carabiner.api.ways;

import dev.carabiner.LockException;
import dev.carabiner.Platform;
import dev.carabiner.TestJvm;
import dev.carabiner.internal.cli.Main;
import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Drives {@code carabiner lock}, which holds its locks until it gets a signal. Each call is a process,
 * because the command would take over the signals of the test's JVM.
 */
record CommandDriver(Target target) implements Driver {
    CommandDriver {
        Platform.assumeSignals();
    }

    @Override
    public void withLocks(List<String> locks, Wait wait, Work work) throws Exception {
        Process process = command(locks, wait).start();
        try {
            BufferedReader out = process.inputReader(StandardCharsets.UTF_8);
            try {
                // A read would not notice an interrupt.
                while (!out.ready() && !process.waitFor(20, TimeUnit.MILLISECONDS)) {}
                if (out.ready()) {
                    work.run(() -> !process.isAlive() && process.exitValue() == 75);
                    process.toHandle().destroy();
                }
            } catch (InterruptedException cancelled) {
                process.toHandle().destroy();
            }
            int status = process.waitFor();
            if (status != 0) {
                throw new LockException(
                        code(status),
                        process.errorReader(StandardCharsets.UTF_8).lines().collect(Collectors.joining("\n")));
            }
        } finally {
            process.destroyForcibly();
        }
    }

    private ProcessBuilder command(List<String> locks, Wait wait) {
        List<String> words = new ArrayList<>(TestJvm.java(TestJvm.program()));
        words.addAll(List.of(Main.class.getName(), "lock", locks.get(0), "--url", target.joinedUrls()));
        words.add(wait == Wait.NONE ? "--no-wait" : "--wait=" + wait.millis + "ms");
        locks.stream().skip(1).forEach(lock -> words.add("--also=" + lock));
        target.token().ifPresent(token -> words.add("--credential=" + token));
        return new ProcessBuilder(words);
    }

    private static String code(int status) {
        return switch (status) {
            case 1 -> "not_acquired";
            case 69 -> "unavailable";
            case 75 -> "lost";
            case 77 -> "denied";
            case 128 + 15 -> "cancelled";
            default -> "exit status " + status;
        };
    }
}
