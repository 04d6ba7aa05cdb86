package dev.carabiner.internal.lock.messages;

import dev.carabiner.internal.base.trace.RequestId;
import dev.carabiner.internal.lock.rules.LockChange;
import dev.carabiner.internal.lock.rules.LockCommand;
import dev.carabiner.internal.lock.rules.LockReply;
import dev.carabiner.internal.lock.rules.MessagePart;
import dev.carabiner.internal.lock.rules.Push;
import dev.carabiner.internal.lock.rules.SoftTransfer;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A message about locks between members. Messages are one-way; any of them may be lost, delayed,
 * duplicated or reordered.
 */
public sealed interface MemberMessage {
    /**
     * The ring version that the sender saw. If it is newer than the receiver's, the receiver should
     * read the ring.
     */
    long ringVersion();

    /**
     * Commands from a coordinator to an owner.
     *
     * @param coordinator the sender
     * @param closedBelow the coordinator's watermark: it needs no reply to attempts below this
     *     number
     */
    record Commands(long ringVersion, String coordinator, long closedBelow, List<ShardCommand> items)
            implements MemberMessage {
        public Commands {
            items = List.copyOf(items);
        }

        /**
         * One command for one shard.
         *
         * @param request the request that the command belongs to, for the owner's log; nothing
         *     depends on it
         */
        public record ShardCommand(int shard, LockCommand command, Optional<RequestId> request) {
            /** A command that belongs to no request. */
            public ShardCommand(int shard, LockCommand command) {
                this(shard, command, Optional.empty());
            }
        }
    }

    /** Replies to a coordinator's numbered attempts. */
    record Replies(long ringVersion, List<AttemptReply> items) implements MemberMessage {
        public Replies {
            items = List.copyOf(items);
        }

        /** The reply to the attempt with this number. */
        public record AttemptReply(long number, LockReply reply) {}
    }

    /** Messages that an owner sends to a coordinator without being asked. */
    record Pushed(long ringVersion, List<Push> pushes) implements MemberMessage {
        public Pushed {
            pushes = List.copyOf(pushes);
        }
    }

    /**
     * Announces that a member has claimed a shard. Every coordinator then reclaims its waits there,
     * even if it has none.
     */
    record Claimed(long ringVersion, int shard, long epoch, String owner) implements MemberMessage {}

    /**
     * Requests a handover. The owner that the ring names sends it to the owner that the shard's
     * register names.
     *
     * @param epoch the epoch of the ownership to end; a late copy of this message cannot end a
     *     later ownership
     */
    record HandOver(long ringVersion, int shard, long epoch, String successor) implements MemberMessage {}

    /**
     * The reply to {@link HandOver}.
     *
     * @param handed empty if the sender does not own the shard
     */
    record HandedOver(long ringVersion, int shard, Optional<HandoverState> handed) implements MemberMessage {
        /**
         * The soft state that is handed over, or a part of it.
         *
         * @param commitId of the state that the handover committed; the soft state belongs to
         *     exactly that commit
         * @param closedBelow the former owner's watermark of each coordinator; the same in each part
         * @param part which part of the whole this is
         * @param waitParts how many parts contain waits; they come first
         */
        public record HandoverState(
                String commitId,
                SoftTransfer transfer,
                Map<String, Long> closedBelow,
                MessagePart part,
                int waitParts) {
            public HandoverState {
                closedBelow = Map.copyOf(closedBelow);
            }

            public static HandoverState whole(String commitId, SoftTransfer transfer, Map<String, Long> closedBelow) {
                return new HandoverState(commitId, transfer, closedBelow, MessagePart.WHOLE, 1);
            }

            /** Splits this into messages of at most {@code limit} waits or tombstones. */
            public List<HandoverState> inParts(int limit) {
                List<SoftTransfer> parts = transfer.inParts(limit);
                int withWaits = (int)
                        parts.stream().filter(part -> !part.waits().isEmpty()).count();
                List<HandoverState> handed = new ArrayList<>();
                for (SoftTransfer part : parts) {
                    MessagePart which = new MessagePart(handed.size(), parts.size());
                    handed.add(new HandoverState(commitId, part, closedBelow, which, withWaits));
                }
                return handed;
            }
        }
    }

    /**
     * Notifies an owner which locks are watched at a coordinator. Replaces the previous interest,
     * and lapses after some seconds unless the coordinator resends it.
     *
     * @param coordinator the sender
     */
    record Watching(long ringVersion, String coordinator, Interest interest) implements MemberMessage {}

    /**
     * Changes of leases, for the watchers at a coordinator. Changes of one lock come in the order
     * in which they happened.
     */
    record Changed(long ringVersion, List<LockChange> changes) implements MemberMessage {
        public Changed {
            changes = List.copyOf(changes);
        }
    }

    /**
     * A query about history or deadlocks, a notice, or the response. No lock depends on it.
     *
     * @param number identifies the query at the member that sent it
     * @param topic empty in a response
     */
    record Diagnostic(long ringVersion, String sender, long number, String topic, String json)
            implements MemberMessage {}

    /**
     * A piece of the history of a member that leaves. No lock depends on it.
     *
     * @param number identifies this message at the sender
     */
    record HandedHistory(long ringVersion, String sender, long number, Buffer piece) implements MemberMessage {}

    /**
     * The reply to the {@link HandedHistory} with this number.
     *
     * @param taken false if the sender of the history should turn to another member
     */
    record HistoryReceipt(long ringVersion, long number, boolean taken) implements MemberMessage {}
}
