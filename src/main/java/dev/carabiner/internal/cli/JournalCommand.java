package dev.carabiner.internal.cli;

import dev.carabiner.internal.base.text.PlatformText;
import dev.carabiner.internal.cli.terminal.ExitStatus;
import dev.carabiner.internal.cli.terminal.Terminal;
import dev.carabiner.internal.cli.terminal.TextTable;
import dev.carabiner.internal.consensus.host.DataDirectory;
import dev.carabiner.internal.consensus.journal.JournalFile;
import dev.carabiner.internal.consensus.storage.JournalContent;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code carabiner journal}: shows what a data directory holds. */
@Command(
        name = "journal",
        mixinStandardHelpOptions = true,
        versionProvider = ManifestVersion.class,
        description = {
            "Shows what a data directory holds, and checks its journal.",
            "It changes nothing and takes no lock, so the member may be running.",
            ""
        },
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            "0:the journal is intact",
            "1:it is damaged, unreadable, or from a later release",
            "64:there is no such directory, or it has no journal",
            "77:this user may not read it"
        })
final class JournalCommand implements Callable<Integer> {
    private static final int REREADS = 2;

    private static final String EXPECTED = " (expected: the data.dir of a member)";

    @Parameters(
            index = "0",
            paramLabel = "DIR",
            description = "The data directory of a member (data.dir), or its file journal.superseded.")
    private String directory = "";

    @Option(names = "--json", description = "Prints JSON on one line, for scripts.")
    private boolean json;

    private final Terminal terminal;

    JournalCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        try {
            return inspect(PlatformText.path(directory));
        } catch (AccessDeniedException denied) {
            return refuse(ExitStatus.DENIED, "permission denied (expected: the user that runs the member)");
        } catch (IOException failure) {
            return refuse(ExitStatus.FAILED, "cannot be read: " + DataDirectory.describe(failure));
        } catch (IllegalArgumentException unknown) {
            return refuse(ExitStatus.FAILED, "this release cannot read its journal: " + unknown.getMessage());
        }
    }

    private int inspect(Path path) throws IOException {
        Optional<BasicFileAttributes> found = attributes(path);
        if (path.endsWith(JournalFile.SUPERSEDED_NAME)
                && found.filter(BasicFileAttributes::isRegularFile).isPresent()) {
            return print(new JournalReport(
                    DataDirectory.readFile(path), found.get().size(), Optional.empty(), Optional.empty()));
        }
        if (found.filter(BasicFileAttributes::isDirectory).isEmpty()) {
            return refuse(ExitStatus.USAGE, (found.isEmpty() ? "no such directory" : "not a directory") + EXPECTED);
        }
        Optional<Long> bytes = size(path.resolve(JournalFile.NAME));
        Optional<Long> damagedBytes = size(path.resolve(JournalFile.DAMAGED_NAME));
        if (bytes.isEmpty()) {
            String only = damagedBytes.isPresent() ? ", only " + JournalFile.DAMAGED_NAME : "";
            return refuse(ExitStatus.USAGE, "has no journal" + only + EXPECTED);
        }
        return print(new JournalReport(
                read(path), bytes.get(), damagedBytes, size(path.resolve(JournalFile.SUPERSEDED_NAME))));
    }

    private int print(JournalReport report) {
        if (json) {
            terminal.out().printJson(report.toJson().encode());
        } else {
            report.lines().forEach(line -> terminal.out().println(TextTable.printable(line)));
        }
        terminal.out().flush();
        return report.content().damage().isPresent() ? ExitStatus.FAILED : ExitStatus.OK;
    }

    private static Optional<Long> size(Path file) throws IOException {
        return attributes(file).filter(BasicFileAttributes::isRegularFile).map(BasicFileAttributes::size);
    }

    /** Unlike {@link Files#exists}, this tells a missing file from one that the user may not see. */
    private static Optional<BasicFileAttributes> attributes(Path path) throws IOException {
        try {
            return Optional.of(Files.readAttributes(path, BasicFileAttributes.class));
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        }
    }

    private int refuse(int status, String reason) {
        terminal.complain(TextTable.printable(directory + ": " + reason));
        return status;
    }

    /** A member that writes meanwhile can make a frame appear behind one that was read unfinished. Damage stays. */
    private static JournalContent read(Path directory) throws IOException {
        JournalContent content = DataDirectory.read(directory);
        for (int again = 0; again < REREADS && content.damage().isPresent(); again++) {
            content = DataDirectory.read(directory);
        }
        return content;
    }
}
