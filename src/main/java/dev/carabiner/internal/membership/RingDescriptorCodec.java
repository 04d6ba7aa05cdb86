package dev.carabiner.internal.membership;

import dev.carabiner.Member;
import dev.carabiner.MemberState;
import dev.carabiner.internal.base.binary.Format;
import dev.carabiner.internal.base.text.OwnJson;
import dev.carabiner.internal.ports.RingView;
import dev.carabiner.ring.HashRing;
import dev.carabiner.ring.RingHash;
import dev.carabiner.ring.RingMember;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Encodes a descriptor as JSON. An earlier ring is stored as its difference from the next newer
 * one: {@code out} removes members, then {@code in} adds some. One write changes few members, so
 * the register does not grow with the product of members and history.
 */
final class RingDescriptorCodec {
    private static final Set<String> DESCRIPTOR = Set.of(
            "format", "version", "hash", "virtualNodes", "commitId", "members", "lockOwner", "spreadParts", "history");
    private static final Set<String> MEMBER = Set.of(
            "name",
            "id",
            "state",
            "zone",
            "weight",
            "address",
            "http",
            "joined",
            "incarnation",
            "format",
            "release",
            "votes",
            "keys",
            "parts");
    private static final Set<String> PAST = Set.of("version", "commitId", "out", "in");
    private static final Set<String> RING_MEMBER = Set.of("name", "weight", "zone");

    private RingDescriptorCodec() {}

    static Buffer encode(RingDescriptor descriptor) {
        JsonArray history = new JsonArray();
        List<RingMember> newer = descriptor.ringMembers();
        for (RingDescriptor.Past past : descriptor.history()) {
            history.add(encodePast(past, newer));
            newer = past.ring();
        }
        JsonObject json = new JsonObject()
                .put("format", descriptor.format())
                .put("version", descriptor.version())
                .put("hash", descriptor.hash().label())
                .put("virtualNodes", descriptor.virtualNodes())
                .put("commitId", descriptor.commitId())
                .put("members", encodeMembers(descriptor))
                .put("history", history);
        descriptor.lockOwner().ifPresent(id -> json.put("lockOwner", id));
        if (descriptor.spreadParts() > 0) {
            json.put("spreadParts", descriptor.spreadParts());
        }
        return OwnJson.bytes(json);
    }

    static RingDescriptor decode(Buffer bytes) {
        JsonObject json = parse(bytes);
        // Check the format first: a newer one may have other fields, and the error should name
        // the format.
        Object format = json.getValue("format");
        if (!(format instanceof Integer known) || known < Format.OLDEST_STORED || known > Format.NEWEST) {
            throw new RingDescriptorException("format of the ring: " + format + " (expected: "
                    + Format.readable()
                    + "; the running members use a release that is too far from this one)");
        }
        RingDescriptorFields fields = new RingDescriptorFields("", json, DESCRIPTOR);
        try {
            return decode(fields);
        } catch (IllegalArgumentException inconsistent) {
            throw new RingDescriptorException(String.valueOf(inconsistent.getMessage()));
        }
    }

    private static JsonArray encodeMembers(RingDescriptor descriptor) {
        JsonArray array = new JsonArray();
        for (Member member : descriptor.members()) {
            Integer parts = descriptor.arriving().get(member.name());
            array.add(
                    parts == null ? encodeMember(member) : encodeMember(member).put("parts", parts));
        }
        return array;
    }

    private static JsonObject encodeMember(Member member) {
        JsonObject json = new JsonObject()
                .put("name", member.name())
                .put("id", member.id())
                .put("state", member.state().label())
                .put("zone", member.zone().orElse(null))
                .put("weight", member.weight())
                .put("address", member.address())
                .put("http", member.http().orElse(null))
                .put("joined", Instant.ofEpochSecond(member.joinedSeconds()).toString())
                .put("incarnation", member.incarnation())
                .put("format", member.format())
                .put("release", member.release().isEmpty() ? null : member.release())
                .put("votes", member.votes());
        return member.takesKeys() ? json : json.put("keys", false);
    }

    private static JsonObject parse(Buffer bytes) {
        try {
            return OwnJson.object(bytes);
        } catch (DecodeException | ClassCastException notAnObject) {
            throw new RingDescriptorException(bytes.length() + " bytes that are not a JSON object");
        }
    }

