package dev.carabiner.internal.consensus.host;

import dev.carabiner.internal.consensus.seat.ConsensusEnvironment;
import dev.carabiner.internal.consensus.storage.JournalStorage;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * What the consensus uses of the {@link DataDirectory}. A port: simulations replace it. Start and
 * close it on the coordination context.
 */
interface DirectoryAccess {
    /** Returns the id that the member has in the consensus with this directory. */
    String voter(String memberName);

    /** Writes the first file of this process. */
    Future<JournalStorage> start(String memberName, ConsensusEnvironment environment);

    /** Returns why the journal cannot be written now. */
    Optional<String> failure();

    /** Writes the pending records, and releases the directory. Call this only after {@link #start}. */
    Future<Void> close();
}
