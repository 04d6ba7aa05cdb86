package dev.carabiner.internal.cli;

import dev.carabiner.internal.cli.log.ProcessLog;
import dev.carabiner.internal.cli.terminal.ExitStatus;
import dev.carabiner.internal.cli.terminal.Terminal;
import dev.carabiner.internal.cli.terminal.TextTable;
import dev.carabiner.internal.tools.conform.Conformance;
import dev.carabiner.internal.tools.conform.RuleVerdict;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code carabiner conform}: tests a client of WebSockets. */
@Command(
        name = "conform",
        mixinStandardHelpOptions = true,
        versionProvider = ManifestVersion.class,
        description = {
            "Tests a WebSocket client: acts as a misbehaving member and reports which rules the client breaks.",
            "",
            "The page \"WebSocket\" of the documentation lists the rules and explains how to write the"
                    + " small program that drives the client. Exits when that program has finished all tasks, after a"
                    + " minute or two.",
            "",
            "The last four tasks test failover from a member that is slow, has no quorum, or is stuck, and whether"
                    + " the client keeps to its cluster. They only print warnings, and never change the exit status.",
            ""
        },
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            "0:the client broke no rule",
            "1:the client broke a rule or did not finish all tasks",
            "64:invalid port or task"
        })
final class ConformCommand implements Callable<Integer> {
    private static final int MAX_PORT = 65_535;
    /** How many breaches of one rule people want to read. */
    private static final int SHOWN = 3;

    @Spec
    @SuppressWarnings("NullAway.Init") // Set by picocli.
    private CommandSpec spec;

    @Option(names = "--port", paramLabel = "P", description = "Port to listen on, at 127.0.0.1. Default: 9090.")
    private int port = 9090;

    @Option(
            names = "--only",
            paramLabel = "TASK",
            split = ",",
            description = "Runs only these tasks, such as calm. The command prints the name of each task as it runs.")
    private List<String> only = List.of();

    @Option(names = "--json", description = "Prints one JSON object on one line, for scripts.")
    private boolean json;

    private final Terminal terminal;

    ConformCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (port < 0 || port > MAX_PORT) {
            throw new ParameterException(
                    spec.commandLine(), "--port: " + port + " (expected: 0 to " + MAX_PORT + ", 0 for any free one)");
        }
        List<String> scenarios = Conformance.scenarios();
        only.stream().filter(name -> !scenarios.contains(name)).findFirst().ifPresent(unknown -> {
            throw new ParameterException(
                    spec.commandLine(), "--only: " + unknown + " (expected: of " + String.join(", ", scenarios) + ")");
        });
        ProcessLog.quiet(terminal.environment());
        Vertx vertx = Vertx.vertx();
        try {
            Conformance conformance = await(Conformance.open(vertx, only.isEmpty() ? scenarios : only, port, this::tell)
                    .recover(this::unopened));
            tell("waiting for a client: http://127.0.0.1:" + conformance.port() + "/task");
            Conformance.Result result = await(conformance.result());
            show(result);
            return result.isKept() ? ExitStatus.OK : ExitStatus.FAILED;
        } catch (ExecutionException failure) {
            terminal.complain(failure);
            return ExitStatus.FAILED;
        } finally {
            vertx.close().onFailure(left -> {});
        }
    }

    private Future<Conformance> unopened(Throwable reason) {
        return Future.failedFuture(
                new IOException("--port: " + port + ", " + reason.getMessage() + " (expected: a free port)", reason));
    }

    private static <T> T await(Future<T> future) throws InterruptedException, ExecutionException {
        return future.toCompletionStage().toCompletableFuture().get();
    }

    private void tell(String progress) {
        terminal.err().println(progress);
    }

    private void show(Conformance.Result result) {
        if (json) {
            JsonObject document = new JsonObject()
                    .put(
                            "rules",
                            new JsonArray(result.verdicts().stream()
                                    .map(RuleVerdict::toJson)
                                    .toList()))
                    .put("omitted", new JsonArray(result.omitted()))
                    .put(
                            "warnings",
                            new JsonArray(result.warnings().stream()
                                    .map(RuleVerdict.Breach::toJson)
                                    .toList()));
            terminal.out().printJson(document.encode());
        } else {
            TextTable table = new TextTable("RULE", "VERDICT", "WHAT IT ASKS FOR");
            result.verdicts()
                    .forEach(one ->
                            table.add(one.rule().name(), one.word(), one.rule().summary()));
            table.print(terminal.out());
            result.verdicts().forEach(this::explain);
            result.warnings()
                    .forEach(one -> terminal.out()
                            .println("warning in " + one.scenario() + ": " + TextTable.printable(one.what())));
            result.omitted()
                    .forEach(name -> terminal.out().println("not judged, because this machine is too busy: " + name));
        }
        terminal.out().flush();
    }

    private void explain(RuleVerdict verdict) {
        List<RuleVerdict.Breach> breaches = verdict.breaches();
        breaches.stream()
                .limit(SHOWN)
                .forEach(one -> terminal.out()
                        .println(verdict.rule() + " in " + one.scenario() + ": " + TextTable.printable(one.what())));
        if (breaches.size() > SHOWN) {
            terminal.out().println(verdict.rule() + " in " + (breaches.size() - SHOWN) + " more (--json has all)");
        }
    }
}
