package dev.carabiner.internal.consensus.group;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.PacketSender;
import dev.carabiner.internal.consensus.seat.Seat;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.voters.OtherMembers;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Guards against one journal that is an old copy, as after the restore of a backup. Its member has
 * forgotten entries that it acknowledged, and could elect a leader that never had them.
 *
 * <p>So for ten seconds after a start, a voter neither stands for election nor votes until
 * it knows where the logs of all other voters end. It then supports only the longest log, in a new
 * term. The restriction ends early once the member has caught up with a leader.
 */
public final class RestartCheck {
    public static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final Comparator<Packet.LogEnd> PROGRESS = Comparator.comparingLong(Packet.LogEnd::generation)
            .thenComparingInt(Packet.LogEnd::lastTerm)
            .thenComparingLong(Packet.LogEnd::lastIndex);

    private final String self;
    private final OtherMembers others;
    private final PacketSender sender;
    private final Map<String, Packet.LogEnd> logEnds = new HashMap<>();

    /** Whether this member has its state from its journal, and no leader has confirmed it yet. */
    private boolean unconfirmed;

    private long startedNanos;

    /** @param resumed whether this member has found a generation in its journal */
    public RestartCheck(String self, OtherMembers others, PacketSender sender, boolean resumed, long nowNanos) {
        this.self = self;
        this.others = others;
        this.sender = sender;
        this.unconfirmed = resumed;
        this.startedNanos = nowNanos;
    }

    /** Queries the other voters for their log ends, for as long as votes are restricted. */
    public void tick(Seat seat, long nowNanos) {
        unconfirmed &= !seat.hasCaughtUp();
        if (isRestricted(nowNanos)) {
            seat.generation()
                    .members()
                    .filter(id -> !id.equals(self))
                    .forEach(id -> sender.send(id, new Packet.Restarted()));
        }
    }

    /** Sends this member's log end to a member that has restarted. */
    public void onRestarted(String from, Optional<Seat> seat, Optional<Generation> present) {
        sender.send(
                from,
                seat.map(Seat::logEnd)
                        .or(() -> present.map(known -> new Packet.LogEnd(known.group(), known.number(), 0, 0, 0)))
                        .orElseGet(() -> new Packet.LogEnd("", 0, 0, 0, 0)));
    }

    public void onLogEnd(String from, Packet.LogEnd end, long nowNanos) {
        if (isRestricted(nowNanos)) {
            logEnds.put(from, end);
        }
    }

    /** Whether this member may vote for a voter, perhaps itself, with the log end given. */
    public boolean mayVoteFor(Generation present, String voter, Packet.LogEnd candidate, long nowNanos) {
        return !isRestricted(nowNanos)
                || present.members().filter(id -> !id.equals(self)).allMatch(id -> {
                    Packet.LogEnd end = logEnds.get(id);
                    return end == null
                            ? others.isOut(present, id)
                            : !end.group().equals(candidate.group())
                                    || (PROGRESS.compare(end, candidate) <= 0
                                            && (id.equals(voter) || isEarlier(end, candidate)));
                });
    }

    /** Restricts votes again: this member may have voted in the other history, and forgotten it. */
    void onFork(long nowNanos) {
        unconfirmed = true;
        startedNanos = nowNanos;
        logEnds.clear();
    }

    /** This member leads, or has applied a seal and so begins a new log. Either ends the restriction. */
    public void confirm() {
        unconfirmed = false;
    }

    /** In a term that another voter has reached, this member may have voted, and forgotten it. */
    private static boolean isEarlier(Packet.LogEnd other, Packet.LogEnd candidate) {
        return other.generation() < candidate.generation() || other.term() < candidate.term();
    }

    private boolean isRestricted(long nowNanos) {
        return unconfirmed && nowNanos - startedNanos < TIMEOUT.toNanos();
    }
}
