package dev.carabiner.internal.consensus.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimDisk;
import dev.carabiner.sim.SimScheduler;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JournalTest {
    private final SimScheduler scheduler = new SimScheduler(1);
    private final SimContext context = scheduler.context("member");
    private final SimDisk disk = new SimDisk(scheduler);
    private final List<String> events = new ArrayList<>();
    private final Journal journal =
            new Journal(disk.openFor(context), context, context, scheduler.random(), new JournalListener() {
                @Override
                public void failed(Throwable cause) {
                    events.add(cause.getMessage());
                }
            });

    private void replace(String... frames) {
        journal.replace(Stream.of(frames)
                .<Supplier<Buffer>>map(text -> () -> Buffer.buffer(text))
                .iterator());
    }

    private void append(char record) {
        journal.append(out -> out.tag(record));
        journal.afterSync(journal.position(), () -> events.add(record + " in " + synced()));
    }

    private List<String> synced() {
        return JournalFile.read(disk.readSynced(JournalFile.NAME).orElseThrow()).frames().stream()
                .map(Buffer::toString)
                .toList();
    }

    private void pass(int millis) {
        scheduler.runFor(Duration.ofMillis(millis));
    }

    @Test
    void append_inOneTurn_sharesOneFrame_andTasksRunInOrderAfterItsSync() {
        replace("head");
        append('a');
        append('b');
        assertThat(events).isEmpty();
        pass(50);

        assertThat(events).containsExactly("a in [head, ab]", "b in [head, ab]");
    }

    @Test
    void append_thatNothingWaitsFor_sharesTheFrameOfTheNextOne() {
        replace("head");
        pass(20);
        journal.append(out -> out.tag('a'));
        pass(20);
        append('b');
        pass(20);

        assertThat(events).containsExactly("b in [head, ab]");
    }

    @Test
    void lastFrame_withoutASuccessor_getsOneEmptyFrame() {
        replace("head");
        append('a');
        pass(5_000);

        assertThat(synced()).containsExactly("head", "a", "");
    }

    @Test
    void replace_behindRecords_writesTheseToTheOldFileFirst() {
        replace("old");
        append('a');
        replace("new", "x".repeat(5 * Journal.FRAME_BYTES_LIMIT), "end");
        journal.append(out -> out.tag('b'));
        pass(50);

        assertThat(events).containsExactly("a in [old, a]");
        assertThat(synced()).hasSize(4).startsWith("new").endsWith("end", "b");
    }

    @Test
    void failedSync_runsNoTask_andIsNotRepeated_untilANewFileBegins() {
        replace("old");
        pass(50);
        disk.failNextSync();
        append('a');
        pass(50);
        append('b');
        pass(1_000);
        assertThat(events).containsExactly("Input/output error");

        replace("new");
        append('c');
        pass(50);
        assertThat(events).containsExactly("Input/output error", "c in [new, c]");
    }

    @Test
    void replace_onAFullDisk_keepsTheOldFile_andLeavesNoHalfOne() {
        replace("old");
        pass(50);
        disk.full(true);
        replace("new");
        pass(50);

        assertThat(events).containsExactly("No space left on device");
        assertThat(synced()).containsExactly("old");
        assertThat(disk.read(JournalFile.NEW_NAME)).isEmpty();
    }

    @Test
    void disk_thatDoesNotRespond_failsAfterTenSeconds() {
        replace("old");
        pass(50);
        disk.slow(Duration.ofHours(1));
        append('a');
        pass(4_000);
        assertThat(events).isEmpty();

        pass(7_000);
        assertThat(events).containsExactly("the disk is too slow, or does not respond");
    }

    @Test
    void close_writesWhatWaits_withASuccessor() {
        replace("head");
        journal.append(out -> out.tag('a'));
        journal.close(() -> events.add("closed with " + synced()));
        pass(50);

        assertThat(events).containsExactly("closed with [head, a, ]");
    }
}
