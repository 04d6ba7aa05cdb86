package dev.carabiner.internal.cli;

import dev.carabiner.config.InvalidOptionException;
import dev.carabiner.internal.base.text.UpgradeStep;
import dev.carabiner.internal.consensus.host.DataDirectory;
import dev.carabiner.internal.consensus.storage.JournalHead;
import dev.carabiner.internal.settings.JoinAddress;
import dev.carabiner.internal.settings.ParsedOptions;
import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Gives a node on loopback a data directory if none is set. A cluster has one folder for each voter,
 * numbered from 1. They do not depend on names or ports, so that no change of those starts a node
 * empty beside its old state.
 */
final class DefaultDirectory implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(NodeCommand.class.getName());

    private static final int VOTER_LIMIT = 7;
    static final String TO_FORGET =
            "; to forget all leases and counters instead, stop the nodes and delete that folder";

    private final ParsedOptions options;
    private final Map<String, String> environment;

    /** Held for the life of the process, also while its member restarts and so frees the folder. */
    private Optional<Closeable> claim = Optional.empty();

    DefaultDirectory(ParsedOptions options, Map<String, String> environment) {
        this.options = options;
        this.environment = environment;
    }

    /**
     * Returns the settings with a folder and its name, or without a vote if all folders are in use.
     *
     * @throws InvalidOptionException if the node needs a directory and can have no default, or would leave
     *     its state behind
     */
    ParsedOptions complete() {
        ParsedOptions.Cluster cluster = options.cluster();
        boolean local = cluster.isLoopback() && options.http().isLoopback();
        if (!cluster.vote() || options.remote().isPresent()) {
            return options;
        }
        if (options.dataDir().isPresent()) {
            checkGiven(options.dataDir().get().toAbsolutePath());
            return options;
        }
        if (!local && cluster.join().isEmpty()) {
            throw refusal("a directory on a disk that lasts, because the default applies only on loopback");
        }
        if (!local || !mayBeVoter(cluster)) {
            return options;
        }
        try {
            Path folders = folders();
            if (!folders.isAbsolute()) {
                throw refusal(
                        "a directory, or an absolute path in XDG_STATE_HOME or HOME; the default would be " + folders);
            }
            refuseFewerVoters(folders);
            knownDirectories().ifPresent(known -> known.refuseEmpty(folder(folders, 1)));
            return take(folders);
        } catch (IOException | IllegalArgumentException unusable) {
            throw unusable instanceof InvalidOptionException refused
                    ? refused
                    : refusal("a directory, because the default cannot be used: " + DataDirectory.describe(unusable));
        }
    }

    private void checkGiven(Path given) {
        knownDirectories().ifPresent(known -> {
            known.refuseEmpty(given);
            // Tests give each run a cluster name, and must leave nothing in the home.
            if (!options.isSet("cluster.name")) {
                known.remember(given);
            }
        });
    }

    /** Empty without a usable home, and if a written {@code cluster.raft} shows that a second state is meant. */
    private Optional<KnownDirectories> knownDirectories() {
        if (options.cluster().raft().isPresent() || !options.cluster().isOnlyVoter()) {
            return Optional.empty();
        }
        try {
            return Optional.of(folders())
                    .filter(Path::isAbsolute)
                    .map(folders -> new KnownDirectories(options.cluster().name(), folders));
        } catch (InvalidPathException unusable) {
            return Optional.empty();
        }
    }

    private static boolean hasState(Path folder) throws IOException {
        return DataDirectory.read(folder).generation().isPresent();
    }

    /** The mesh takes its port only later, so each port that it may take counts. */
    private static boolean mayBeVoter(ParsedOptions.Cluster cluster) {
        int defaultPort = ParsedOptions.defaults().cluster().meshPort().number();
        return cluster.join().size() < cluster.voters()
                || cluster.join().stream()
                        .anyMatch(
                                entry -> cluster.meshPort().mayTake(entry.port().orElse(defaultPort))
                                        && isSameHost(entry.host(), cluster.host()));
    }

    private static boolean isSameHost(String listed, String own) {
        try {
            return List.of(InetAddress.getAllByName(listed)).contains(InetAddress.getByName(own));
        } catch (UnknownHostException elsewhere) {
            return false;
        }
    }

    private Path folders() {
        return variable("XDG_STATE_HOME")
                .map(Path::of)
                .orElseGet(() -> Path.of(variable("HOME").orElse(System.getProperty("user.home")), ".local", "state"))
                .resolve("carabiner")
                .resolve(encoded(options.cluster().name()));
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
    }

    private static String encoded(String clusterName) {
        return URLEncoder.encode(clusterName, StandardCharsets.UTF_8)
                .replace("*", "%2A")
                .replaceFirst("^\\.", "%2E");
    }

    /** The folders of a smaller plan may lack the latest state, or any. */
    private void refuseFewerVoters(Path folders) throws IOException {
        for (int number = VOTER_LIMIT; number > options.cluster().voters(); number--) {
            if (hasState(folder(folders, number))) {
                throw new InvalidOptionException(
                        "cluster.raft: " + options.cluster().voters() + ", but " + folders
                                + " has the state of more voters (expected: --raft " + (number | 1)
                                + TO_FORGET + ")");
            }
        }
    }

    private ParsedOptions take(Path folders) throws IOException {
        OptionalInt named = folderWithOwnName(folders);
        IntStream candidates = named.isPresent()
                ? named.stream()
                : IntStream.rangeClosed(1, options.cluster().voters());
        for (int number : candidates.toArray()) {
            Path folder = folder(folders, number);
            claim = DataDirectory.claim(folder);
            if (claim.isPresent()) {
                String name = options.name().isPresent()
                        ? options.name().get()
                        : nameIn(folder).orElse(nameOf(number));
                return options.with(Map.of("data.dir", folder.toString(), "name", name));
            }
        }
        if (named.isPresent()) {
            throw new InvalidOptionException(
                    "name: " + options.name().orElseThrow() + " (expected: another name, because that node runs with "
                            + folder(folders, named.getAsInt()) + ")");
        }
        LOG.log(Level.INFO, "data.dir: other nodes use the folders in {0}, so this one does not vote", folders);
        return options.with("cluster.vote", "false");
    }

    private OptionalInt folderWithOwnName(Path folders) throws IOException {
        for (int number = 1;
                options.name().isPresent() && number <= options.cluster().voters();
                number++) {
            if (nameIn(folder(folders, number)).equals(options.name())) {
                return OptionalInt.of(number);
            }
        }
        return OptionalInt.empty();
    }

    private static Optional<String> nameIn(Path folder) throws IOException {
        return DataDirectory.read(folder).head().map(JournalHead::name);
    }

    /** A certificate must be valid for the name, and that of a member without one is for its host. */
    private String nameOf(int number) {
        return options.cluster().tls().isPresent()
                ? new JoinAddress(options.cluster().host(), OptionalInt.of(number)).toString()
                : "node-" + number;
    }

    static Path folder(Path folders, int number) {
        return folders.resolve(Integer.toString(number));
    }

    private static InvalidOptionException refusal(String expected) {
        return new InvalidOptionException("data.dir: not set (expected: " + expected + ")" + UpgradeStep.MEMORY);
    }

    @Override
    public void close() throws IOException {
        if (claim.isPresent()) {
            claim.get().close();
        }
    }
}
