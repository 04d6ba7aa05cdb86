package dev.carabiner.client;

import dev.carabiner.build.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs programs of {@code src/test/js} with Node, where there is one. */
public final class JavaScript {
    private static final Path FOLDER = Path.of("src/test/js");

    private JavaScript() {}

    /** The installations of Node that tests use. Their WebSockets report failures differently. */
    public enum Node {
        ON_PATH,
        VERSION_22;

        /** Returns the program. Ends the test if it is missing. */
        public Path program() {
            return this == VERSION_22
                    ? node22().orElseThrow(() -> Programs.missing("Node 22 in NODE_22_HOME"))
                    : Programs.find("node").orElseThrow(() -> Programs.missing("Node 20 or newer on the PATH"));
        }
    }

    /**
     * Returns the program for tests that take too long to run twice: Node 22 if there is one. Ends
     * the test if there is no Node.
     */
    public static Path node() {
        return node22().orElseGet(Node.ON_PATH::program);
    }

    private static Optional<Path> node22() {
        return Optional.ofNullable(System.getenv("NODE_22_HOME"))
                .filter(home -> !home.isEmpty())
                .map(home -> Path.of(home, "bin", "node").toAbsolutePath());
    }

    /** Starts {@link #node()}. */
    public static Process start(String... arguments) throws IOException {
        return start(node(), arguments);
    }

    /** Starts Node in the folder of the programs, for ten minutes at most. */
    public static Process start(Path node, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(node.toString()));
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
