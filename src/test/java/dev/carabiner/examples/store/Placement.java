package dev.carabiner.examples.store;

import dev.carabiner.ring.HashRing;
import dev.carabiner.ring.RingMember;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Where the keys are: the ring that a handover has put into effect.
 *
 * @param handover the fencing token of that handover
 * @param processes the id of the process of each member, in the order of the ring. A member
 *     that has restarted has its old name, but no keys
 */
record Placement(long handover, HashRing ring, int replicas, JsonArray processes) {
    static Placement none(HashRing any, int replicas) {
        return new Placement(0, any.withMembers(List.of()), replicas, new JsonArray());
    }

    List<String> replicasOf(String key) {
        return ring.replicas(key, replicas).stream().map(RingMember::name).toList();
    }

    /** The members of this placement whose processes are also in the next. */
    List<String> survivorsIn(Placement next) {
        return IntStream.range(0, processes.size())
                .filter(i -> next.processes.contains(processes.getString(i)))
                .mapToObj(i -> ring.members().get(i).name())
                .toList();
    }

    boolean mayLoseKeysIn(Placement next) {
        return processes.size() - survivorsIn(next).size() >= replicas;
    }

    JsonObject toJson() {
        List<JsonArray> members = ring.members().stream()
                .map(member -> JsonArray.of(
                        member.name(), member.weight(), member.zone().orElse(null)))
                .toList();
        return JsonObject.of("handover", handover, "members", new JsonArray(members), "processes", processes);
    }

    /** Reads another placement of the same store. */
    Placement read(JsonObject json) {
        List<RingMember> members = json.getJsonArray("members").stream()
                .map(JsonArray.class::cast)
                .map(row -> new RingMember(row.getString(0), row.getDouble(1), Optional.ofNullable(row.getString(2))))
                .toList();
        return new Placement(
                json.getLong("handover"), ring.withMembers(members), replicas, json.getJsonArray("processes"));
    }
}
