package dev.carabiner.internal.cli;

import dev.carabiner.client.ClientOptions;
import dev.carabiner.internal.base.text.ShellWords;
import dev.carabiner.internal.cli.terminal.ExitStatus;
import dev.carabiner.internal.cli.terminal.Terminal;
import dev.carabiner.internal.cli.terminal.TextTable;
import dev.carabiner.internal.protocol.ClusterIdentity;
import dev.carabiner.internal.protocol.LockFailures;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code carabiner cluster}: shows the state of the cluster. */
@Command(
        name = "cluster",
        mixinStandardHelpOptions = true,
        versionProvider = ManifestVersion.class,
        description = {"Shows the cluster, the state of its voters, and what it survives.", ""})
final class ClusterCommand implements Callable<Integer> {
    @Option(
            names = "--begin-anew",
            paramLabel = "MEMBER",
            description = "Recovers from a lost quorum, using the leases and counters that this surviving voter"
                    + " holds. The latest changes may be missing.")
    private Optional<String> survivor = Optional.empty();

    @Option(names = "--reason", paramLabel = "R", description = "With --begin-anew: the reason, for the audit log.")
    private Optional<String> reason = Optional.empty();

    @Mixin
    private AskFlags flags = new AskFlags();

    private final Terminal terminal;

    ClusterCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (reason.isPresent() && survivor.isEmpty()) {
            terminal.complain("--begin-anew: missing (expected: a member, because --reason is given)");
            return ExitStatus.USAGE;
        }
        if (survivor.isPresent()) {
            JsonObject args = new JsonObject().put("member", survivor.get());
            reason.ifPresent(text -> args.put("reason", text));
            return flags.ask(
                    terminal,
                    "cluster.beginAnew",
                    args,
                    response -> terminal.out()
                            .println("begun anew as group " + TextTable.printable(response.getString("group"))));
        }
        return flags.runWithVertx(terminal, vertx -> client -> {
            Future<List<String>> warning = AddressSurvey.warning(vertx, flags.options(terminal));
            flags.show(terminal, ConnectedCommand.result(client.call("cluster.get", new JsonObject())), this::show);
            ConnectedCommand.result(warning).forEach(line -> terminal.complain(TextTable.printable(line)));
            return ExitStatus.OK;
        });
    }

    private void show(JsonObject cluster) {
        JsonObject raft = cluster.getJsonObject("raft", new JsonObject());
        TextTable table = new TextTable("CLUSTER", "MEMBER", "MEMBERS", "VERSION", "FORMAT", "STARTED");
        table.add(
                cluster.getString("cluster"),
                cluster.getString("member"),
                cluster.getValue("members").toString(),
                cluster.getString("version"),
                cluster.getValue("format", "-").toString(),
                cluster.getString("started"));
        table.print(terminal.out());
        ClusterIdentity.of(cluster).id().ifPresent(id -> terminal.out().println("id: " + TextTable.printable(id)));
        files(cluster).forEach(line -> terminal.out().println(TextTable.printable(line)));
        priorities(raft).ifPresent(line -> terminal.out().println(TextTable.printable(line)));
        Optional.ofNullable(cluster.getLong(LockFailures.GRACE))
                .map(millis -> LockFailures.describeGrace(Duration.ofMillis(millis)))
                .ifPresent(grace -> terminal.out().println("grace: " + grace));
        String state = raft.getString("state", "unknown");
        String voter = raft.getString("survivor");
        if (voter == null) {
            terminal.out().println("raft: " + TextTable.printable(state));
            directories(raft).forEach(line -> terminal.out().println(TextTable.printable(line)));
            return;
        }
        // The member ends its text with the command, but cannot know how this user reaches it.
        String step = "--begin-anew " + ShellWords.quote(voter);
        terminal.out().println("raft: " + TextTable.printable(state.replace(" carabiner cluster " + step, "")));
        ClientOptions client = flags.options(terminal);
        String urls = client.addresses().stream().map(URI::toString).collect(Collectors.joining(","));
        terminal.out()
                .println("  "
                        + TextTable.printable(program() + " cluster --url " + ShellWords.quote(urls)
                                + flags.tls().words() + " " + step));
        if (client.credential().isPresent()) {
            terminal.out().println("It needs a token with the admin scope in " + ClientFlags.CREDENTIAL_VARIABLE + ".");
        }
    }

    /** Gives a certificate one line, however many members and settings use it. */
    private static List<String> files(JsonObject cluster) {
        Map<String, Set<String>> users = new LinkedHashMap<>();
        for (Object each : cluster.getJsonArray("certificates", JsonArray.of())) {
            JsonObject certificate = (JsonObject) each;
            String line = (certificate.getBoolean("endsSoon") ? "RENEW NOW: " : "") + "certificate "
                    + certificate.getString("subject") + " expires " + certificate.getString("ends");
            users.computeIfAbsent(line, first -> new TreeSet<>()).add(certificate.getString("member"));
        }
        List<String> lines = new ArrayList<>();
        users.forEach((line, members) -> lines.add(line + ", at " + String.join(", ", members)));
        JsonArray groups = cluster.getJsonArray("tokenFiles", JsonArray.of());
        if (groups.size() > 1) {
            lines.add(groups.stream()
                    .map(group -> ((JsonArray) group).getList().toString())
                    .collect(Collectors.joining(
                            " and ", "token files differ between ", ", so a revoked token may still work")));
        }
        return lines;
    }

    /** Says nothing if no member has a priority. */
    static Optional<String> priorities(JsonObject raft) {
        return Optional.ofNullable(raft.getJsonObject("priorities"))
                .map(priorities -> priorities.stream()
                        .map(each -> each.getKey() + " has " + each.getValue() + " and " + role(raft, each.getKey()))
                        .collect(Collectors.joining(", ", "priority: ", "")));
    }

    private static String role(JsonObject raft, String member) {
        if (member.equals(raft.getString("leader"))) {
            return "leads";
        }
        return names(raft, "voters").contains(member) ? "votes" : "does not vote";
    }

    /** Says nothing if the member knows no voters yet. */
    static List<String> directories(JsonObject raft) {
        if (!raft.containsKey("group")) {
            return List.of();
        }
        List<String> voters = names(raft, "voters");
        List<String> durable = names(raft, "durable");
        List<String> others =
                voters.stream().filter(voter -> !durable.contains(voter)).toList();
        // Vacant seats count towards a quorum, but a parked group has given them up.
        int seats = raft.getString("state", "").startsWith("parked") ? voters.size() : raft.getInteger("required");
        return List.of(
                "voters with a data directory: " + (durable.isEmpty() ? "none" : String.join(", ", durable))
                        + (durable.isEmpty() || others.isEmpty() ? "" : "; without: " + String.join(", ", others)),
                "leases survive a restart of all members: "
                        + (durable.size() > seats / 2 ? "yes" : "no; that needs data.dir on a quorum of voters"));
    }

    private static List<String> names(JsonObject raft, String field) {
        return raft.getJsonArray(field).stream().map(String::valueOf).sorted().toList();
    }

    /** Returns the words that start this program. */
    private static String program() {
        String path = System.getProperty("java.class.path", "");
        boolean oneJar = path.endsWith(".jar") && !path.contains(File.pathSeparator);
        return oneJar ? "java -jar " + ShellWords.quote(path) : "carabiner";
    }
}
