package dev.carabiner.internal.cli;

import dev.carabiner.internal.cli.terminal.Terminal;
import dev.carabiner.internal.cli.terminal.TextTable;
import dev.carabiner.internal.protocol.Op;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code carabiner history}: shows the past leases of a lock. */
@Command(
        name = "history",
        mixinStandardHelpOptions = true,
        versionProvider = ManifestVersion.class,
        description = {
            "Shows who held a lock and how each lease ended, newest first.",
            "Times are in UTC. lock-info shows the present holders.",
            ""
        })
final class HistoryCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "LOCK", description = "The lock.")
    private String name = "";

    @Option(
            names = "--count",
            paramLabel = "N",
            description = "How many released leases to show, and how many others: 1 to 1000. Default: 100.")
    private int count = 100;

    @Mixin
    private AskFlags flags = new AskFlags();

    private final Terminal terminal;

    HistoryCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        return flags.ask(terminal, Op.LOCK_HISTORY.label(), JsonObject.of("lock", name, "count", count), this::show);
    }

    private void show(JsonObject response) {
        TextTable table = new TextTable("ACQUIRED", "ENDED", "END", "MODE", "TOKEN", "HOLDER");
        Documents.each(response, "leases")
                .forEach(lease -> table.add(
                        lease.getString("acquiredAt"),
                        lease.getString("endedAt"),
                        lease.getString("end"),
                        lease.getString("mode"),
                        lease.getValue("token").toString(),
                        Documents.holder(lease)));
        table.print(terminal.out());
        Documents.each(response, "leases")
                .filter(lease -> lease.containsKey("broken"))
                .forEach(lease -> terminal.out().println(TextTable.printable(whoBroke(lease))));
        Documents.each(response, "incomplete")
                .forEach(gap -> terminal.out()
                        .println("May be incomplete"
                                + (gap.containsKey("until") ? " until " + gap.getString("until") : "") + ": "
                                + TextTable.printable(gap.getString("message")) + "."));
    }

    private static String whoBroke(JsonObject lease) {
        JsonObject note = lease.getJsonObject("broken");
        String by = note.getString("by");
        String reason = note.getString("reason");
        return "Token " + lease.getValue("token") + " was broken" + (by.isEmpty() ? "" : " by " + by) + " from "
                + note.getString("from") + (reason.isEmpty() ? "." : ": " + reason);
    }
}
