package dev.carabiner.internal.cli;

import static dev.carabiner.HttpMember.errorCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.carabiner.HttpMember;
import dev.carabiner.Platform;
import dev.carabiner.StandingLease;
import dev.carabiner.cluster.TestCluster;
import dev.carabiner.internal.consensus.journal.JournalFile;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a single {@code node} makes of a directory that a killed one has left, in good and bad surroundings. */
final class DataDirectoryIT {
    private static final String UNUSABLE =
            " (expected: a directory that this user can read and write, with free space)";
    private static final String DAMAGE = "frame 1 at byte 24 has changed";
    private static final int FORMAT_AT = 8;
    private static final int HEADER_SUM_AT = 20;
    private static final int IN_FIRST_FRAME = 45;
    private static final int SMALL_DISK_BYTES = 1 << 20;

    /** What the first process has left, which had no {@code --name}. */
    private record Left(Path directory, String name, String group, StandingLease lease) {}

    @SuppressWarnings("NullAway.Init")
    private static Left left;

    @TempDir
    private Path folder;

    private Path directory;
    private Path journal;

    @BeforeAll
    static void runAndKillFirstProcess(@TempDir Path shared) throws InterruptedException {
        Path missing = shared.resolve("var").resolve("data");
        try (SingleNode first = SingleNode.start(shared, missing)) {
            String group = first.http().raft().getString("group");
            left = new Left(missing, first.name(), group, StandingLease.acquire(first.http(), "orders"));
        }
    }

    @BeforeEach
    void copyWhatWasLeft() throws IOException {
        directory = Files.createDirectory(folder.resolve("data"));
        journal = Files.copy(left.directory().resolve(JournalFile.NAME), directory.resolve(JournalFile.NAME));
    }

    @Test
    void directory_missing_isMadeForItsOwnerAlone() throws IOException {
        Platform.assumePosix("file permissions");
        assertThat(permissions(left.directory())).isEqualTo("rwx------");
        assertThat(permissions(left.directory().resolve(JournalFile.NAME))).isEqualTo("rw-------");
    }

    @Test
    void node_afterKill_hasItsNameAndLease_besideLostAndFound_andKeepsOthersOut() throws Exception {
        Path lostAndFound = Files.createDirectory(directory.resolve("lost+found"));
        try (SingleNode node = SingleNode.start(folder, directory)) {
            assertThat(node.name()).isEqualTo(left.name());
            assertThat(node.http().raft().getString("group")).isEqualTo(left.group());
            left.lease().assertHeldAt(node.http());
            byte[] before = Files.readAllBytes(journal);

            try (SingleNode second = SingleNode.start(folder, directory)) {
                assertThat(second.refusal())
                        .isEqualTo(line("is in use by another member (expected: one directory for each)"));
            }

            assertThat(Files.readAllBytes(journal)).startsWith(before); // Its owner may append.
            left.lease().assertSucceededAt(node.http());
            assertThat(lostAndFound).isEmptyDirectory();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "CARABINER_NAME, name, other",
        "CARABINER_CLUSTER_NAME, cluster.name, other",
        "CARABINER_LOCKS_SHARDS, locks.shards, 7"
    })
    void directory_writtenWithAnotherSetting_isRefused(String variable, String key, String value) throws Exception {
        assertThat(refusal(List.of(), Map.of(variable, value)))
                .startsWith(line("was written with " + key + " "))
                .endsWith(", but this member has " + value + " (expected: the same " + key + ", or another directory)");
    }

    @Test
    void journal_ofALaterFormat_isRefused() throws Exception {
        int later = JournalFile.FORMAT + 1;
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(journal)).putInt(FORMAT_AT, later);
        CRC32C sum = new CRC32C();
        sum.update(bytes.array(), 0, HEADER_SUM_AT);
        Files.write(journal, bytes.putInt(HEADER_SUM_AT, (int) sum.getValue()).array());

