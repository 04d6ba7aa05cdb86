package dev.carabiner.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterCommandTest {
    private static JsonObject raft(String state, int required, String voters, String durable) {
        return JsonObject.of("state", state + ": text", "required", required, "group", "1/a")
                .put("voters", names(voters))
                .put("durable", names(durable));
    }

    private static JsonArray names(String words) {
        return new JsonArray(words.isEmpty() ? List.of() : List.of(words.split(" ", -1)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    whole    | 3 | c a b | c a b | a, b, c          | yes
                    whole    | 3 | a b c | a b   | a, b; without: c | yes
                    whole    | 3 | a b c | a     | a; without: b, c | no
                    whole    | 3 | a b c | ''    | none             | no
                    whole    | 1 | a     | a     | a                | yes
                    whole    | 2 | a b   | a     | a; without: b    | no
                    degraded | 5 | a b c | a b   | a, b; without: c | no
                    parked   | 3 | a     | a     | a                | yes
                    """)
    void directories_ofAQuorumOnly_surviveARestartOfAll(
            String state, int required, String voters, String durable, String listed, String survives) {
        List<String> lines = ClusterCommand.directories(raft(state, required, voters, durable));

        assertThat(lines).hasSize(2).first().isEqualTo("voters with a data directory: " + listed);
        assertThat(lines.get(1)).startsWith("leases survive a restart of all members: " + survives);
    }

    @Test
    void directories_withoutAGroup_areNotGuessed() {
        JsonObject raft = raft("whole", 3, "a b c", "");
        raft.remove("group");

        assertThat(ClusterCommand.directories(raft)).isEmpty();
    }

    @Test
    void priorities_areShownWithWhatEachMemberDoes() {
        JsonObject raft = JsonObject.of("leader", "a", "voters", JsonArray.of("a", "b", "c"));
        assertThat(ClusterCommand.priorities(raft)).isEmpty();

        raft.put("priorities", JsonObject.of("a", 9, "b", 5, "d", 1));
        assertThat(ClusterCommand.priorities(raft))
                .contains("priority: a has 9 and leads, b has 5 and votes, d has 1 and does not vote");
    }
}
