package dev.carabiner.internal.cli;

import dev.carabiner.internal.cli.log.ProcessLog;
import dev.carabiner.internal.cli.terminal.ExitStatus;
import dev.carabiner.internal.cli.terminal.Terminal;
import dev.carabiner.internal.tools.demo.Demo;
import dev.carabiner.internal.tools.demo.Palette;
import dev.carabiner.internal.tools.demo.Tally;
import io.vertx.core.Future;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code carabiner demo}: demonstrates the ring and the lock in one process. */
@Command(
        name = "demo",
        mixinStandardHelpOptions = true,
        versionProvider = ManifestVersion.class,
        description = {
            "Demonstrates Carabiner on three members in this process.",
            "",
            "First a ring: four servers, five keys, three replicas each, and one server lost. Then a lock:"
                    + " five workers behind different gateways count to five, with and without the lock. Last an"
                    + " entity: an account keeps its balance while it moves to another member. Keeps running until interrupted. The last line on standard output is \"locked 5, unlocked N\".",
            ""
        },
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            "0:no update was lost under the lock",
            "1:an update was lost under the lock, or the demo did not finish"
        })
final class DemoCommand implements Callable<Integer> {
    private static final System.Logger LOG = System.getLogger(DemoCommand.class.getName());
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration SCENE_TIMEOUT = Duration.ofSeconds(60);

    @Option(names = "--exit", description = "Exits when the demo is over.")
    private boolean exit;

    private final Terminal terminal;

    DemoCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        ProcessLog.quiet(terminal.environment());
        Demo demo = new Demo(terminal.out(), terminal.colours() ? Palette.COLOURED : Palette.PLAIN);
        AtomicInteger status = new AtomicInteger(ExitStatus.FAILED);
        OrderlyStop stop = OrderlyStop.arm(terminal, () -> closeQuietly(demo), status::get);
        try {
            play(demo, status);
            if (!exit && status.get() == ExitStatus.OK) {
                OrderlyStop.awaitSignal();
            }
            close(demo);
        } finally {
            stop.disarm();
        }
        return status.get();
    }

    private void play(Demo demo, AtomicInteger status) throws InterruptedException {
        try {
            demo.playRing();
            result("three members in the ring", demo.start(), START_TIMEOUT);
            Tally tally = result("five workers done", demo.playLocks(), SCENE_TIMEOUT);
            result("a key moved", demo.playEntity(), SCENE_TIMEOUT);
            if (!exit) {
                demo.invite();
            }
            status.set(tally.isProof() ? ExitStatus.OK : ExitStatus.FAILED);
            terminal.out().println(tally);
            terminal.out().flush();
        } catch (ExecutionException failure) {
            LOG.log(Level.DEBUG, "not shown", failure.getCause());
            terminal.complain("the demonstration failed: " + failure.getCause());
        } catch (TimeoutException late) {
            terminal.complain(late);
        }
    }

    private void close(Demo demo) throws InterruptedException {
        try {
            result("all members closed", closeQuietly(demo), OrderlyStop.STOP_TIMEOUT);
        } catch (ExecutionException | TimeoutException failure) {
            terminal.complain("the members did not shut down gracefully: " + failure.getMessage());
        }
    }

    /**
     * Closes the demonstration with the log silenced. The whole cluster ends, so complaints about
     * missing members would help no user.
     */
    private Future<Void> closeQuietly(Demo demo) {
        ProcessLog.silence(terminal.environment());
        return demo.close();
    }

    private static <T> T result(String expected, Future<T> future, Duration bound)
            throws InterruptedException, ExecutionException, TimeoutException {
        try {
            return future.toCompletionStage().toCompletableFuture().get(bound.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException late) {
            TimeoutException explained =
                    new TimeoutException("not done after " + bound.toSeconds() + " s (expected: " + expected + ")");
            explained.initCause(late);
            throw explained;
        }
    }
}
