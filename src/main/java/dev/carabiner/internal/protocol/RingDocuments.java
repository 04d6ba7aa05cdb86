package dev.carabiner.internal.protocol;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.ring.HashRing;
import dev.carabiner.ring.MovedRange;
import dev.carabiner.ring.MovedReplicas;
import dev.carabiner.ring.RingBalance;
import dev.carabiner.ring.RingHash;
import dev.carabiner.ring.RingMember;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;

/** Converts the ring to JSON. Points and digests are 16 lower-case hex digits. */
public final class RingDocuments {
    private RingDocuments() {}

    /** The result of {@code ring.get}. */
    public static JsonObject ring(long version, HashRing ring, boolean quorum) {
        List<JsonObject> members =
                ring.members().stream().map(RingDocuments::member).toList();
        return new JsonObject()
                .put("version", version)
                .put("quorum", quorum)
                .put("hash", ring.hash().label())
                .put("virtualNodes", ring.virtualNodes())
                .put("digest", RingHash.hex(ring.digest()))
                .put("members", new JsonArray(members))
                .put("balance", balance(ring.balance()));
    }

    private static JsonObject balance(RingBalance balance) {
        return new JsonObject()
                .put("members", shares(balance.members()))
                .put("zones", shares(balance.zones()))
                .put("maxToMean", balance.maxToMean())
                .put("minToMean", balance.minToMean())
                .put(
                        "expected",
                        new JsonObject()
                                .put("maxToMean", balance.expected().max())
                                .put("minToMean", balance.expected().min()));
    }

    /** The result of {@code ring.owner}. The first replica is the owner; an empty ring has none. */
    public static JsonObject owner(OwnerArgs args, long version, HashRing ring) {
        if (ring.isEmpty()) {
            throw new OperationFailure(ErrorCode.UNAVAILABLE, "no member owns anything yet");
        }
        List<String> replicas = ring.replicas(args.key(), args.replicas()).stream()
                .map(RingMember::name)
                .toList();
        return new JsonObject()
                .put("key", args.key())
                .put("hash", RingHash.hex(ring.hashOf(args.key())))
                .put("owner", replicas.get(0))
                .put("replicas", new JsonArray(replicas))
                .put("version", version);
    }

    /**
     * The result of {@code ring.diff}: exactly the ranges whose owner changed, and their share of
     * the whole ring, 0 to 1.
     */
    public static JsonObject diff(long from, long to, List<MovedRange> ranges) {
        List<JsonObject> documents =
                ranges.stream().map(RingDocuments::movedRange).toList();
        return new JsonObject()
                .put("from", from)
                .put("to", to)
                .put("ranges", new JsonArray(documents))
                .put("moved", MovedRange.share(ranges));
    }

    /**
     * The result of {@code ring.diff} for replicas: exactly the ranges whose list of replicas
     * changed. {@code moved} is their share of the ring. {@code copied} is how much data has to be
     * copied for the change, as a multiple of all data.
     */
    public static JsonObject diff(long from, long to, int replicas, List<MovedReplicas> ranges) {
        JsonArray documents = new JsonArray();
        for (MovedReplicas range : ranges) {
            documents.add(new JsonObject()
                    .put("start", RingHash.hex(range.start()))
                    .put("end", RingHash.hex(range.end()))
                    .put("from", new JsonArray(range.from()))
                    .put("to", new JsonArray(range.to())));
        }
        return new JsonObject()
                .put("from", from)
                .put("to", to)
                .put("replicas", replicas)
                .put("ranges", documents)
                .put("moved", MovedReplicas.share(ranges))
                .put("copied", MovedReplicas.copied(ranges));
    }

    private static JsonObject movedRange(MovedRange range) {
        JsonObject json =
                new JsonObject().put("start", RingHash.hex(range.start())).put("end", RingHash.hex(range.end()));
        range.from().ifPresent(name -> json.put("from", name));
        range.to().ifPresent(name -> json.put("to", name));
        return json;
    }

    private static JsonObject member(RingMember member) {
        JsonObject json = new JsonObject().put("name", member.name()).put("weight", member.weight());
        member.zone().ifPresent(zone -> json.put("zone", zone));
        return json;
    }

    private static JsonObject shares(Map<String, Double> byName) {
        JsonObject json = new JsonObject();
        byName.forEach(json::put);
        return json;
    }
}