    private static RingDescriptor decode(RingDescriptorFields fields) {
        RingDescriptor now = new RingDescriptor(
                (int) fields.whole("format", Format.OLDEST_STORED, Format.NEWEST),
                fields.whole("version", 1, Long.MAX_VALUE),
                fields.parsed("hash", "a hash that this release knows", RingHash::ofLabel),
                (int) fields.whole("virtualNodes", 1, HashRing.MAX_VIRTUAL_NODES),
                fields.text("commitId"),
                fields.objects("members", MEMBER).stream()
                        .map(RingDescriptorCodec::decodeMember)
                        .toList(),
                fields.optionalText("lockOwner"),
                fields.has("spreadParts") ? (int) fields.whole("spreadParts", 1, RingView.PARTS) : 0,
                decodeArriving(fields),
                List.of());
        List<RingDescriptor.Past> history = new ArrayList<>();
        List<RingMember> newer = now.ringMembers();
        for (RingDescriptorFields past : fields.objects("history", PAST)) {
            history.add(decodePast(past, newer));
            newer = history.get(history.size() - 1).ring();
        }
        return new RingDescriptor(
                now.format(),
                now.version(),
                now.hash(),
                now.virtualNodes(),
                now.commitId(),
                now.members(),
                now.lockOwner(),
                now.spreadParts(),
                now.arriving(),
                history);
    }

    private static Map<String, Integer> decodeArriving(RingDescriptorFields fields) {
        Map<String, Integer> arriving = new HashMap<>();
        fields.objects("members", MEMBER).stream()
                .filter(member -> member.has("parts"))
                .forEach(member -> arriving.put(member.text("name"), (int) member.whole("parts", 0, RingView.PARTS)));
        return arriving;
    }

    private static Member decodeMember(RingDescriptorFields fields) {
        return new Member(
                fields.text("name"),
                fields.text("id"),
                fields.parsed("state", "joining, active or leaving", RingDescriptorCodec::decodeState),
                fields.optionalText("zone"),
                fields.decimal("weight"),
                fields.text("address"),
                fields.optionalText("http"),
                fields.parsed("joined", "a time such as 2026-11-23T02:05:11Z", Instant::parse)
                        .getEpochSecond(),
                fields.whole("incarnation", 1, Long.MAX_VALUE),
                (int) fields.whole("format", 1, Integer.MAX_VALUE),
                fields.optionalText("release").orElse(""),
                fields.flag("votes", true),
                fields.flag("keys", true));
    }

    private static MemberState decodeState(String label) {
        return Arrays.stream(MemberState.values())
                .filter(state -> state.label().equals(label))
                .findFirst()
                .orElseThrow();
    }

    private static JsonObject encodePast(RingDescriptor.Past past, List<RingMember> newer) {
        Set<RingMember> before = new HashSet<>(past.ring());
        Set<RingMember> after = new HashSet<>(newer);
        JsonArray out = new JsonArray();
        newer.stream().filter(member -> !before.contains(member)).forEach(member -> out.add(member.name()));
        JsonArray in = new JsonArray();
        past.ring().stream()
                .filter(member -> !after.contains(member))
                .forEach(member -> in.add(new JsonObject()
                        .put("name", member.name())
                        .put("weight", member.weight())
                        .put("zone", member.zone().orElse(null))));
        return new JsonObject()
                .put("version", past.version())
                .put("commitId", past.commitId())
                .put("out", out)
                .put("in", in);
    }

    private static RingDescriptor.Past decodePast(RingDescriptorFields fields, List<RingMember> newer) {
        Map<String, RingMember> ring = new TreeMap<>();
        newer.forEach(member -> ring.put(member.name(), member));
        fields.texts("out").forEach(ring::remove);
        for (RingDescriptorFields in : fields.objects("in", RING_MEMBER)) {
            RingMember member = new RingMember(in.text("name"), in.decimal("weight"), in.optionalText("zone"));
            ring.put(member.name(), member);
        }
        return new RingDescriptor.Past(
                fields.whole("version", 1, Long.MAX_VALUE), fields.text("commitId"), List.copyOf(ring.values()));
    }
}
