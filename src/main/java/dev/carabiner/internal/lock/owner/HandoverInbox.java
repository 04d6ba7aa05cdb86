package dev.carabiner.internal.lock.owner;

import dev.carabiner.internal.lock.messages.MemberMessage.HandedOver.HandoverState;
import dev.carabiner.internal.lock.rules.MessagePart;
import dev.carabiner.internal.lock.rules.SoftTransfer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Collects the parts of the soft state that a former owner hands over, in any order. A late part of
 * an earlier handover must not displace them, and only the register shows which handover counts. So
 * this class keeps the last few handovers apart, by their commit ids.
 */
final class HandoverInbox {
    private static final int HANDOVER_LIMIT = 4;

    // Owned by the lane of the shard.
    private final Map<String, NavigableMap<Integer, HandoverState>> handovers = new LinkedHashMap<>();

    void add(HandoverState part) {
        handovers
                .computeIfAbsent(part.commitId(), first -> new TreeMap<>())
                .put(part.part().index(), part);
        if (handovers.size() > HANDOVER_LIMIT) {
            handovers.remove(handovers.keySet().iterator().next());
        }
    }

    /** Whether all parts of the same handover have arrived. */
    boolean isComplete(HandoverState part) {
        return partsOf(part.commitId()).size() == part.part().count();
    }

    private NavigableMap<Integer, HandoverState> partsOf(String commitId) {
        return handovers.getOrDefault(commitId, new TreeMap<>());
    }

    /**
     * Joins the received parts of the handover that made this commit. Empty unless they include all
     * waits, because a grant could overtake a missing wait.
     */
    Optional<HandoverState> received(String commitId) {
        NavigableMap<Integer, HandoverState> parts = partsOf(commitId);
        if (parts.isEmpty()) {
            return Optional.empty();
        }
        HandoverState any = parts.firstEntry().getValue();
        for (int i = 0; i < any.waitParts(); i++) {
            if (!parts.containsKey(i)) {
                return Optional.empty();
            }
        }
        List<SoftTransfer> transfers =
                parts.values().stream().map(HandoverState::transfer).toList();
        return Optional.of(new HandoverState(
                any.commitId(), SoftTransfer.ofParts(transfers), any.closedBelow(), MessagePart.WHOLE, 1));
    }

    void clear() {
        handovers.clear();
    }
}
