package dev.carabiner.internal.cli;

import dev.carabiner.client.CarabinerClient;
import dev.carabiner.internal.cli.terminal.ExitStatus;
import dev.carabiner.internal.cli.terminal.Terminal;
import dev.carabiner.internal.cli.terminal.TextTable;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code carabiner locks}: lists the locks that are held or waited for. */
@Command(
        name = "locks",
        mixinStandardHelpOptions = true,
        versionProvider = ManifestVersion.class,
        description = {"Lists the locks that are held or waited for, sorted by name.", ""})
final class LocksCommand implements Callable<Integer> {
    private static final int PAGE = 500;
    private static final String INTERNAL_PREFIX = "carabiner.";

    @Option(names = "--prefix", paramLabel = "P", description = "Lists only locks whose names start with this prefix.")
    private String prefix = "";

    @Option(
            names = "--no-internal",
            description = "Leaves out Carabiner's own locks, whose names start with 'carabiner.'.")
    private boolean withoutInternal;

    @Mixin
    private AskFlags flags = new AskFlags();

    private final Terminal terminal;

    LocksCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        return flags.run(terminal, this::list);
    }

    private int list(CarabinerClient client) throws InterruptedException, ExecutionException {
        List<JsonObject> locks = Documents.each(read(client, prefix), "locks")
                .filter(lock -> !(withoutInternal && lock.getString("lock").startsWith(INTERNAL_PREFIX)))
                .toList();
        flags.show(terminal, JsonObject.of("locks", new JsonArray(locks)), this::show);
        return ExitStatus.OK;
    }

    /** Reads all pages of the locks with this prefix. */
    static JsonObject read(CarabinerClient client, String prefix) throws InterruptedException, ExecutionException {
        JsonArray all = new JsonArray();
        JsonObject args = new JsonObject().put("count", PAGE);
        if (!prefix.isEmpty()) {
            args.put("prefix", prefix);
        }
        do {
            JsonObject page = ConnectedCommand.result(client.call("lock.list", args));
            all.addAll(page.getJsonArray("locks"));
            args.put("after", page.getString("next"));
        } while (args.getString("after") != null);
        return new JsonObject().put("locks", all);
    }

    private void show(JsonObject response) {
        TextTable table = new TextTable("LOCK", "MODE", "HOLDER", "REMAINING", "TOKEN", "WAITING", "OWNER");
        Documents.each(response, "locks").forEach(lock -> {
            Documents.each(lock, "holders")
                    .forEach(holder -> table.add(
                            lock.getString("lock"),
                            Documents.mode(lock, holder),
                            Documents.holder(holder),
                            Documents.seconds(holder, "remaining"),
                            holder.getValue("token").toString(),
                            lock.getValue("waiting").toString(),
                            lock.getString("owner", "-")));
            if (lock.getJsonArray("holders").isEmpty()) {
                String waiting = lock.getValue("waiting").toString();
                table.add(lock.getString("lock"), "-", "-", "-", "-", waiting, lock.getString("owner", "-"));
            }
        });
        table.print(terminal.out());
    }
}
