package dev.carabiner.campaigns.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RaftViewTest {
    private static JsonObject raft(String begun, long generation, String leader, String... voters) {
        return new JsonObject()
                .put("group", "g")
                .put("begun", begun)
                .put("generation", generation)
                .put("required", 3)
                .put("leader", leader)
                .put("voters", new JsonArray(List.of(voters)));
    }

    @Test
    void latest_isTheLastGenerationOfTheLastGroup() {
        RaftView view = RaftView.latest(List.of(
                raft("2026-12-01T00:00:00Z", 9, "m1", "m1", "m2", "m3"),
                new JsonObject(),
                raft("2026-12-02T00:00:00Z", 1, "m2", "m2", "m3", "m4"),
                raft("2026-12-02T00:00:00Z", 0, "m1", "m1", "m2", "m3")));

        assertThat(view.voters()).containsExactlyInAnyOrder("m2", "m3", "m4");
        assertThat(view.leader()).contains("m2");
        assertThat(RaftView.latest(List.of())).isEqualTo(RaftView.UNKNOWN);
    }

    @Test
    void isMajority_countsVacantSeats() {
        RaftView view = RaftView.latest(List.of(raft("2026-12-01T00:00:00Z", 2, "m1", "m1", "m2")));

        assertThat(view.isMajority(Set.of("m1", "m2", "m5"))).isTrue();
        assertThat(view.isMajority(Set.of("m1", "m3", "m4"))).isFalse();
    }
}
