package dev.carabiner.internal.lock.rules;

import static dev.carabiner.internal.lock.rules.Commands.exclusive;
import static dev.carabiner.internal.lock.rules.Commands.release;
import static dev.carabiner.internal.lock.rules.Commands.tryFor;
import static dev.carabiner.internal.lock.rules.ShardBench.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that a member limits its tombstones over all its shards, and refuses no work because of
 * that limit.
 */
final class TombstoneMemoryTest {
    private static LeaseTombstone ended(String id, long atNanos) {
        return LeaseTombstone.cancelled(Commands.key(id), "", atNanos);
    }

    @Test
    void add_beyondTheLimit_dropsTheOldestOfAllShards() {
        long start = Long.MAX_VALUE - 2; // Monotonic clocks may wrap.
        TombstoneMemory memory = new TombstoneMemory(3L * ended("a", 0).bytes());
        Tombstones quiet = new Tombstones(memory);
        Tombstones busy = new Tombstones(memory);
        busy.add(ended("b", start));
        quiet.add(ended("a", start + 1));
        busy.add(ended("c", start + 2));
        busy.add(ended("d", start + 3));
        assertThat(busy.find(Commands.key("b"))).isEmpty();
        assertThat(quiet.find(Commands.key("a"))).isPresent();
        busy.add(ended("e", start + 4));
        assertThat(quiet.find(Commands.key("a"))).isEmpty();
        assertThat(busy.all()).extracting(end -> end.key().leaseId().value()).containsExactly("c", "d", "e");
    }

    @Test
    void clear_givesItsBytesBack() {
        TombstoneMemory memory = new TombstoneMemory(2L * ended("a", 0).bytes());
        Tombstones lost = new Tombstones(memory);
        lost.add(ended("a", 1));
        lost.add(ended("b", 1));
        lost.clear();
        Tombstones next = new Tombstones(memory);
        next.add(ended("c", 2));
        next.add(ended("d", 2));
        next.add(ended("d", 3));
        assertThat(next.all()).hasSize(2);
    }

    @Test
    @Tag("heavy")
    void acquire_afterAnyNumberOfLeasesHasEnded_isGranted() {
        ShardBench bench = ShardBench.open();
        int cycles = 250_000;
        for (int i = 1; i <= cycles; i++) {
            bench.step(tryFor(exclusive("id-" + i)), release("id-" + i));
        }
        assertThat(bench.say(tryFor(exclusive("next")))).isEqualTo(bench.granted(cycles + 1));
        // The newest tombstones are still there.
        assertThat(refusal(bench.say(tryFor(exclusive("id-" + cycles))))).isEqualTo(Refusal.LOST);
    }

    @Test
    void transfer_inParts_isTheSameAgainAndBeginsWithTheWaits() {
        LockValues values = new LockValues(7);
        List<SoftTransfer.MovedWait> waits = new ArrayList<>();
        List<SoftTransfer.MovedTombstone> ends = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            waits.add(new SoftTransfer.MovedWait(values.waiting(), "coordinator"));
            ends.add(new SoftTransfer.MovedTombstone(
                    values.key(), "", LeaseTombstone.End.EXPIRED, Optional.empty(), "", List.of(), i));
        }
        SoftTransfer whole = new SoftTransfer(waits, ends, 17);
        List<SoftTransfer> parts = whole.inParts(30);
        assertThat(parts).hasSize(34);
        assertThat(SoftTransfer.ofParts(parts)).isEqualTo(whole);
        int firstWithEnds = 0;
        while (parts.get(firstWithEnds).tombstones().isEmpty()) {
            firstWithEnds++;
        }
        assertThat(parts.subList(firstWithEnds + 1, parts.size()))
                .allMatch(part -> part.waits().isEmpty());
        SoftTransfer nothing = new SoftTransfer(List.of(), List.of(), 3);
        assertThat(nothing.inParts(1)).containsExactly(nothing);
    }
}
