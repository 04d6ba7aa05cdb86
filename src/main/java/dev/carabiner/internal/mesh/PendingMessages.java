package dev.carabiner.internal.mesh;

import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Buffers the messages for members that are not connected yet, up to the heartbeat timeout. */
final class PendingMessages {
    /** More members than a cluster has. */
    private static final int MEMBER_LIMIT = 1_000;

    private final Map<String, MemberQueue> byMember = new HashMap<>();

    private static final class MemberQueue {
        private final long sinceNanos;
        private final List<PendingMessage> messages = new ArrayList<>();
        private final Map<Traffic, Load> loads = new EnumMap<>(Traffic.class);

        MemberQueue(long sinceNanos) {
            this.sinceNanos = sinceNanos;
        }

        /** Each kind of traffic has its own bounds, so large messages block no urgent one. */
        boolean add(PendingMessage waiting) {
            Load load = loads.computeIfAbsent(waiting.traffic(), fresh -> new Load());
            long bytes = load.bytes + waiting.message().length();
            if (load.messages >= waiting.traffic().maxMessages()
                    || bytes > waiting.traffic().maxBytes()) {
                return false;
            }
            messages.add(waiting);
            load.messages++;
            load.bytes = bytes;
            return true;
        }
    }

    private static final class Load {
        private int messages;
        private long bytes;
    }

    record PendingMessage(Traffic traffic, Buffer message) {}

    /** Adds a message. Returns false, and adds nothing, if too much is waiting. */
    boolean add(String memberId, Traffic traffic, Buffer message, long nowNanos) {
        MemberQueue waiting = byMember.get(memberId);
        if (waiting == null) {
            if (byMember.size() >= MEMBER_LIMIT) {
                return false;
            }
            waiting = new MemberQueue(nowNanos);
            byMember.put(memberId, waiting);
        }
        return waiting.add(new PendingMessage(traffic, message));
    }

    /** Removes and returns the messages for a member, oldest first. */
    List<PendingMessage> take(String memberId) {
        return Optional.ofNullable(byMember.remove(memberId))
                .map(waiting -> waiting.messages)
                .orElse(List.of());
    }

    /** Drops all messages of each member whose first one is too old, and returns those members. */
    List<String> dropOlderThan(long ageNanos, long nowNanos) {
        List<String> dropped = byMember.entrySet().stream()
                .filter(entry -> nowNanos - entry.getValue().sinceNanos > ageNanos)
                .map(Map.Entry::getKey)
                .toList();
        dropped.forEach(byMember::remove);
        return dropped;
    }
}
