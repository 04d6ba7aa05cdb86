package dev.carabiner.internal.consensus.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.journal.JournalFile;
import dev.carabiner.internal.consensus.journal.JournalListener;
import dev.carabiner.internal.consensus.journal.JournalNoise;
import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.packets.RaftMessages;
import dev.carabiner.internal.consensus.seat.ConsensusEnvironment;
import dev.carabiner.internal.consensus.seat.LogLimits;
import dev.carabiner.internal.consensus.seat.SeatLog;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.Registers;
import dev.carabiner.internal.consensus.state.Version;
import dev.carabiner.sim.SimContext;
import dev.carabiner.sim.SimDisk;
import dev.carabiner.sim.SimScheduler;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class JournalContentTest {
    private static final JournalHead HEAD = new JournalHead("0123456789abcdef", "a", Map.of("locks.shards", "32"), 7);
    private static final Generation GENERATION = new Generation("1/a", 5, List.of(HEAD.voter(), "b", "c"));

    private final SimScheduler scheduler = new SimScheduler(1);
    private final SimContext context = scheduler.context("a");
    private final SimDisk disk = new SimDisk(scheduler);

    private JournalStorage open(JournalContent found, LogLimits limits) {
        var environment = new ConsensusEnvironment(context, context, scheduler.random(), limits);
        var opened =
                JournalStorage.open(disk.openFor(context), HEAD, found, environment.forJournal(), JournalListener.NONE);
        scheduler.runUntil("an open journal", Duration.ofSeconds(1), opened::isComplete);
        return opened.result();
    }

    private JournalContent stored() {
        scheduler.runFor(Duration.ofMillis(100));
        return JournalContent.read(disk.readSynced(JournalFile.NAME).orElseThrow());
    }

    private static Operation write(int bytes) {
        byte[] value = new byte[bytes];
        new Random(bytes).nextBytes(value);
        return new Operation.Write("r" + bytes, Version.NONE, Buffer.buffer(value));
    }

    @Test
    void open_completesOnlyWhenTheNewFileIsSynced() {
        var _ = open(JournalContent.none(), LogLimits.DEFAULT);

        assertThat(disk.readSynced(JournalFile.NAME).map(JournalContent::read).flatMap(JournalContent::head))
                .contains(HEAD);
    }

    @Test
    void seat_ofSeveralMegabytes_comesBackFromItsLog_andFromTheNextCheckpoint() {
        Registers registers = new Registers();
        var _ = registers.apply(new Version(4, 1), write(2_500_000));
        SeatState seat = new SeatState(new Packet.Start(GENERATION, "", registers));
        JournalStorage storage = open(JournalContent.none(), LogLimits.DEFAULT);
        storage.begin(seat, LeftGroups.NONE);
        SeatLog log = new SeatLog(seat, storage, () -> 0);
        log.persistLogEntries(List.of(RaftMessages.entry(1, 1, write(900_000)), RaftMessages.entry(1, 2, write(1))));
        log.truncateLogEntriesFrom(2);
        log.persistLogEntries(List.of(RaftMessages.entry(2, 2, write(800_000)), RaftMessages.entry(2, 3, write(2))));

        JournalContent logged = stored();
        JournalStorage again = open(logged, LogLimits.DEFAULT);

        assertThat(again.seat()).isPresent();
        assertThat(List.of(logged, stored())).allSatisfy(content -> {
            SeatState found = content.seat().orElseThrow();
            assertThat(found.start()).isEqualTo(seat.start());
            assertThat(found.entries())
                    .map(entry -> entry.getOperation())
                    .containsExactly(write(900_000), write(800_000), write(2));
        });
    }

    @Test
    void file_ofASeatThatNeverCommits_staysBounded() {
        SeatState seat = new SeatState(new Packet.Start(GENERATION, "", new Registers()));
        GenerationTracker generations = new GenerationTracker(HEAD.voter());
        assertThat(generations.begin(seat.start())).isTrue();
        JournalStorage storage = open(JournalContent.none(), new LogLimits(10, 500, 10));
        storage.begin(seat, LeftGroups.NONE);

        for (int term = 1; term <= 1_000; term++) {
            seat.setTermAndVote(term, "b");
            storage.append(seat, out -> JournalRecords.term(out, seat.term(), seat.vote()));
            storage.flush();
            var _ = storage.save(generations);
            assertThat(stored().term()).isEqualTo(term);
            assertThat(disk.read(JournalFile.NAME).orElseThrow().length()).isLessThan(2_000);
        }
    }

    @Test
    void seat_thatTheNextGenerationLacks_isKeptUntilThatHasCommitted() {
        SeatState seat = new SeatState(new Packet.Start(GENERATION, "", new Registers()));
        GenerationTracker generations = new GenerationTracker(HEAD.voter());
        JournalStorage storage = open(JournalContent.none(), LogLimits.DEFAULT);
        storage.begin(seat, LeftGroups.NONE);
        Generation next = GENERATION.after(new Operation.Seal(List.of("b"), ""));
        assertThat(generations.begin(new Packet.Start(next, "", new Registers())))
                .isTrue();

        assertThat(storage.save(generations)).isFalse();
        assertThat(stored().generation()).contains(GENERATION);

        generations.markCommitted();
        assertThat(storage.save(generations)).isFalse();
        assertThat(stored().generation()).contains(next);
        assertThat(stored().hasSeat()).isFalse();
    }

    @Test
    void realJournal_cutAtAnyByte_isDamagedWithinItsCheckpoint_andSoundBehindIt() {
        Buffer file = Buffer.buffer(JournalNoise.real());
        boolean behindCheckpoint = false;
        int entries = 0;
        for (int length = 0; length <= file.length(); length++) {
            JournalContent content = JournalContent.read(file.getBuffer(0, length));
            assertThat(content.damage().isEmpty() || !behindCheckpoint).isTrue();
            behindCheckpoint = content.damage().isEmpty();
            assertThat(!behindCheckpoint || content.hasSeat()).isTrue();
            assertThat(content.entries()).isGreaterThanOrEqualTo(entries);
            entries = content.entries();
        }
        assertThat(behindCheckpoint).isTrue();
        assertThat(entries).isPositive();
    }

    @Test
    void realJournal_withAnyByteChangedBeforeItsEmptyLastFrame_isDamaged_andGetsANewId() {
        Buffer file = Buffer.buffer(JournalNoise.real());
        String id = JournalContent.read(file).nextId(new Random(1));
        assertThat(JournalFile.read(file).frames()).last().isEqualTo(Buffer.buffer());
        for (int at = 0; at < file.length() - 16; at++) {
            JournalContent content =
                    JournalContent.read(file.copy().setByte(at, (byte) (file.getByte(at) ^ (1 << (at % 8)))));

            assertThat(content.damage()).as("byte %d", at).isPresent();
            assertThat(content.nextId(new Random(1))).isNotEqualTo(id);
        }
    }

    @Test
    void refusal_namesTheSettingThatDiffers() {
        JournalStorage storage = open(JournalContent.none(), LogLimits.DEFAULT);
        assertThat(stored().refusal(Optional.of("b"), Map.of("locks.shards", "8")))
                .as("without state")
                .isEmpty();
        storage.begin(new SeatState(new Packet.Start(GENERATION, "", new Registers())), LeftGroups.NONE);
        JournalContent content = stored();

        assertThat(content.refusal(Optional.empty(), HEAD.settings())).isEmpty();
        assertThat(content.refusal(Optional.of("b"), HEAD.settings()))
                .contains(
                        "was written with name a, but this member has b (expected: the same name, or another directory)");
        assertThat(content.refusal(Optional.of("a"), Map.of("locks.shards", "8")))
                .hasValueSatisfying(text -> assertThat(text).contains("locks.shards 32, but this member has 8"));
    }

    @Test
    void nextNumber_rises_alsoIfTheClockHasGoneBack() {
        var _ = open(JournalContent.none(), LogLimits.DEFAULT);

        assertThat(stored().nextNumber(0)).isEqualTo(7 + (1L << 32));
        assertThat(stored().nextNumber(1_800_000_000_000L)).isEqualTo(1_800_000_000_000L << 20);
    }
}
