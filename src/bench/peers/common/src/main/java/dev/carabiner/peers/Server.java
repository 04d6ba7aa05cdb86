package dev.carabiner.peers;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Starts the servers of a driver. They end with the driver, even if it is killed. */
final class Server {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final long POLL_INTERVAL_MILLIS = 50;

    /** Runs a command until standard input ends, and then deletes the directory {@code $0}. */
    private static final String GUARD =
            "trap '' INT TERM HUP PIPE; \"$@\" & read -r _; kill -KILL $!; wait; rm -rf \"$0\"";

    private Server() {}

    /**
     * Starts a server in a new directory. That is in memory where the system allows it, so that the
     * server waits for no disk.
     *
     * @param files the names and texts of the files that the server finds there
     */
    static void start(List<String> command, Map<String, String> files) throws IOException {
        Path memory = Path.of("/dev/shm");
        startUnder(Files.isWritable(memory) ? memory : Path.of(System.getProperty("java.io.tmpdir")), command, files);
    }

    /** Starts a server in a new directory under this one. */
    static void startUnder(Path parent, List<String> command, Map<String, String> files) throws IOException {
        Path directory = Files.createTempDirectory(parent, "carabiner-bench");
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.writeString(directory.resolve(file.getKey()), file.getValue());
        }
        List<String> words = new ArrayList<>(List.of("sh", "-c", GUARD, directory.toString()));
        words.addAll(command);
        new ProcessBuilder(words)
                .directory(directory.toFile())
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.INHERIT)
                .start();
    }

    static void awaitListening(int port) throws IOException, InterruptedException {
        long begunNanos = System.nanoTime();
        while (true) {
            try {
                new Socket("127.0.0.1", port).close();
                return;
            } catch (IOException notYet) {
                if (System.nanoTime() - begunNanos > START_TIMEOUT.toNanos()) {
                    throw notYet;
                }
                Thread.sleep(POLL_INTERVAL_MILLIS);
            }
        }
    }
}
