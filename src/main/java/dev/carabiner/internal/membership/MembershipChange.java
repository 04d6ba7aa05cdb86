package dev.carabiner.internal.membership;

import dev.carabiner.Member;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.internal.protocol.MemberDocuments;
import dev.carabiner.internal.protocol.Reach;
import dev.carabiner.ring.HashRing;
import dev.carabiner.ring.MovedRange;
import dev.carabiner.ring.RingMember;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The difference between a view and a later one. A new incarnation of a member counts as one member
 * that left and one that joined.
 *
 * @param changed members that are in both views but differ, as they are in the later one
 */
public record MembershipChange(
        RingView before, RingView after, List<Member> joined, List<Member> left, List<Member> changed) {

    /** The names of the events, the same on every gateway. */
    public static final String MEMBERS_CHANGED = "members.changed";

    public static final String RING_CHANGED = "ring.changed";

    /** Compares two views. There may be other versions between them. */
    public static MembershipChange between(RingView before, RingView after) {
        return new MembershipChange(
                before,
                after,
                after.members().stream()
                        .filter(member -> findById(before, member).isEmpty())
                        .toList(),
                before.members().stream()
                        .filter(member -> findById(after, member).isEmpty())
                        .toList(),
                after.members().stream()
                        .filter(member -> findById(before, member)
                                .filter(earlier -> !earlier.equals(member))
                                .isPresent())
                        .toList());
    }

    /** The share of all keys that changed owner, 0 to 1. */
    public double moved() {
        HashRing from = before.ring();
        HashRing to = after.ring();
        return from.equals(to) ? 0 : MovedRange.share(from.diff(to));
    }

    /**
     * The event {@code members.changed}: the result of {@code members.list}, and the lists of members
     * {@code joined}, {@code left} and {@code changed}.
     */
    public JsonObject membersEvent(Reach reach) {
        return MemberDocuments.list(after.version(), after.members(), reach)
                .put("joined", MemberDocuments.members(joined, reach))
                .put("left", MemberDocuments.members(left, reach))
                .put("changed", MemberDocuments.members(changed, reach));
    }

    /**
     * The event {@code ring.changed}: {@code {version, previous, joined, left, moved}}. Here
     * {@code joined} and {@code left} are the names that entered and left the ring, so a member
     * that starts to leave is in {@code left}.
     */
    public JsonObject ringEvent() {
        return new JsonObject()
                .put("version", after.version())
                .put("previous", before.version())
                .put("joined", added(before.ring(), after.ring()))
                .put("left", added(after.ring(), before.ring()))
                .put("moved", moved());
    }

    private static Optional<Member> findById(RingView view, Member member) {
        return view.members().stream()
                .filter(other -> other.id().equals(member.id()))
                .findFirst();
    }

    private static JsonArray added(HashRing from, HashRing to) {
        Set<String> known = new HashSet<>();
        from.members().forEach(member -> known.add(member.name()));
        List<String> names = to.members().stream()
                .map(RingMember::name)
                .filter(name -> !known.contains(name))
                .toList();
        return new JsonArray(names);
    }
}
