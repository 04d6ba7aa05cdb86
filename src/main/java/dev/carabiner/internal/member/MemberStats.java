package dev.carabiner.internal.member;

import dev.carabiner.MemberState;
import dev.carabiner.internal.lock.service.LockStats;
import dev.carabiner.internal.ports.JournalStats;
import dev.carabiner.internal.protocol.CertificateDocument;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Statistics of one member at one moment.
 *
 * @param locks the size of its lock service; empty before the member has joined, and if the service
 *     did not respond
 * @param ringVersion the version of the latest ring that the member saw; 0 before it has joined
 * @param members how many members there are in each state, as far as this one knows
 * @param raft the state of the Raft members; empty if it is not known
 * @param journal how its journal has done; empty without a data directory
 * @param unusableFiles the settings whose file or address it cannot use at present
 * @param tokenFiles how many different token files the members use
 */
public record MemberStats(
        Optional<LockStats> locks,
        long ringVersion,
        Map<MemberState, Long> members,
        Optional<Raft> raft,
        Optional<JournalStats> journal,
        List<String> unusableFiles,
        List<CertificateDocument> certificates,
        int tokenFiles) {
    /** What is known before anything was read. */
    public static final MemberStats UNKNOWN =
            new MemberStats(Optional.empty(), 0, Map.of(), Optional.empty(), Optional.empty(), List.of(), List.of(), 0);

    public MemberStats {
        members = Map.copyOf(members);
        unusableFiles = List.copyOf(unusableFiles);
    }

    /**
     * The Raft members as this member sees them.
     *
     * @param members how many of them can be reached
     * @param required how many there are to be
     * @param durable how many of them have a data directory, reachable or not
     * @param slow by the name of each, whether its disk is slow
     * @param starved by the name of each, whether it lacks processor time
     * @param state such as {@code whole}
     * @param led 1 if this member leads the registers, else 0
     */
    public record Raft(
            int members,
            int required,
            int durable,
            Map<String, Boolean> slow,
            Map<String, Boolean> starved,
            String state,
            int led) {}
}
