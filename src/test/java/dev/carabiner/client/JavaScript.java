package dev.carabiner.client;

import dev.carabiner.build.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs programs of {@code src/test/js} with Node, where there is one. */
public final class JavaScript {
    private static final Path FOLDER = Path.of("src/test/js");

    private JavaScript() {}

    /** Returns the program. Ends the test if it is missing. */
    public static Path node() {
        return Programs.find("node").orElseThrow(() -> Programs.missing("Node 26 or newer on the PATH"));
    }

    /** Starts Node in the folder of the programs, for ten minutes at most. */
    public static Process start(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(node().toString()));
        command.addAll(List.of(arguments));
        Process started = new ProcessBuilder(command)
                .directory(FOLDER.toFile())
                .redirectErrorStream(true)
                .start();
        // Its output then ends, and with it the test that reads it.
        CompletableFuture.delayedExecutor(10, TimeUnit.MINUTES).execute(started::destroyForcibly);
        return started;
    }
}
