package dev.carabiner.internal.consensus.storage;

import dev.carabiner.internal.consensus.state.VoterIds;
import java.util.Map;

/**
 * Whose journal a file is.
 *
 * @param id random; it ends with the file's content, if that is deleted or damaged
 * @param name of the member
 * @param settings those that the content depends on, by their keys
 * @param firstNumber above the numbers that all earlier processes have given to their calls and
 *     counts. Otherwise an entry in the log would pass as the answer to a new call
 */
public record JournalHead(String id, String name, Map<String, String> settings, long firstNumber) {
    public JournalHead {
        settings = Map.copyOf(settings);
    }

    /** Returns the id by which the consensus knows the member, in each process that opens this journal. */
    public String voter() {
        return VoterIds.durable(id, name);
    }
}
