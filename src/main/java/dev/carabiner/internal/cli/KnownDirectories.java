package dev.carabiner.internal.cli;

import dev.carabiner.config.InvalidOptionException;
import dev.carabiner.internal.consensus.host.DataDirectory;
import dev.carabiner.internal.consensus.journal.JournalFile;
import dev.carabiner.internal.consensus.storage.JournalContent;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The directories in which the only voter of a cluster may have left its state: the default, and the one
 * that {@code data.dir} named last. A node that started empty beside them would grant held locks again.
 *
 * @param folders holds the default directories of the cluster
 */
record KnownDirectories(String clusterName, Path folders) {
    private static final System.Logger LOG = System.getLogger(NodeCommand.class.getName());

    /** @throws InvalidOptionException if this directory has no state, but a known one has */
    void refuseEmpty(Path own) {
        Path standard = DefaultDirectory.folder(folders, 1);
        Optional<Path> other = Stream.concat(Stream.of(standard), lastGiven().stream())
                .filter(known -> !known.equals(own) && mayHaveState(known))
                .findFirst();
        if (other.isPresent() && !mayHaveState(own)) {
            throw new InvalidOptionException("data.dir: " + own + " has no state, but " + other.get()
                    + " has that of this cluster (expected: "
                    + (other.get().equals(standard) ? "no data.dir" : "that folder in --data-dir")
                    + ", or another cluster.name" + DefaultDirectory.TO_FORGET + ")");
        }
    }

    /** A node with a directory of its own also starts without a usable home, so this never fails. */
    void remember(Path given) {
        try {
            DataDirectory.createIfMissing(folders);
            Files.writeString(note(), given.toString());
        } catch (IOException unusable) {
            LOG.log(Level.DEBUG, "data.dir is not remembered", unusable);
        }
    }

    private Optional<Path> lastGiven() {
        try {
            return Optional.of(Path.of(Files.readString(note()))).filter(Path::isAbsolute);
        } catch (IOException | IllegalArgumentException none) {
            return Optional.empty();
        }
    }

    private Path note() {
        return folders.resolve("last-data-dir");
    }

    private boolean mayHaveState(Path directory) {
        try {
            JournalContent found = DataDirectory.read(directory);
            boolean ofThisCluster = found.head()
                    .filter(head -> clusterName.equals(head.settings().get("cluster.name")))
                    .isPresent();
            return found.damage().isPresent()
                    || (ofThisCluster && found.generation().isPresent());
        } catch (IOException | IllegalArgumentException unreadable) {
            return Files.exists(directory.resolve(JournalFile.NAME), LinkOption.NOFOLLOW_LINKS);
        }
    }
}
