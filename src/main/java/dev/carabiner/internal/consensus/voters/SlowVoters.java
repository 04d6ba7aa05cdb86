package dev.carabiner.internal.consensus.voters;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.PacketSender;
import dev.carabiner.internal.consensus.packets.VotingStatus;
import dev.carabiner.internal.consensus.state.Generation;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Tracks whose disks are slow, and decides when a leader steps down for its own. Each member
 * measures its disk's {@linkplain dev.carabiner.internal.consensus.storage.Storage#lag lag}, and
 * reports it to the others unless it is healthy.
 *
 * <p>Every commit waits for the leader's disk, but for only the faster of the followers. So a slow
 * follower is merely named. A slow leader steps down if the healthy voters are a quorum without it.
 * Between healthy and slow there is a gap, so that disks of similar speed never pass the lead around.
 */
public final class SlowVoters {
    /** The first format with {@link Packet.DiskLag}. */
    static final int FIRST_FORMAT = 6;

    /** The lag from which a disk is not healthy. */
    static final Duration HEALTHY_LIMIT = Duration.ofMillis(250);

    /** The lag from which a disk is slow. */
    static final Duration SLOW_LIMIT = Duration.ofSeconds(1);

    private final String self;
    private final PeerConnections peers;
    private final PacketSender sender;

    /** The members that are not healthy, this one included. */
    private final Map<String, Report> reports = new HashMap<>();

    /** When each voter last announced that it could take over from this member. */
    private final Map<String, Long> successorNanos = new HashMap<>();

    private OptionalLong steppedDownNanos = OptionalLong.empty();

    private record Report(Duration lag, long receivedNanos) {}

    SlowVoters(String self, PeerConnections peers, PacketSender sender) {
        this.self = self;
        this.peers = peers;
        this.sender = sender;
    }

    /** Reports the lag of this member's disk, and drops what others have stopped repeating. */
    public void tick(Duration ownLag, long nowNanos) {
        long silence = MemberLiveness.SILENCE_TIMEOUT.toNanos();
        reports.values().removeIf(report -> nowNanos - report.receivedNanos() >= silence);
        successorNanos.values().removeIf(announced -> nowNanos - announced >= silence);
        if (ownLag.compareTo(HEALTHY_LIMIT) < 0) {
            steppedDownNanos = OptionalLong.empty();
        } else {
            Packet.DiskLag report = new Packet.DiskLag(ownLag.toMillis());
            onReport(self, report, nowNanos);
            if (peers.format() >= FIRST_FORMAT) {
                peers.connected().forEach(id -> sender.send(id, report));
            }
        }
    }

    public void onReport(String id, Packet.DiskLag report, long nowNanos) {
        reports.put(id, new Report(Duration.ofMillis(report.millis()), nowNanos));
    }

    /**
     * Records another member's announcement of the present generation.
     *
     * @param reachableCount how many members this one reaches. A successor that reaches fewer would
     *     hand the lead back: see {@link LeaderPlacement}
     */
    void onAnnouncement(String id, Packet.Announcement announcement, int reachableCount, long nowNanos) {
        if (announcement.votingStatus() == VotingStatus.ELIGIBLE
                && !announcement.unseated()
                && announcement.reachableCount() >= reachableCount) {
            successorNanos.put(id, nowNanos);
        } else {
            successorNanos.remove(id);
        }
    }

    void onDisconnected(String id) {
        successorNanos.remove(id);
    }

    public boolean isSlow(String id) {
        Report report = reports.get(id);
        return report != null && report.lag().compareTo(SLOW_LIMIT) >= 0;
    }

    /**
     * Returns whether this member, which leads, should step down now. If it is elected again all the
     * same, it serves for a while before it tries once more. Beside members of an older format, whose
     * disks may be as slow, it tries only once.
     */
    public boolean shouldStepDown(Generation present, long nowNanos) {
        boolean stepsDown = isSlow(self)
                && present.members().filter(this::isHealthySuccessor).count() >= present.majority()
                && steppedDownNanos.stream()
                        .allMatch(last -> peers.format() >= FIRST_FORMAT
                                && nowNanos - last >= LeaderPlacement.HANDOVER_INTERVAL.toNanos());
        if (stepsDown) {
            steppedDownNanos = OptionalLong.of(nowNanos);
        }
        return stepsDown;
    }

    private boolean isHealthySuccessor(String voter) {
        return successorNanos.containsKey(voter) && !reports.containsKey(voter);
    }
}
