package dev.carabiner.internal.cli;

import dev.carabiner.internal.cli.terminal.ExitStatus;
import dev.carabiner.internal.cli.terminal.Terminal;
import dev.carabiner.internal.cli.terminal.TextTable;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code carabiner members}: lists the members of the cluster. */
@Command(
        name = "members",
        mixinStandardHelpOptions = true,
        versionProvider = ManifestVersion.class,
        description = {"Lists the members of the cluster.", ""})
final class MembersCommand implements Callable<Integer> {
    @Mixin
    private AskFlags flags = new AskFlags();

    private final Terminal terminal;

    MembersCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        return flags.run(terminal, client -> {
            JsonObject members = ConnectedCommand.result(client.call("members.list", new JsonObject()));
            JsonArray voters = ConnectedCommand.result(client.call("cluster.get", new JsonObject()))
                    .getJsonObject("raft")
                    .getJsonArray("voters");
            flags.show(terminal, members, response -> show(response, voters));
            return ExitStatus.OK;
        });
    }

    private void show(JsonObject response, JsonArray voters) {
        TextTable table =
                new TextTable("NAME", "STATE", "ZONE", "WEIGHT", "HTTP", "CLUSTER", "JOINED", "RELEASE", "VOTES");
        Documents.each(response, "members")
                .forEach(member -> table.add(
                        member.getString("name"),
                        member.getBoolean("reachable", true) ? member.getString("state") : "unreachable",
                        member.getString("zone", "-"),
                        member.getValue("weight").toString(),
                        member.getString("http", "-"),
                        member.getString("address"),
                        member.getString("joined"),
                        member.getString("release", "-"),
                        voters.contains(member.getString("name"))
                                ? "yes"
                                : member.getBoolean("votes", true) ? "spare" : "no"));
        table.print(terminal.out());
        if (!response.getBoolean("quorum", true)) {
            terminal.out().println("No quorum confirms this list. For the next step, run: carabiner cluster");
        }
    }
}
