package dev.carabiner.internal.cli;

import dev.carabiner.internal.cli.terminal.Terminal;
import dev.carabiner.internal.cli.terminal.TextTable;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code carabiner break}: ends leases against the will of their holders. */
@Command(
        name = "break",
        mixinStandardHelpOptions = true,
        versionProvider = ManifestVersion.class,
        description = {
            "Forcibly ends the leases of a lock. The holders are notified, and the next waiter is granted"
                    + " the lock at once.",
            "Only the leases that hold the lock when the member reads it are broken, never their successors.",
            ""
        })
final class BreakCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "NAME", description = "The lock.")
    private String name = "";

    @Option(names = "--reason", paramLabel = "R", required = true, description = "The reason, for the audit log.")
    private String reason = "";

    @Option(
            names = "--lease",
            paramLabel = "ID",
            description = "Breaks only this lease. Default: all leases of the lock.")
    private Optional<String> lease = Optional.empty();

    @Option(
            names = "--token",
            paramLabel = "T",
            description = "Breaks only the lease with this token, as shown by lock-info. May be repeated.")
    private List<Long> tokens = List.of();

    @Mixin
    private AskFlags flags = new AskFlags();

    private final Terminal terminal;

    BreakCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        JsonObject args = new JsonObject().put("lock", name).put("reason", reason);
        lease.ifPresent(id -> args.put("leaseId", id));
        if (!tokens.isEmpty()) {
            args.put("tokens", new JsonArray(tokens));
        }
        return flags.ask(terminal, "lock.break", args, this::print);
    }

    private void print(JsonObject response) {
        JsonArray broken = response.getJsonArray("broken");
        terminal.out().println("broken " + broken.size() + " of " + TextTable.printable(name));
        for (int i = 0; i < broken.size(); i++) {
            JsonObject lease = broken.getJsonObject(i);
            terminal.out()
                    .println("  token " + lease.getValue("token") + "  "
                            + TextTable.printable(lease.getString("holder")));
        }
    }
}
