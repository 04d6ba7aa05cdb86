package dev.carabiner.bench;

import dev.carabiner.bench.report.Figures;
import dev.carabiner.internal.cli.OrderlyStop;
import dev.carabiner.internal.cli.terminal.ExitStatus;
import dev.carabiner.internal.cli.terminal.Terminal;
import io.vertx.core.Promise;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command that measures Carabiner beside plain Vert.x and other lock services. */
@Command(
        name = "bench",
        description = {
            "Benchmarks this build against plain Vert.x and other lock services.",
            "",
            "Starts clusters of three members. Each member runs in its own process, with this command's JVM flags,"
                    + " and stops with the command. By default, measures locks and messages and checks them against the"
                    + " project's aims. That takes about 40 minutes. Other work on the machine skews the results.",
            ""
        },
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            "0:measured",
            "1:a load failed, the chart was not written, or a signal stopped the run",
            "64:invalid argument"
        })
final class BenchCommand implements Callable<Integer> {
    private static final System.Logger LOG = System.getLogger(BenchCommand.class.getName());

    @Spec
    @SuppressWarnings("NullAway.Init") // Set by picocli.
    private CommandSpec spec;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help and exit.")
    @SuppressWarnings("UnusedVariable") // Read by picocli.
    private boolean help;

    @Option(names = "--locks", description = "Acquire and release, compared with Vert.x's SharedData.")
    private boolean locks;

    @Option(
            names = "--load",
            paramLabel = "NAME",
            split = ",",
            description = "Loads to run. Part of --locks: cold, crowd, alone, separate, hot, idle, gateways,"
                    + " renewals, waits, names, table. Also run by default: messaging. Added by --full: client,"
                    + " remote, spread, background, tls, peers, disk, production, growth, entities, ring, registers.")
    private List<String> named = new ArrayList<>();

    @Option(
            names = "--peers",
            paramLabel = "DIR",
            description = "Drivers of other lock services to compare with. mvn -f src/bench/peers package builds them"
                    + " in target/peers.")
    private Optional<Path> peers = Optional.empty();

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Where the voters and the peers on disk keep their files until the run ends. Default: the"
                    + " folder for temporary files, which on some systems is in memory.")
    private Path dataDir = Path.of(System.getProperty("java.io.tmpdir"));

    @Option(names = "--full", description = "Run every variant of the selected loads, or of all loads (over an hour).")
    private boolean full;

    @Option(names = "--rounds", paramLabel = "N", description = "Rounds per measurement, 1 to 1000. Default: 5.")
    private int rounds = 5;

    @Option(names = "--millis", paramLabel = "MS", description = "Length of a round, 10 to 60000. Default: 3000.")
    private int millis = 3_000;

    @Option(names = "--json", description = "Print one JSON object per line.")
    private boolean json;

    @Option(
            names = "--chart",
            paramLabel = "FILE",
            description = "Also write an SVG chart of the lock rates that were measured against a peer.")
    private Optional<Path> chart = Optional.empty();

    private final Terminal terminal;

    private BenchCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    /** Runs the command with these arguments, and returns its exit status. */
    static int run(Terminal terminal, String... args) {
        return new CommandLine(new BenchCommand(terminal))
                .setOut(terminal.out())
                .setErr(terminal.err())
                .setUsageHelpAutoWidth(true)
                .setParameterExceptionHandler((mistake, _) -> {
                    terminal.complain(mistake);
                    return ExitStatus.USAGE;
                })
                .execute(args);
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        require("--rounds", rounds, 1, 1_000);
        require("--millis", millis, 10, 60_000);
        if (peers.isPresent() && !Files.isDirectory(peers.get())) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--peers: " + peers.get() + " (expected: a directory built from src/bench/peers)");
        }
        if (!(Files.isDirectory(dataDir) && Files.isWritable(dataDir))) {
            throw new ParameterException(
                    spec.commandLine(), "--data-dir: " + dataDir + " (expected: a directory that can be written)");
        }
        Set<Load> loads = loads();
        chart.ifPresent(this::requireWritable);
        // A signal must not leave the data directories behind.
        Thread measuring = Thread.currentThread();
        Promise<Void> closed = Promise.promise();
        OrderlyStop stop = OrderlyStop.arm(
                terminal,
                () -> {
                    measuring.interrupt();
                    return closed.future();
                },
                () -> ExitStatus.FAILED);
        try {
            return measure(loads);
        } finally {
            closed.complete();
            stop.disarm();
        }
    }

    private int measure(Set<Load> loads) throws InterruptedException, IOException {
        try (Bench bench = new Bench(
                new Figures(terminal.out(), json ? Figures.Style.JSON : Figures.Style.MARKDOWN),
                new Rounds(rounds, Duration.ofMillis(millis)),
                full ? Bench.Extent.FULL : Bench.Extent.USUAL,
                new Launcher(peers, dataDir))) {
            List<Exception> failures = bench.run(loads);
            failures.stream().distinct().forEach(failure -> {
                LOG.log(Level.DEBUG, "not measured", failure);
                terminal.complain("not measured: " + Terminal.reason(failure));
            });
            boolean drawn = chart.map(file -> write(file, bench.chart())).orElse(true);
            return failures.isEmpty() && drawn ? ExitStatus.OK : ExitStatus.FAILED;
        }
    }

    /** Opens the file now, because a run takes minutes. Leaves an existing chart as it is. */
    private void requireWritable(Path file) {
        try {
            boolean isNew = Files.notExists(file, LinkOption.NOFOLLOW_LINKS);
            Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)
                    .close();
            if (isNew) {
                Files.delete(file);
            }
        } catch (IOException failure) {
            throw new ParameterException(
                    spec.commandLine(), "--chart: " + file + " (expected: a file that can be written)", failure);
        }
    }

    private boolean write(Path file, String svg) {
        try {
            Files.writeString(file, svg);
            return true;
        } catch (IOException failure) {
            terminal.complain("--chart: cannot write " + file + ": " + Terminal.reason(failure));
            return false;
        }
    }

    private void require(String flag, int value, int least, int most) {
        if (value < least || value > most) {
            throw new ParameterException(
                    spec.commandLine(), flag + ": " + value + " (expected: " + least + " to " + most + ")");
        }
    }

    private Set<Load> loads() {
        Set<Load> all = full ? EnumSet.allOf(Load.class) : Load.usual();
        Set<Load> chosen = EnumSet.noneOf(Load.class);
        named.forEach(name -> chosen.add(load(name)));
        if (locks) {
            all.stream().filter(Load::isOfLocks).forEach(chosen::add);
        }
        return chosen.isEmpty() ? all : chosen;
    }

    private Load load(String name) {
        String known = Stream.of(Load.values()).map(Load::label).collect(Collectors.joining(", "));
        return Stream.of(Load.values())
                .filter(load -> load.label().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new ParameterException(spec.commandLine(), "--load: " + name + " (expected: " + known + ")"));
    }
}
