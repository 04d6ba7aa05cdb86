package dev.carabiner.internal.cli;

import dev.carabiner.internal.cli.terminal.Terminal;
import dev.carabiner.internal.cli.terminal.TextTable;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code carabiner drain}: makes a member leave in order. */
@Command(
        name = "drain",
        mixinStandardHelpOptions = true,
        versionProvider = ManifestVersion.class,
        description = {"Shuts a member down gracefully: it hands over its locks and waits first.", ""})
final class DrainCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "NAME", description = "The member.")
    private String name = "";

    @Mixin
    private AskFlags flags = new AskFlags();

    private final Terminal terminal;

    DrainCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        return flags.ask(
                terminal,
                "members.drain",
                new JsonObject().put("name", name),
                response -> terminal.out().println("drained " + TextTable.printable(name)));
    }
}
