package dev.carabiner.internal.membership;

import dev.carabiner.internal.ports.LiveMembers;
import java.util.Optional;
import java.util.Set;

/** What a member knows of the lead, and of the largest register. */
record Lead(boolean leads, Optional<String> leader, Set<String> ids, long largestRegisterBytes) implements LiveMembers {
    Lead(boolean leads, Optional<String> leader, Set<String> ids) {
        this(leads, leader, ids, 0);
    }

    Lead(boolean leads) {
        this(leads, Optional.empty(), Set.of());
    }

    @Override
    public boolean isFollowedBy(String id) {
        return ids.contains(id);
    }
}
