package dev.carabiner.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ThreeMembers;
import dev.carabiner.internal.consensus.journal.JournalNoise;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalCommandIT {
    private static List<String> output(String... args) {
        CommandRun run = CommandRun.of(Map.of(), args);
        assertThat(run.status()).as("%s", run).isZero();
        return run.out();
    }

    private static JsonObject json(String... args) {
        return new JsonObject(String.join("", output(args)));
    }

    @Test
    void journal_ofARunningVoter_agreesWithTheCluster(@TempDir Path folder) throws Exception {
        String directory = folder.toString();
        try (ThreeMembers cluster = ThreeMembers.start(1, 0, Map.of("data.dir", directory))) {
            String url = cluster.urls().get(0);
            JsonObject raft = json("cluster", "--json", "--url", url).getJsonObject("raft");
            JsonObject journal = json("journal", "--json", directory);
            String id = journal.getString("id");

            assertThat(raft.getJsonArray("durable")).containsExactly("member-1");
            assertThat(output("cluster", "--url", url))
                    .endsWith("voters with a data directory: member-1", "leases survive a restart of all members: yes");
            assertThat(journal.getString("group")).isEqualTo(raft.getString("group"));
            assertThat(journal.getJsonArray("voters"))
                    .isEqualTo(JsonArray.of(JsonObject.of("name", "member-1", "directory", id)));
            assertThat(journal.getInteger("term")).isPositive();
            assertThat(journal.getInteger("entries")).isPositive();
            assertThat(output("journal", directory))
                    .contains(
                            "name: member-1",
                            "voters: member-1 (directory " + id + ")",
                            "seat: yes; this journal holds the leases and counters",
                            "state: intact");
        }
    }

    @Test
    void journal_thatWasSuperseded_isNamedAndRead(@TempDir Path folder) throws Exception {
        Files.write(folder.resolve("journal"), JournalNoise.real());
        Path kept = Files.write(folder.resolve("journal.superseded"), JournalNoise.real());

        assertThat(json("journal", "--json", folder.toString()).getLong("supersededFileBytes"))
                .isEqualTo(Files.size(kept));
        assertThat(output("journal", kept.toString())).contains("name: one", "state: intact");
    }
}
