package dev.carabiner.internal.lock.owner;

import dev.carabiner.internal.lock.EndedLeases;
import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.messages.MemberMessage.HandedOver.HandoverState;
import dev.carabiner.internal.lock.messages.MemberSender;
import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.LockChange;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.Push;
import dev.carabiner.internal.ports.SharedRing;
import dev.carabiner.internal.ports.Timers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Sends the messages of a member's lanes. All replies to one member in one iteration of the event
 * loop travel in one message, and so do pushes and changes. Only {@link LargeReplies} travel alone.
 */
public final class Outbox implements LaneOutput {
    private final LockPorts ports;
    private final SharedRing ring;
    private final InterestedCoordinators interested;
    private final RequestLogContext logContext;
    private final MemberSender sender;
    private final int bulk;

    // Owned by the coordination context.
    private final Map<String, List<MemberMessage.Replies.AttemptReply>> replies = new LinkedHashMap<>();
    private final Map<String, List<Push>> pushes = new LinkedHashMap<>();
    private final Map<String, List<LockChange>> changes = new LinkedHashMap<>();
    private final LargeReplies large;
    private boolean flushing;
    private EndedLeases ended = leases -> {};

    public Outbox(
            LockPorts ports,
            SharedRing ring,
            InterestedCoordinators interested,
            RequestLogContext logContext,
            MemberSender sender,
            int bulk) {
        this.ports = ports;
        this.ring = ring;
        this.interested = interested;
        this.logContext = logContext;
        this.sender = sender;
        this.bulk = bulk;
        this.large = new LargeReplies(ports.timers(), ports.ticker());
    }

    @Override
    public void reply(AttemptId to, LockReply reply) {
        logContext.replied(to, reply);
        large.offer(reply, small -> sendBatched(to, small), alone -> sendAlone(to, alone));
    }

    private void sendAlone(AttemptId to, LockReply reply) {
        var item = new MemberMessage.Replies.AttemptReply(to.number(), reply);
        sender.send(to.coordinator(), new MemberMessage.Replies(ring.view().version(), List.of(item)));
    }

    private void sendBatched(AttemptId to, LockReply reply) {
        replies.computeIfAbsent(to.coordinator(), member -> new ArrayList<>())
                .add(new MemberMessage.Replies.AttemptReply(to.number(), reply));
        flushSoon();
    }

    @Override
    public void push(Push push) {
        pushes.computeIfAbsent(push.coordinator(), member -> new ArrayList<>()).add(push);
        flushSoon();
    }

    @Override
    public void changed(List<LockChange> confirmed) {
        interested.byCoordinator(confirmed).forEach((coordinator, wanted) -> {
            changes.computeIfAbsent(coordinator, member -> new ArrayList<>()).addAll(wanted);
            flushSoon();
        });
    }

    public void reportEndedLeasesTo(EndedLeases listener) {
        ended = listener;
    }

    @Override
    public EndedLeases ended() {
        return ended;
    }

    private void flushSoon() {
        if (!flushing) {
            flushing = true;
            ports.timers().after(Duration.ZERO, this::flush);
        }
    }

    private void flush() {
        flushing = false;
        long version = ring.view().version();
        Map<String, List<MemberMessage.Replies.AttemptReply>> readyReplies = takeAll(replies);
        Map<String, List<Push>> readyPushes = takeAll(pushes);
        Map<String, List<LockChange>> readyChanges = takeAll(changes);
        readyReplies.forEach((to, items) -> sender.send(to, new MemberMessage.Replies(version, items)));
        readyPushes.forEach((to, items) -> sender.send(to, new MemberMessage.Pushed(version, items)));
        // Send changes after the replies. Then a client that reads a lock and later receives a
        // change never mistakes the older state for the newer.
        readyChanges.forEach((to, items) -> sender.send(to, new MemberMessage.Changed(version, items)));
    }

    @SuppressWarnings("MixedMutabilityReturnType")
    private static <T> Map<String, T> takeAll(Map<String, T> waiting) {
        if (waiting.isEmpty()) {
            return Map.of();
        }
        Map<String, T> taken = new LinkedHashMap<>(waiting);
        waiting.clear();
        return taken;
    }

    @Override
    public void broadcastClaim(int shard, long epoch) {
        MemberMessage claimed = new MemberMessage.Claimed(ring.view().version(), shard, epoch, ports.memberId());
        ring.view().members().forEach(member -> sender.send(member.id(), claimed));
    }

    @Override
    public void requestHandover(String owner, int shard, long epoch) {
        sender.send(owner, new MemberMessage.HandOver(ring.view().version(), shard, epoch, ports.memberId()));
    }

    @Override
    public void handOver(String successor, int shard, Optional<HandoverState> handed) {
        if (handed.isEmpty()) {
            sender.send(successor, new MemberMessage.HandedOver(ring.view().version(), shard, handed));
        } else {
            sendInParts(successor, shard, new ArrayDeque<>(handed.get().inParts(bulk)));
        }
    }

    /**
     * Sends one part per iteration of the event loop: 100,000 waits in one message would block this
     * loop, and the successor's, for a while.
     */
    private void sendInParts(String successor, int shard, ArrayDeque<HandoverState> parts) {
        sender.send(successor, new MemberMessage.HandedOver(ring.view().version(), shard, Optional.of(parts.remove())));
        if (!parts.isEmpty()) {
            ports.timers().after(Timers.afterPiece(parts.size()), () -> sendInParts(successor, shard, parts));
        }
    }
}
