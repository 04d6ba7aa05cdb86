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
    public static JsonObject list(List<Member> members) {
        return new JsonObject()
                .put(
                        "members",
                        new JsonArray(
                                members.stream().map(MemberDocuments::member).toList()));
    }

    /** The result of {@code members.list} with its ring version, for clients that watch. */
    public static JsonObject listAt(long version, List<Member> members) {
        return list(members).put("version", version);
    }

    /** One member. Leaves out the fields for a zone or an HTTP gateway that it does not have. */
    public static JsonObject member(Member member) {
        JsonObject json = new JsonObject()
                .put("name", member.name())
                .put("id", member.id())
                .put("state", member.state().label());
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
