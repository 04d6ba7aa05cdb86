package dev.carabiner.internal.cli;

import dev.carabiner.internal.cli.terminal.Terminal;
import dev.carabiner.internal.cli.terminal.TextTable;
import dev.carabiner.internal.protocol.Op;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code carabiner deadlocks}: shows who waits for each other. */
@Command(
        name = "deadlocks",
        mixinStandardHelpOptions = true,
        versionProvider = ManifestVersion.class,
        description = {
            "Shows the callers that have waited for each other for 5 s, and how to end that.",
            "Members see only waits that say which leases they hold.",
            ""
        })
final class DeadlocksCommand implements Callable<Integer> {
    @Mixin
    private AskFlags flags = new AskFlags();

    private final Terminal terminal;

    DeadlocksCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        return flags.ask(terminal, Op.LOCK_DEADLOCKS.label(), new JsonObject(), this::show);
    }

    private void show(JsonObject response) {
        if (response.getJsonArray("deadlocks").isEmpty()) {
            terminal.out().println("No deadlock is known.");
        }
        Documents.each(response, "deadlocks").forEach(deadlock -> {
            TextTable table = new TextTable("WAITER", "WAITS FOR", "MODE", "WAITED", "HELD BY");
            Documents.each(deadlock, "waits")
                    .forEach(wait -> table.add(
                            Documents.holder(wait),
                            wait.getString("lock"),
                            wait.getString("mode"),
                            Documents.seconds(wait, "waited"),
                            heldBy(wait)));
            table.print(terminal.out());
            terminal.out().println("To end it:");
            deadlock.getJsonArray("commands")
                    .forEach(command -> terminal.out().println("  " + TextTable.printable(command.toString())));
            terminal.out().println();
        });
        response.getJsonArray("silent")
                .forEach(member -> terminal.out()
                        .println("May be incomplete: the member " + TextTable.printable(member.toString())
                                + " did not respond."));
    }

    private static String heldBy(JsonObject wait) {
        return wait.getJsonArray("heldBy").isEmpty()
                ? "(behind another waiter)"
                : Documents.each(wait, "heldBy")
                        .map(lease -> Documents.holder(lease) + " (token " + lease.getLong("token") + ")")
                        .collect(Collectors.joining(", "));
    }
}
