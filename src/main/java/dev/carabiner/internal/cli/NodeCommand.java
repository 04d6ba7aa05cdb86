package dev.carabiner.internal.cli;

import dev.carabiner.config.InvalidOptionException;
import dev.carabiner.internal.cli.log.ProcessLog;
import dev.carabiner.internal.cli.terminal.ExitStatus;
import dev.carabiner.internal.cli.terminal.Terminal;
import dev.carabiner.internal.gateway.StrictJson;
import dev.carabiner.internal.settings.ParsedOptions;
import dev.carabiner.internal.settings.TlsFiles;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.security.cert.CertificateNotYetValidException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code carabiner node}: runs one member until it is told to stop. */
@Command(
        name = "node",
        mixinStandardHelpOptions = true,
        versionProvider = ManifestVersion.class,
        description = {
            "Runs a member of a cluster.",
            "",
            "Without flags, it is the only voter, runs on 127.0.0.1 and serves HTTP on port 8080; a second member"
                    + " started the same way joins it without a vote. Prints one line on standard output when it is ready:",
            "  carabiner ready name=... http=... cluster=... members=...",
            "Flags override environment variables (CARABINER_HTTP_PORT for http.port), which override the file.",
            ""
        },
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            "0:shut down gracefully (SIGTERM, SIGINT, SIGHUP, or drained by an operator)",
            "1:could not start (name or port in use, settings differ from the cluster's), or could not continue",
            "64:invalid flag or setting"
        })
final class NodeCommand implements Callable<Integer> {
    private static final System.Logger LOG = System.getLogger(NodeCommand.class.getName());

    @Option(
            names = "--name",
            paramLabel = "N",
            description = "Stable name of the member. Default: the name in its directory; node-1, node-2 and so on in"
                    + " a new default directory; else HOST:MESH-PORT.")
    private Optional<String> name = Optional.empty();

    @Option(
            names = "--host",
            paramLabel = "H",
            description = "Address of the member, both for other members (cluster.host) and for clients"
                    + " (http.host). Default: 127.0.0.1.")
    private Optional<String> host = Optional.empty();

    @Option(
            names = "--port",
            paramLabel = "P",
            description = "HTTP and WebSocket port, 0 for any. Default: 8080, or the next free one.")
    private Optional<String> port = Optional.empty();

    @Option(
            names = "--cluster-port",
            paramLabel = "P",
            description = "Hazelcast port, 0 for any. Default: 5801, or the next free one.")
    private Optional<String> clusterPort = Optional.empty();

    @Option(
            names = "--mesh-port",
            paramLabel = "P",
            description = "Port on which other members connect to this one, 0 for any. Default: 5901, or the next"
                    + " free one.")
    private Optional<String> meshPort = Optional.empty();

    @Option(
            names = "--join",
            paramLabel = "HOST[:PORT]",
            arity = "1..*",
            split = ",",
            description = "Mesh addresses of the members; the port defaults to 5901. Default: neighbouring ports"
                    + " on this host.")
    private List<String> join = List.of();

    @Option(
            names = "--raft",
            paramLabel = "N",
            description = "Number of voters: 1, 3, 5 or 7; must be the same on all members. Default: auto, which is"
                    + " 3 if --join lists three or more members, and otherwise 1 on loopback.")
    private Optional<String> raft = Optional.empty();

