package dev.carabiner.sim.consensus;

import dev.carabiner.internal.consensus.journal.JournalFile;
import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.storage.JournalContent;
import dev.carabiner.internal.consensus.storage.LeftGroups;
import dev.carabiner.sim.consensus.PowerHosts.Host;
import dev.carabiner.sim.consensus.PowerHosts.Incarnation;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Checks at each send that the synced part of the sender's journal implies what it says. A random loss of
 * power would rarely hit the moment in between.
 */
final class SyncCheck {
    private final Map<Host, Reading> readings = new HashMap<>();

    /** A synced file only grows, so it is read again only if it is longer, or another one. */
    private record Reading(Buffer file, int length, JournalContent content) {}

    /** Returns what is wrong with sending this packet now. */
    Optional<String> violation(Incarnation sender, String to, Packet packet) {
        return isImplied(sender, to, packet)
                ? Optional.empty()
                : Optional.of(sender.voter + " sends " + packet + " before its journal has that");
    }

    private boolean isImplied(Incarnation sender, String to, Packet packet) {
        if (packet instanceof Packet.Raft raft) {
            return isImplied(sender, to, raft);
        }
        if (packet instanceof Packet.Left left) {
            LeftGroups stored = synced(sender).left();
            return stored.reached().getOrDefault(left.group(), 0L) >= left.reached()
                    && (!left.served() || stored.served().contains(left.group()));
        }
        boolean fresh = packet instanceof Packet.Fresh || packet instanceof Packet.Promise;
        return !fresh || synced(sender).generation().isEmpty();
    }

    private boolean isImplied(Incarnation sender, String to, Packet.Raft raft) {
        RaftMessage message = raft.message();
        if (message instanceof AppendEntriesRequest append) {
            // Its entries leave at once, but it calls them committed only when it has them itself.
            return synced(sender)
                    .seat()
                    .filter(seat -> seat.generation().number() > raft.generation()
                            || seat.entries().size() >= append.getCommitIndex())
                    .isPresent();
        }
        boolean votes = message instanceof VoteRequest || (message instanceof VoteResponse vote && vote.isGranted());
        if (!votes && !(message instanceof AppendEntriesSuccessResponse)) {
            return true;
        }
        return synced(sender)
                .seat()
                .filter(seat -> seat.generation().number() == raft.generation() && seat.term() >= message.getTerm())
                .filter(seat -> seat.term() > message.getTerm()
                        || (message instanceof AppendEntriesSuccessResponse appended
                                ? seat.entries().size() >= appended.getLastLogIndex()
                                : seat.vote().equals(message instanceof VoteRequest ? sender.voter : to)))
                .isPresent();
    }

    @SuppressWarnings("ReferenceEquality") // Comparing the bytes would cost as much as reading them.
    private JournalContent synced(Incarnation sender) {
        Buffer file = sender.host.disk.readSynced(JournalFile.NAME).orElseGet(Buffer::buffer);
        return readings.compute(
                        sender.host,
                        (host, last) -> last != null && last.file() == file && last.length() == file.length()
                                ? last
                                : new Reading(file, file.length(), JournalContent.read(file)))
                .content();
    }
}
