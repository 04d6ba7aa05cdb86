package dev.carabiner.internal.consensus.storage;

import dev.carabiner.internal.consensus.state.VoterIds;
import java.util.Map;

/**
 * The first record of a journal, which identifies its directory and its member.
 *
 * @param id of the directory; random, and replaced if the journal is deleted or damaged
 * @param name of the member
 * @param settings those that the content depends on, by their keys
 * @param firstNumber above the numbers that all earlier incarnations gave to their calls and
 *     counts. Otherwise the result of an old log entry could be mistaken for that of a new call
 */
public record JournalHead(String id, String name, Map<String, String> settings, long firstNumber) {
    public JournalHead {
        settings = Map.copyOf(settings);
    }

    /** Returns the member's id in the consensus, which is the same in each incarnation. */
    public String voter() {
        return VoterIds.durable(id, name);
    }
}
