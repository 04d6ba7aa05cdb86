package dev.carabiner.internal.lock.coordinator;

import dev.carabiner.internal.lock.LockPorts;
import dev.carabiner.internal.lock.messages.MemberMessage;
import dev.carabiner.internal.lock.messages.MemberMessage.Commands;
import dev.carabiner.internal.lock.messages.MemberSender;
import dev.carabiner.internal.lock.rules.AttemptId;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.ports.SharedRing;
import dev.carabiner.internal.ports.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Numbers the attempts of this coordinator, sends them in batches, and matches replies to them. All
 * commands for one owner in one iteration of the event loop leave as one message.
 *
 * <p>Each message carries the watermark: the lowest number that is still open. An owner drops
 * commands below it, so a delayed copy cannot take effect after its call has ended.
 */
public final class CommandOutbox {
    private final String memberId;
    private final Timers timers;
    private final SharedRing ring;
    private final MemberSender sender;
    private final Runnable beforeFlush;

    // Owned by the coordination context. Numbers only rise, so the first of each is its lowest.
    private final Map<Long, Consumer<LockReply>> awaitingReply = new LinkedHashMap<>();
    private final Set<Long> openOneWay = new LinkedHashSet<>();
    private final Map<String, List<Commands.ShardCommand>> byOwner = new LinkedHashMap<>();
    private boolean flushScheduled;
    private long lastNumber;

    /** @param beforeFlush may add further commands to the messages that are about to leave */
    CommandOutbox(LockPorts ports, SharedRing ring, MemberSender sender, Runnable beforeFlush) {
        this.memberId = ports.memberId();
        this.timers = ports.timers();
        this.ring = ring;
        this.sender = sender;
        this.beforeFlush = beforeFlush;
    }

    /** Returns the number of the newest attempt. */
    public long lastAttempt() {
        return lastNumber;
    }

    /** Passes each reply to its attempt. Ignores a reply whose attempt is closed. */
    public void onReplies(List<MemberMessage.Replies.AttemptReply> replies) {
        for (MemberMessage.Replies.AttemptReply reply : replies) {
            Consumer<LockReply> receiver = awaitingReply.remove(reply.number());
            if (receiver != null) {
                receiver.accept(reply.reply());
            }
        }
    }

    AttemptId nextAttempt() {
        return new AttemptId(memberId, ++lastNumber);
    }

    /** Holds the watermark at this attempt until its reply arrives, or until {@link #close}. */
    void awaitReply(long attempt, Consumer<LockReply> receiver) {
        awaitingReply.put(attempt, receiver);
    }

    void close(long attempt) {
        awaitingReply.remove(attempt);
    }

    /** Opens an attempt for commands that get no reply. It is open until {@link #closeOneWay}. */
    AttemptId openOneWay() {
        AttemptId attempt = nextAttempt();
        openOneWay.add(attempt.number());
        return attempt;
    }

    void closeOneWay(AttemptId attempt) {
        openOneWay.remove(attempt.number());
    }

    /** Sends a command that gets no reply. Nothing retries it. */
    void sendOneWay(String owner, int shard, LockCommand command) {
        send(owner, new Commands.ShardCommand(shard, command));
    }

    void send(String owner, Commands.ShardCommand command) {
        byOwner.computeIfAbsent(owner, member -> new ArrayList<>()).add(command);
        flushSoon();
    }

    void flushSoon() {
        if (!flushScheduled) {
            flushScheduled = true;
            timers.after(Duration.ZERO, this::flush);
        }
    }

    private void flush() {
        beforeFlush.run();
        flushScheduled = false;
        long watermark = watermark();
        Map<String, List<Commands.ShardCommand>> leaving = new LinkedHashMap<>(byOwner);
        byOwner.clear();
        leaving.forEach((owner, commands) ->
                sender.send(owner, new Commands(ring.view().version(), memberId, watermark, commands)));
    }

    private long watermark() {
        long lowest = awaitingReply.isEmpty()
                ? lastNumber + 1
                : awaitingReply.keySet().iterator().next();
        if (!openOneWay.isEmpty()) {
            lowest = Math.min(lowest, openOneWay.iterator().next());
        }
        // An unsent command counts as open, or the owner would drop a one-way command on arrival.
        for (List<Commands.ShardCommand> commands : byOwner.values()) {
            for (Commands.ShardCommand item : commands) {
                lowest = Math.min(lowest, item.command().origin().number());
            }
        }
        return lowest;
    }
}
