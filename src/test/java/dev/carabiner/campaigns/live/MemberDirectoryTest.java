package dev.carabiner.campaigns.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberDirectoryTest {
    private static final String LINE = "ERROR data.dir: the journal in d is damaged: frame 1 at byte 24 has changed";
    private static final int LAST_WHOLE_FRAME_AT = 44;

    /** A header, a frame of four bytes, an empty frame, and a frame that is cut short. */
    private final byte[] journal = ByteBuffer.allocate(80)
            .putInt(24, 4)
            .putInt(28, 1)
            .putInt(LAST_WHOLE_FRAME_AT + 4, 2)
            .putInt(60, 100)
            .putInt(64, 3)
            .array();

    private final Random random = new Random(1);

    @Test
    void damage_ofAJournalWithATornEnd_hitsOnlyBytesBeforeTheLastWholeFrame(@TempDir Path path) throws IOException {
        TreeSet<Integer> hit = new TreeSet<>();
        for (int i = 0; i < 300; i++) {
            damaged(path);
            hit.add(Arrays.mismatch(journal, Files.readAllBytes(path.resolve("journal"))));
        }
        assertThat(hit.first()).isZero();
        assertThat(hit.last()).isEqualTo(LAST_WHOLE_FRAME_AT - 1);
    }

    @Test
    void review_ofDamageThatIsLoggedAndKept_findsNothing(@TempDir Path path) throws IOException {
        MemberDirectory directory = damaged(path);
        Files.move(path.resolve("journal"), path.resolve("journal.damaged"));
        assertThat(directory.review(List.of(LINE))).isEmpty();
        assertThat(directory.review(List.of(LINE))).isEmpty();
    }

    @Test
    void review_ofDamageThatGoesUnnoticed_findsIt_thoughAnEarlierFileIsKept(@TempDir Path path) throws IOException {
        Files.write(path.resolve("journal.damaged"), journal);
        assertThat(damaged(path).review(List.of()))
                .containsExactly(
                        "logged damage 0 times (expected: 1)", "has not kept the damaged file as journal.damaged");
    }

    @Test
    void review_ofDamageThatTheRunHasNotCaused_findsIt(@TempDir Path path) {
        assertThat(new MemberDirectory(path).review(List.of(LINE)))
                .containsExactly("logged damage 1 times (expected: 0)");
    }

    private MemberDirectory damaged(Path path) throws IOException {
        Files.write(path.resolve("journal"), journal);
        MemberDirectory directory = new MemberDirectory(path);
        assertThat(directory.damage(random)).endsWith(" of 80");
        return directory;
    }
}
