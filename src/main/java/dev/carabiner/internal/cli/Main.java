package dev.carabiner.internal.cli;

import dev.carabiner.internal.cli.log.ProcessLog;
import dev.carabiner.internal.cli.terminal.ExitStatus;
import dev.carabiner.internal.cli.terminal.StandardStreams;
import dev.carabiner.internal.cli.terminal.Terminal;
import java.util.Objects;

/** The entry point of the command line. */
public final class Main {
    public static final String COMMON_PARALLELISM = "java.util.concurrent.ForkJoinPool.common.parallelism";
    public static final String NO_CLASS_PATH_FILES = "vertx.disableFileCPResolving";

    private static final int LEAST_PARALLELISM = 4;

    private Main() {}

    public static void main(String[] args) {
        boolean isLock = args.length > 0 && args[0].equals("lock");
        int notStarted = isLock ? ExitStatus.NOT_STARTED : ExitStatus.FAILED;
        int status = notStarted;
        try {
            setUpProcess(notStarted);
            status = CommandTree.run(Terminal.ofProcess(), args);
        } catch (RuntimeException | Error failure) {
            // Not through the log, which may be what has failed.
            System.err.println("carabiner: not started: " + Objects.requireNonNullElse(failure.getCause(), failure));
        }
        StandardStreams.ofProcess().awaitErrors();
        System.exit(status);
    }

    /**
     * Sets up the streams, the common pool and the log. The benchmarks call this too, so that their
     * members run as those of the command do.
     *
     * @param notStarted the exit status if an error is logged during the start
     */
    public static void setUpProcess(int notStarted) {
        StandardStreams.ofProcess().protect();
        widenCommonPool();
        // Vert.x would copy files from the class path to a temporary folder, and could not start
        // where nothing can be written. No command uses such files.
        System.setProperty(NO_CLASS_PATH_FILES, "true");
        ProcessLog.setUp(System.getenv(), notStarted);
    }

    /**
     * Gives the common pool at least four threads, unless the user has set its parallelism.
     * Hazelcast completes its calls on that pool. With a parallelism of 1, the default on two
     * processors, it bypasses the pool and starts a thread for each completion, which is
     * twenty times slower. Must run before anything uses the pool.
     */
    private static void widenCommonPool() {
        if (System.getProperty(COMMON_PARALLELISM) == null) {
            int usual = Runtime.getRuntime().availableProcessors() - 1;
            System.setProperty(COMMON_PARALLELISM, Integer.toString(Math.max(LEAST_PARALLELISM, usual)));
        }
    }
}
