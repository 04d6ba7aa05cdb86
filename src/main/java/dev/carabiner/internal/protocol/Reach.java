package dev.carabiner.internal.protocol;

import dev.carabiner.Member;
import java.util.Set;

/**
 * What one member can reach at one moment. Without a quorum the ring register cannot change, so only
 * this shows that members are gone.
 *
 * @param members the ids of this member, and of those to which it has a connection
 * @param quorum whether a quorum has recently confirmed its view of the ring, and is not known to be lost
 */
public record Reach(Set<String> members, boolean quorum) {
    public static final Reach NONE = new Reach(Set.of(), false);

    public Reach {
        members = Set.copyOf(members);
    }

    public boolean includes(Member member) {
        return members.contains(member.id());
    }
}