        assertThat(refusal(List.of(), Map.of()))
                .startsWith(line("has a journal that this release cannot read: journal format: " + later))
                .endsWith("start the release that wrote it, or a later one)");
    }

    @Test
    void directory_thatIsAFile_isRefused() throws Exception {
        directory = journal;

        assertThat(refusal(List.of(), Map.of()))
                .isEqualTo(line("cannot be used: " + journal + ": Not a directory" + UNUSABLE));
    }

    @Test
    void directory_thatIsADanglingLink_isRefused() throws Exception {
        Platform.assumePosix("symbolic links");
        directory = Files.createSymbolicLink(folder.resolve("link"), folder.resolve("unmounted"));

        assertThat(refusal(List.of(), Map.of()))
                .contains("a symbolic link to " + folder.resolve("unmounted") + ", which does not exist");
    }

    @Test
    void journal_deletedUnderTheMember_isWrittenAgain_andAStopAddsNoTime() throws Exception {
        Platform.assumeSignals();
        long remaining;
        try (SingleNode node = SingleNode.start(folder, directory)) {
            left.lease().assertHeldAt(node.http());
            Files.delete(journal);
            node.process().awaitError("again from memory: it was deleted or replaced", SingleNode.TIMEOUT);
            TestCluster.awaitUntil("a new journal", () -> Files.exists(journal));
            HttpMember member = node.http();
            long full = member.remainingMillis("orders");
            TestCluster.awaitUntil("time to pass", () -> member.remainingMillis("orders") < full - 3_000);
            remaining = member.remainingMillis("orders");

            Files.delete(journal);
            node.process().terminate();
            assertThat(node.process().awaitExit(SingleNode.TIMEOUT)).isZero();
        }
        try (SingleNode node = SingleNode.start(folder, directory)) {
            assertThat(node.http().remainingMillis("orders")).isLessThanOrEqualTo(remaining);
        }
    }

    @Test
    void directory_readOnly_isRefused() throws Exception {
        Platform.assumePosix("file permissions");
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("r-x------"));
        boolean root = Files.isWritable(directory); // No permission binds root, but a mount does.
        List<String> launcher = root ? mounting("--bind -o ro \"$0\"") : List.of();

        assertThat(refusal(launcher, Map.of()))
                .startsWith(line("cannot be used: "))
                .endsWith((root ? "Read-only file system" : "Permission denied") + UNUSABLE);
    }

    @Test
    void journal_damaged_ofTheOnlyVoter_isRefused_untilItIsMovedAway() throws Exception {
        damageJournal();

        assertThat(refusal(List.of(), Map.of()))
                .startsWith(line("has a damaged journal: " + DAMAGE))
                .endsWith("move the file journal away)");

        Files.move(journal, folder.resolve("away"));
        try (SingleNode node = SingleNode.start(folder, directory)) {
            assertThat(node.http().acquire(left.lease().lock(), "next"))
                    .isGreaterThan(left.lease().token());
            assertThat(node.http().raft().getString("group")).isNotEqualTo(left.group());
        }
    }

    @Test
    void journal_damaged_ofOneOfThreeVoters_isMovedAside_andNothingOfItIsUsed() throws Exception {
        damageJournal();
        byte[] damaged = Files.readAllBytes(journal);
        Path aside = directory.resolve(JournalFile.DAMAGED_NAME);

        try (SingleNode node = SingleNode.start(List.of(), folder, directory, Map.of("CARABINER_CLUSTER_RAFT", "3"))) {
            node.process().awaitError("waiting for 3 members, 1 here", SingleNode.TIMEOUT);
            TestCluster.awaitUntil("the journal aside", () -> Files.exists(aside));
            assertThat(aside).hasBinaryContent(damaged);
            assertSaysOnce(node, "data.dir: the journal in " + directory + " is damaged: " + DAMAGE);
        }
    }

    @Test
    void disk_full_stopsGrants_untilItHasRoomAgain() throws Exception {
        List<String> launcher = mounting("-t tmpfs -o size=" + SMALL_DISK_BYTES + " tmpfs");
        try (SingleNode node = SingleNode.start(launcher, folder, directory, Map.of())) {
            HttpMember member = node.http();
            StandingLease lease = StandingLease.acquire(member, "orders");
            Path disk = Path.of("/proc/" + node.process().pid() + "/root" + directory);
            byte[] before = Files.readAllBytes(disk.resolve(JournalFile.NAME));

            Path filler = disk.resolve("filler");
            assertThatIOException().isThrownBy(() -> Files.write(filler, new byte[SMALL_DISK_BYTES]));
            AtomicInteger asked = new AtomicInteger(); // The last block of the journal has room for a few.
            TestCluster.awaitUntil(
                    "a refusal",
                    () -> errorCode(member.post("more" + asked.incrementAndGet(), "acquire", "more"))
                            .equals("unavailable"));
            String complaint = "data.dir: this member cannot keep its state in " + directory;
            node.process().awaitError(complaint + ": No space left on device", SingleNode.TIMEOUT);
            assertThat(Files.readAllBytes(disk.resolve(JournalFile.NAME))).startsWith(before);

            TestCluster.awaitUntil(
                    "a lost quorum", () -> member.raft().getString("state").startsWith("lost: "));
            String cause = ". The journal of this member cannot be written: No space left on device";
            for (JsonObject refusal : List.of(member.post("late", "acquire", "late"), member.health())) {
                assertThat(errorCode(refusal)).isEqualTo("unavailable");
                assertThat(refusal.getJsonObject("error").getString("message"))
                        .startsWith("no quorum: ")
                        .endsWith(cause);
            }
            assertThat(member.raft().getString("state"))
                    .startsWith("lost: nothing is granted, renewed or released" + cause);
            Files.delete(filler);
            node.process().awaitError("data.dir: " + directory + " works again", SingleNode.TIMEOUT);

            lease.assertHeldAt(member);
            for (int granted = 1; granted < asked.get(); granted++) {
                String lock = "more" + granted;
                assertThat(errorCode(HttpMember.settled(() -> member.post(lock, "acquire", "rival"))))
                        .as(lock)
                        .isEqualTo("held");
            }
            lease.assertSucceededAt(member);
            assertSaysOnce(node, complaint);
        }
    }

    private void damageJournal() throws IOException {
        byte[] bytes = Files.readAllBytes(journal);
        bytes[IN_FIRST_FRAME] ^= 1;
        Files.write(journal, bytes);
    }

    /** Returns a launcher that mounts something on the directory, for its process alone. */
    private List<String> mounting(String source) throws InterruptedException {
        List<String> launcher = List.of(
                "unshare",
                "--map-root-user",
                "--mount",
                "sh",
                "-c",
                "mount " + source + " \"$0\" && exec \"$@\"",
                directory.toString());
        SingleNode.assumeWorks(launcher, "unshare, and the right to mount in a namespace");
        return launcher;
    }

    /** Returns the line with which a start fails. Asserts that it leaves the journal as it was. */
    private String refusal(List<String> launcher, Map<String, String> variables) throws Exception {
        byte[] before = Files.readAllBytes(journal);
        try (SingleNode node = SingleNode.start(launcher, folder, directory, variables)) {
            String line = node.refusal();
            assertThat(journal).hasBinaryContent(before);
            return line;
        }
    }

    private String line(String reason) {
        return "carabiner: data.dir: " + directory + " " + reason;
    }

    private static void assertSaysOnce(SingleNode node, String words) {
        assertThat(node.process().complaints())
                .noneMatch(line -> line.contains("IOException"))
                .filteredOn(line -> line.contains(words))
                .hasSize(1);
    }

    private static String permissions(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @Test
    void directory_thatAnEarlierReleaseMadeUnderATilde_staysInUse() throws Exception {
        Platform.assumePosix("a shell");
        Files.move(directory, Files.createDirectory(folder.resolve("~")).resolve("locks"));
        List<String> inFolder = List.of("sh", "-c", "cd \"$0\" && exec \"$@\"", folder.toString());

        try (SingleNode node = SingleNode.start(inFolder, folder, Path.of("~/locks"), Map.of())) {
            left.lease().assertHeldAt(node.http());
        }
    }
}
