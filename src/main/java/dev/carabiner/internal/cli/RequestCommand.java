package dev.carabiner.internal.cli;

import dev.carabiner.ErrorCode;
import dev.carabiner.internal.cli.terminal.ExitStatus;
import dev.carabiner.internal.cli.terminal.Terminal;
import dev.carabiner.internal.gateway.StrictJson;
import dev.carabiner.internal.protocol.EntityArgs;
import dev.carabiner.internal.protocol.Op;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code carabiner request}: sends one message to an entity. */
@Command(
        name = "request",
        mixinStandardHelpOptions = true,
        versionProvider = ManifestVersion.class,
        description = {
            "Sends one message to an entity that is open to clients, and prints its reply as JSON.",
            "It never sends the message twice.",
            ""
        },
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            "0:the entity has replied",
            "1:the entity or the member has refused the message",
            "64:invalid argument or message",
            "69:not delivered",
            "70:the entity has failed, or the outcome is unknown",
            "77:not allowed"
        })
final class RequestCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "ENTITY", description = "The name of the entities, such as accounts.")
    private String entity = "";

    @Parameters(index = "1", paramLabel = "KEY", description = "The key of the entity, such as alice.")
    private String key = "";

    @Parameters(
            index = "2",
            paramLabel = "JSON",
            description = "The message, such as '{\"type\":\"Deposit\",\"amount\":10}'.")
    private String message = "";

    @Option(names = "--wait", paramLabel = "D", description = "How long to wait for the reply. Default: 30s.")
    private Optional<String> wait = Optional.empty();

    @Mixin
    private AskFlags flags = new AskFlags();

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    private final Terminal terminal;

    RequestCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        Duration maxWait =
                wait.map(text -> DurationFlag.parse(spec, "--wait", text)).orElse(EntityArgs.DEFAULT_WAIT);
        JsonObject args = JsonObject.of("entity", entity, "key", key, "message", json(), "wait", maxWait.toMillis());
        return flags.run(terminal, client -> {
            try {
                JsonObject response = ConnectedCommand.result(client.call(Op.ENTITY_REQUEST.label(), args));
                flags.show(terminal, response, shown -> terminal.out().printJson(Json.encode(shown.getValue("reply"))));
                return ExitStatus.OK;
            } catch (ExecutionException failure) {
                if (!ConnectedCommand.code(failure).equals(Optional.of(ErrorCode.INTERNAL.label()))) {
                    throw failure;
                }
                terminal.complain(failure);
                return ExitStatus.SOFTWARE;
            }
        });
    }

    private Object json() {
        try {
            return StrictJson.ANY
                    .read(message)
                    .orElseThrow(() -> new ParameterException(spec.commandLine(), "JSON: null (expected: a message)"));
        } catch (StrictJson.Malformed malformed) {
            throw new ParameterException(spec.commandLine(), "JSON: " + malformed.getMessage());
        }
    }
}
