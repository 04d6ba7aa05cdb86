package dev.carabiner.campaigns.live;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The members that keep the registers, by name.
 *
 * @param seats how many there are to be; some may be vacant
 */
record RaftView(Set<String> voters, int seats, Optional<String> leader) {
    static final RaftView UNKNOWN = new RaftView(Set.of(), 0, Optional.empty());

    /**
     * Returns the latest of what members say of themselves ({@code raft} of {@code cluster.get}).
     */
    static RaftView latest(Collection<JsonObject> documents) {
        return documents.stream()
                .filter(raft -> raft.containsKey("group"))
                .max(Comparator.comparing((JsonObject raft) -> raft.getString("begun"))
                        .thenComparing(raft -> raft.getLong("generation")))
                .map(RaftView::of)
                .orElse(UNKNOWN);
    }

    private static RaftView of(JsonObject raft) {
        Set<String> voters = raft.getJsonArray("voters", new JsonArray()).stream()
                .map(Object::toString)
                .collect(Collectors.toSet());
        return new RaftView(voters, raft.getInteger("required"), Optional.ofNullable(raft.getString("leader")));
    }

    /** Whether these members can write the registers. */
    boolean isMajority(Collection<String> names) {
        return voters.stream().filter(names::contains).count() * 2 > seats;
    }
}