    @Option(
            names = "--form",
            description = "Forms the cluster without waiting for every member in --join. Use it on one member"
                    + " only, and only if the cluster is not running anywhere.")
    private boolean form;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Directory in which this member keeps leases and counters over a restart. Default, on"
                    + " loopback only: a folder in ~/.local/state/carabiner, or in XDG_STATE_HOME.")
    private Optional<String> dataDir = Optional.empty();

    @Option(names = "--zone", paramLabel = "Z", description = "Failure domain of this member, such as a rack.")
    private Optional<String> zone = Optional.empty();

    @Option(names = "--weight", paramLabel = "W", description = "Share of the ring, 0.001 to 100. Default: 1.")
    private Optional<String> weight = Optional.empty();

    @Option(names = "--config", paramLabel = "FILE", description = "YAML file with settings.")
    private Optional<String> config = Optional.empty();

    @Option(
            names = "--log-format",
            paramLabel = "F",
            description = "text, or json: one object per line. Default: text.")
    private Optional<String> logFormat = Optional.empty();

    @Option(names = "--log-level", paramLabel = "L", description = "debug, info, warning, error or off. Default: info.")
    private Optional<String> logLevel = Optional.empty();

    @Option(
            names = "--insecure",
            description = "Allows unauthenticated clients on an HTTP address other than loopback.")
    private boolean insecure;

    private final Terminal terminal;

    NodeCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        // Vert.x parses the messages of the event bus, and takes its limits from nowhere else.
        System.getProperties().putIfAbsent("vertx.jackson.defaultMaxTokenCount", "" + StrictJson.MAX_TOKENS);
        System.getProperties().putIfAbsent("vertx.jackson.defaultReadMaxDocumentLength", "" + (2 << 20));
        ParsedOptions options;
        try {
            options = ParsedOptions.load(terminal.environment(), flags());
        } catch (InvalidOptionException mistake) {
            terminal.complain(mistake);
            return ExitStatus.USAGE;
        }
        if (options.http().port().isEmpty()) {
            terminal.complain("http.port: none (expected: a port; without one, only an application can serve HTTP)");
            return ExitStatus.USAGE;
        }
        ProcessLog.configure(options.log());
        try (DefaultDirectory directory = new DefaultDirectory(options, terminal.environment())) {
            ParsedOptions complete = directory.complete();
            complete.name().ifPresent(ProcessLog::member);
            // Among nodes, an early expulsion harms no shared map or verticle of an application.
            return run(complete.isSet("cluster.expelAfter") ? complete : complete.with("cluster.expelAfter", "5s"));
        } catch (InvalidOptionException mistake) {
            terminal.complain(mistake);
            return ExitStatus.USAGE;
        }
    }

    /** Returns the flags by their configuration keys. */
    Map<String, String> flags() {
        Map<String, String> flags = new LinkedHashMap<>();
        name.ifPresent(text -> flags.put("name", text));
        host.ifPresent(text -> flags.put("cluster.host", text));
        host.ifPresent(text -> flags.put("http.host", text));
        port.ifPresent(text -> flags.put("http.port", text));
        clusterPort.ifPresent(text -> flags.put("cluster.port", text));
        meshPort.ifPresent(text -> flags.put("cluster.meshPort", text));
        if (!join.isEmpty()) {
            flags.put("cluster.join", String.join(",", join));
        }
        raft.ifPresent(text -> flags.put("cluster.raft", text));
        if (form) {
            flags.put("cluster.form", "true");
        }
        dataDir.ifPresent(text -> flags.put("data.dir", text));
        zone.ifPresent(text -> flags.put("zone", text));
        weight.ifPresent(text -> flags.put("weight", text));
        config.ifPresent(text -> flags.put("config", text));
        logFormat.ifPresent(text -> flags.put("log.format", text));
        logLevel.ifPresent(text -> flags.put("log.level", text));
        if (insecure) {
            flags.put("insecure", "true");
        }
        return flags;
    }

    private int run(ParsedOptions options) throws InterruptedException {
        for (Optional<TlsFiles> files :
                List.of(options.cluster().tls(), options.http().tls())) {
            if (files.isPresent()) {
                awaitValidity(files.get());
            }
        }
        return new RestartingMember(terminal, options).run();
    }

    /** A host may boot with a clock that is behind. The start reports any other fault of the files. */
    private static void awaitValidity(TlsFiles files) throws InterruptedException {
        for (int seconds = 0; ; seconds++) {
            try {
                var _ = files.read();
                return;
            } catch (InvalidOptionException unusable) {
                if (!(unusable.getCause() instanceof CertificateNotYetValidException)) {
                    return;
                }
                if (seconds % 60 == 0) {
                    LOG.log(Level.WARNING, "{0}; waiting for the clock of this host", unusable.getMessage());
                }
            }
            TimeUnit.SECONDS.sleep(1);
        }
    }
}
