package dev.carabiner.internal.keyed;

import dev.carabiner.Member;
import dev.carabiner.internal.ports.RingView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The owners of keys by one view of the ring. Immutable. */
public final class KeyedRoutes {
    private final RingView view;
    private final Map<String, Optional<String>> idOfName = new HashMap<>();
    private final Set<String> ids = new HashSet<>();

    private KeyedRoutes(RingView view) {
        this.view = view;
        for (Member member : view.members()) {
            idOfName.put(member.name(), Optional.of(member.id()));
            ids.add(member.id());
        }
    }

    static KeyedRoutes of(RingView view) {
        return new KeyedRoutes(view);
    }

    boolean isOf(RingView other) {
        return view.version() == other.version(); // Each version stands for one ring.
    }

    public long version() {
        return view.version();
    }

    /** Returns the id of the member that owns the key; empty if the ring is empty. */
    Optional<String> owner(String key) {
        return view.ring().isEmpty()
                ? Optional.empty()
                : idOfName.getOrDefault(view.ring().owner(key).name(), Optional.empty());
    }

    /** Whether this incarnation of a member is still in the ring register, in any state. */
    boolean knows(String memberId) {
        return ids.contains(memberId);
    }
}
