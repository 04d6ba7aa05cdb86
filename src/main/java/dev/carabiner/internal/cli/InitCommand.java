package dev.carabiner.internal.cli;

import dev.carabiner.internal.cli.init.ClusterFolder;
import dev.carabiner.internal.cli.init.Host;
import dev.carabiner.internal.cli.init.Layout;
import dev.carabiner.internal.cli.terminal.ExitStatus;
import dev.carabiner.internal.cli.terminal.Terminal;
import dev.carabiner.internal.cli.terminal.TextTable;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code carabiner init}: writes the files of a production cluster. Contacts no host. */
@Command(
        name = "init",
        mixinStandardHelpOptions = true,
        versionProvider = ManifestVersion.class,
        description = {
            "Writes the certificates, settings, units and firewall rules of a production cluster.",
            "",
            "Prints the next steps. A later run keeps your edits: it adds, moves or removes hosts, adds missing files,"
                    + " and refreshes each host's copies of tokens.yaml and ca.pem. It remembers the flags of the first"
                    + " run, except --days.",
            ""
        },
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            "0:done; the output names what was skipped",
            "1:the folder would not work, keytool failed, or a file could not be read or written",
            "64:invalid host, flag or folder; nothing was written"
        })
final class InitCommand implements Callable<Integer> {
    private static final int DAYS_LIMIT = 3650;

    @Parameters(index = "0", paramLabel = "DIR", description = "A new or empty folder, or that of an earlier run.")
    private String directory = "";

    @Parameters(
            index = "1..*",
            paramLabel = "[NAME=]HOST",
            description = "Name of a member, and the DNS name or IP address of its host in your private network."
                    + " A new cluster needs at least three. An old NAME gets a new address.")
    private List<String> hosts = List.of();

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            description = "Name of the cluster. Default: the last part of DIR.")
    private Optional<String> cluster = Optional.empty();

    @Option(
            names = "--http-name",
            paramLabel = "NAME",
            description = "Another name under which clients reach the members, such as that of a load balancer."
                    + " May be repeated.")
    private List<String> httpNames = List.of();

    @Option(
            names = "--install-dir",
            paramLabel = "PATH",
            description = "Where a host has its files; {name} stands for its NAME. Default: /etc/carabiner.")
    private Optional<String> installDir = Optional.empty();

    @Option(
            names = "--data-dir",
            paramLabel = "PATH",
            description = "Data directory of a member; {name} stands for its NAME. Default: /var/lib/carabiner.")
    private Optional<String> dataDir = Optional.empty();

    // Apple's systems refuse a server's certificate that is valid for more than 825 days.
    @Option(names = "--days", paramLabel = "N", description = "How long new certificates are valid. Default: 730.")
    private int days = 730;

    @Option(names = "--renew", description = "Gives every host a new certificate and key, from the same CA.")
    private boolean renew;

    @Option(
            names = "--remove",
            paramLabel = "NAME",
            description = "Takes a host out of all files, by its name or address. May be repeated.")
    private List<String> removed = List.of();

    private final Terminal terminal;

    InitCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        try {
            if (days < 1 || days > DAYS_LIMIT) {
                throw new IllegalArgumentException("--days: " + days + " (expected: 1 to " + DAYS_LIMIT + ")");
            }
            Path root = Layout.directory("DIR", directory);
            ClusterFolder folder = new ClusterFolder(root);
            Layout layout = layout(folder.layout().orElseGet(() -> defaults(root)));
            ClusterFolder.Outcome outcome = folder.complete(new ClusterFolder.Wish(
                    hosts.stream().map(Host::parse).toList(), removed, layout, httpNames, days, renew));
            outcome.report().lines().forEach(line -> terminal.out().println(TextTable.printable(line)));
            terminal.out().flush();
            return outcome.works() ? ExitStatus.OK : ExitStatus.FAILED;
        } catch (IllegalArgumentException mistake) {
            terminal.complain(TextTable.printable(Terminal.reason(mistake).replace('\n', ' ')));
            return ExitStatus.USAGE;
        } catch (IOException | GeneralSecurityException failure) {
            // The message of a file system's failure is often only the path; its type says why.
            terminal.complain(TextTable.printable("could not complete " + directory + ": " + failure));
            return ExitStatus.FAILED;
        }
    }

    private Layout defaults(Path root) {
        String name = cluster.orElse(String.valueOf(root.getFileName()));
        return new Layout(name, List.of(), Path.of("/etc/carabiner"), Path.of("/var/lib/carabiner"));
    }

    private Layout layout(Layout defaults) {
        return new Layout(
                cluster.orElse(defaults.cluster()),
                httpNames.isEmpty() || renew
                        ? Stream.concat(defaults.httpNames().stream(), httpNames.stream())
                                .distinct()
                                .toList()
                        : httpNames,
                installDir.map(text -> Layout.directory("--install-dir", text)).orElse(defaults.installDir()),
                dataDir.map(text -> Layout.directory("--data-dir", text)).orElse(defaults.dataDir()));
    }
}
