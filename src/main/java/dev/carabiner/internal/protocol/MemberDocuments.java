package dev.carabiner.internal.protocol;

import dev.carabiner.Member;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;

/** Converts members to JSON. */
public final class MemberDocuments {
    private MemberDocuments() {}

    /** The result of {@code members.list}. */
    public static JsonObject list(long version, List<Member> members, Reach reach) {
        return new JsonObject()
                .put("members", members(members, reach))
                .put("version", version)
                .put("quorum", reach.quorum());
    }

    public static JsonArray members(List<Member> members, Reach reach) {
        return new JsonArray(
                members.stream().map(member -> member(member, reach)).toList());
    }

    /** One member. Leaves out the fields for a zone or an HTTP gateway that it does not have. */
    private static JsonObject member(Member member, Reach reach) {
        JsonObject json = new JsonObject()
                .put("name", member.name())
                .put("id", member.id())
                .put("state", member.state().label())
                .put("reachable", reach.includes(member));
        member.zone().ifPresent(zone -> json.put("zone", zone));
        json.put("weight", member.weight()).put("address", member.address());
        member.http().ifPresent(url -> json.put("http", url));
        json.put("joined", Instant.ofEpochSecond(member.joinedSeconds()).toString())
                .put("incarnation", member.incarnation())
                .put("format", member.format())
                .put("votes", member.votes());
        if (!member.takesKeys()) {
            json.put("keys", false);
        }
        return member.release().isEmpty() ? json : json.put("release", member.release());
    }
}
