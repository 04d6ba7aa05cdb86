package dev.carabiner.internal.cli;

import dev.carabiner.client.CarabinerClient;
import dev.carabiner.internal.cli.process.Signals;
import dev.carabiner.internal.cli.terminal.ExitStatus;
import dev.carabiner.internal.cli.terminal.Terminal;
import dev.carabiner.internal.cli.terminal.TextTable;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code carabiner watch}: prints changes until interrupted. */
@Command(
        name = "watch",
        mixinStandardHelpOptions = true,
        versionProvider = ManifestVersion.class,
        description = {
            "Prints the current state of each topic and then its changes, until interrupted: members, ring,"
                    + " lock:NAME, locks:PREFIX.",
            ""
        })
final class WatchCommand implements Callable<Integer> {
    @Parameters(index = "0..*", arity = "1..*", paramLabel = "TOPIC", description = "The topics to watch.")
    private List<String> topics = List.of();

    @Mixin
    private AskFlags flags = new AskFlags();

    private final Terminal terminal;

    WatchCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        return flags.run(terminal, this::watch);
    }

    private int watch(CarabinerClient client) throws InterruptedException, ExecutionException {
        // There is nothing to close in order, and the thread that prints may wait for ever.
        Signals.listen(_ -> System.exit(ExitStatus.OK));
        client.onEvent(this::tell);
        tell(
                "watch.started",
                ConnectedCommand.result(
                        client.call("watch.start", new JsonObject().put("topics", new JsonArray(topics)))));
        CompletableFuture<Void> end = client.closed().toCompletionStage().toCompletableFuture();
        while (!end.isDone()) {
            awaitBriefly(end);
            terminal.out().checkReader(); // There may be nothing to write for long.
        }
        end.get();
        return ExitStatus.OK;
    }

    private static void awaitBriefly(CompletableFuture<Void> end) throws InterruptedException, ExecutionException {
        try {
            end.get(1, TimeUnit.SECONDS);
        } catch (TimeoutException notYet) {
            // The caller looks again.
        }
    }

    /**
     * Prints an event on one line, for people too, because a stream of events is read line by line.
     */
    private synchronized void tell(String event, JsonObject data) {
        String time = Instant.now().truncatedTo(ChronoUnit.MILLIS).toString();
        JsonObject line = new JsonObject().put("time", time).put("event", event).put("data", data);
        if (flags.json()) {
            terminal.out().printJson(line.encode());
        } else {
            terminal.out().println(time + " " + event + " " + TextTable.printable(data.encode()));
        }
        terminal.out().flush();
    }
}
