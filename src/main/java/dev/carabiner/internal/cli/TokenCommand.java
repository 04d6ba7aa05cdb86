package dev.carabiner.internal.cli;

import dev.carabiner.internal.access.NewToken;
import dev.carabiner.internal.base.text.PlatformText;
import dev.carabiner.internal.cli.terminal.ExitStatus;
import dev.carabiner.internal.cli.terminal.Terminal;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code carabiner token}: makes an access token. Contacts no member, and never stores the token. */
@Command(
        name = "token",
        mixinStandardHelpOptions = true,
        versionProvider = ManifestVersion.class,
        description = {
            "Creates an access token for auth.mode tokens.",
            "",
            "Prints the token on standard output, once; it is not stored anywhere. Adds its entry to"
                    + " --file, the file that auth.tokens names, which members reload within seconds. Without --file,"
                    + " prints the entry on standard error, as YAML.",
            ""
        },
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {"0:created", "64:invalid subject, scope, time or file"})
final class TokenCommand implements Callable<Integer> {
    @Parameters(paramLabel = "SUBJECT", description = "Who will use the token. Leases belong to a subject.")
    private String subject = "";

    @Option(
            names = "--scope",
            paramLabel = "S",
            required = true,
            description = "What the token allows: lock:read, lock:write, counter:read, counter:write or entity:send,"
                    + " optionally with a name prefix (lock:write:orders/), ring:read or admin. May be repeated.")
    private List<String> scopes = List.of();

    @Option(
            names = "--expires",
            paramLabel = "TIME",
            description = "Expiry time in UTC, such as 2027-01-31T00:00:00Z. Default: never.")
    private Optional<String> expires = Optional.empty();

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "Adds the entry to this file, and creates the file if it does not exist.")
    private Optional<String> file = Optional.empty();

    private final Terminal terminal;

    TokenCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        NewToken made;
        try {
            made = NewToken.of(subject, scopes, expires.map(TokenCommand::instant));
            store(made);
        } catch (IllegalArgumentException mistake) {
            terminal.complain(mistake);
            return ExitStatus.USAGE;
        }
        terminal.out().println(made.token());
        terminal.out().flush();
        return ExitStatus.OK;
    }

    private void store(NewToken made) {
        if (file.isEmpty()) {
            terminal.err().println("# Add this under tokens, in the file that auth.tokens names:");
            terminal.err().print(made.yaml());
            terminal.err().flush();
            return;
        }
        try {
            made.addTo(PlatformText.path(file.get()));
        } catch (IllegalArgumentException unfit) {
            throw new IllegalArgumentException("--file: " + file.get() + ": " + unfit.getMessage(), unfit);
        } catch (IOException failure) {
            throw new IllegalArgumentException(
                    "--file: " + file.get() + " (expected: a file that can be read and written)", failure);
        }
    }

    private static Instant instant(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException unreadable) {
            throw new IllegalArgumentException(
                    "--expires: " + text + " (expected: a time in UTC, such as 2027-01-31T00:00:00Z)", unreadable);
        }
    }
}
