package dev.carabiner.internal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.carabiner.internal.consensus.journal.JournalListener;
import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.internal.consensus.storage.JournalContent;
import dev.carabiner.internal.consensus.storage.JournalHead;
import dev.carabiner.internal.consensus.storage.JournalStorage;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimDisk;
import dev.carabiner.sim.SimScheduler;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalCommandTest {
    @TempDir
    Path directory;

    /** Returns the journal of a member that knows no group yet. */
    private static byte[] journalOf(String name) {
        SimScheduler scheduler = new SimScheduler(1);
        SimContext member = scheduler.context("member");
        SimDisk disk = new SimDisk(scheduler);
        member.run(() -> {
            var _ = JournalStorage.open(
                    disk.openFor(member),
                    new JournalHead("00000000000000ab", name, Map.of("cluster.name", "shop", "locks.shards", "4"), 1),
                    JournalContent.none(),
                    new JournalStorage.Environment(member, member, scheduler.random(), LogLimits.DEFAULT.bytes()),
                    JournalListener.NONE);
        });
        scheduler.runFor(Duration.ofSeconds(1));
        return disk.read("journal").orElseThrow().getBytes();
    }

    @CanIgnoreReturnValue
    private Path write(byte[] journal) throws IOException {
        return Files.write(directory.resolve("journal"), journal);
    }

    private CommandRun run() {
        return run(directory);
    }

    private static CommandRun run(Path path) {
        return CommandRun.of(Map.of(), "journal", path.toString());
    }

    private JsonObject json() {
        return new JsonObject(String.join(
                "",
                CommandRun.of(Map.of(), "journal", "--json", directory.toString())
                        .out()));
    }

    private static void assertRefused(CommandRun run, int status, String reason) {
        assertThat(run.status()).isEqualTo(status);
        assertThat(run.out()).isEmpty();
        assertThat(run.err())
                .singleElement()
                .asString()
                .startsWith("carabiner: ")
                .contains(reason);
    }

    @Test
    void journal_withoutASeat_isShown_andNothingChanges() throws IOException {
        byte[] journal = journalOf("node-1");
        Path file = write(journal);

        CommandRun run = run();

        assertThat(run.status()).isZero();
        assertThat(run.out())
                .containsExactly(
                        "id: 00000000000000ab",
                        "name: node-1",
                        "cluster.name: shop",
                        "locks.shards: 4",
                        "format: 1",
                        "size: " + journal.length + " bytes",
                        "seat: no; this journal holds no leases or counters",
                        "state: intact");
        assertThat(json())
                .isEqualTo(JsonObject.of("id", "00000000000000ab", "name", "node-1", "format", 1, "seat", false)
                        .put("settings", JsonObject.of("cluster.name", "shop", "locks.shards", "4"))
                        .put("bytes", journal.length)
                        .put("tornBytes", 0));
        assertThat(file).hasBinaryContent(journal);
        assertThat(directory.toFile().list()).containsExactly("journal");
    }

    @Test
    void journal_withControlCharacters_cannotForgeALine() throws IOException {
        write(journalOf("a\nstate: fine\u001b[2J"));

        assertThat(run().out()).contains("name: a?state: fine?[2J");
        assertThat(json().getString("name")).isEqualTo("a\nstate: fine\u001b[2J");
    }

    @Test
    void journal_withATornTail_isIntact() throws IOException {
        Files.write(write(journalOf("a")), new byte[] {1, 2, 3, 4, 5, 6, 7}, StandardOpenOption.APPEND);

        CommandRun run = run();

        assertThat(run.status()).isZero();
        assertThat(run.out())
                .anyMatch(line -> line.startsWith("torn tail: 7 bytes"))
                .endsWith("state: intact");
        assertThat(json().getInteger("tornBytes")).isEqualTo(7);
    }

    @Test
    void journal_withAChangedFrame_isDamaged_andStays() throws IOException {
        byte[] journal = journalOf("a");
        journal[45] ^= 1;
        Path file = write(journal);

        CommandRun run = run();

        assertThat(run.status()).isEqualTo(1);
        assertThat(run.out()).last().asString().startsWith("state: damaged: frame 1 at byte 24 has changed");
        assertThat(json().fieldNames()).containsExactly("format", "bytes", "damage");
        assertThat(file).hasBinaryContent(journal);
    }

    @Test
    void journal_thatIsEmpty_isDamaged() throws IOException {
        write(new byte[0]);

        CommandRun run = run();

        assertThat(run.status()).isEqualTo(1);
        assertThat(run.out()).startsWith("format: unknown", "size: 0 bytes");
    }

    @Test
    void journal_ofALaterFormat_isRefused() throws IOException {
        ByteBuffer journal = ByteBuffer.wrap(journalOf("a")).putInt(8, 99);
        CRC32C sum = new CRC32C();
        sum.update(journal.slice(0, 20));
        write(journal.putInt(20, (int) sum.getValue()).array());

        assertRefused(run(), 1, "this release cannot read its journal: journal format: 99");
    }

    @Test
    void damagedFile_ofAnEarlierStart_isMentioned() throws IOException {
        Files.write(directory.resolve("journal.damaged"), new byte[5]);
        assertRefused(run(), 64, "has no journal, only journal.damaged");

        write(journalOf("a"));
        CommandRun run = run();

        assertThat(run.status()).isZero();
        assertThat(run.out()).last().asString().startsWith("journal.damaged: 5 bytes");
        assertThat(json().getInteger("damagedFileBytes")).isEqualTo(5);
    }

    @Test
    void path_thatIsNoDataDirectory_isRefusedInOneLine() throws IOException {
        assertRefused(run(directory.resolve("absent")), 64, "absent: no such directory");
        assertRefused(run(), 64, "has no journal");
        assertThat(directory).isEmptyDirectory();
        assertRefused(run(write(journalOf("a"))), 64, "not a directory");
    }

    @Test
    void journal_thatTheUserMayNotRead_isDenied() throws IOException {
        Path file = write(journalOf("a"));
        assumeTrue(file.toFile().setReadable(false, false), "this file system has no permissions");
        assumeFalse(Files.isReadable(file), "this user may read any file");

        assertRefused(run(), 77, "permission denied");
    }
}
