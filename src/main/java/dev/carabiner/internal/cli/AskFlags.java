package dev.carabiner.internal.cli;

import dev.carabiner.client.ClientOptions;
import dev.carabiner.internal.cli.terminal.ExitStatus;
import dev.carabiner.internal.cli.terminal.Terminal;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags of commands that send requests to a member. */
final class AskFlags {
    @Mixin
    private ClientFlags client = new ClientFlags();

    @Option(names = "--json", description = "Prints the raw JSON response on one line, for scripts.")
    private boolean json;

    boolean json() {
        return json;
    }

    ClientOptions options(Terminal terminal) {
        return client.options(terminal);
    }

    TlsFlags tls() {
        return client.tls();
    }

    int run(Terminal terminal, ConnectedCommand.Work work) throws InterruptedException {
        return new ConnectedCommand(terminal, client).run(work);
    }

    int runWithVertx(Terminal terminal, Function<Vertx, ConnectedCommand.Work> work) throws InterruptedException {
        return new ConnectedCommand(terminal, client).runWithVertx(work);
    }

    /** Sends a request, and shows the response in the form that the user chose. */
    int ask(Terminal terminal, String op, JsonObject args, Shown people) throws InterruptedException {
        return run(terminal, connected -> {
            show(terminal, ConnectedCommand.result(connected.call(op, args)), people);
            return ExitStatus.OK;
        });
    }

    void show(Terminal terminal, JsonObject response, Shown people) {
        if (json) {
            terminal.out().printJson(response.encode());
        } else {
            people.show(response);
        }
        terminal.out().flush();
    }

    /** Shows a response to people. */
    @FunctionalInterface
    interface Shown {
        void show(JsonObject response);
    }
}
