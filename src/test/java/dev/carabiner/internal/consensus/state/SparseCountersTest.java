package dev.carabiner.internal.consensus.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.base.binary.BinaryReader;
import dev.carabiner.internal.base.binary.BinaryWriter;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class SparseCountersTest {
    private final Registers registers = new Registers();
    private long number;

    private boolean adds(Registers to, String counter, long value, boolean sparse) {
        number++;
        BinaryWriter entry = new BinaryWriter(64);
        OperationCodec.write(
                entry, new Operation.Count(counter, OptionalLong.empty(), value, "a", number, number, sparse));
        OperationResult answer =
                to.apply(new Version(1, number), OperationCodec.read(new BinaryReader(entry.toBuffer())));
        return ((OperationResult.Applied) answer).value().isPresent();
    }

    private boolean fills(int count, long value, boolean sparse) {
        return IntStream.range(0, count).allMatch(i -> adds(registers, "c" + i, value, sparse));
    }

    @Test
    void countsOfTheOldKind_keepTheirLimit_zerosIncluded() {
        assertThat(fills(Counters.DENSE_LIMIT, 0, false)).isTrue();

        assertThat(registers.pieces(1 << 20)).hasSize(1);
        assertThat(adds(registers, "more", 1, false)).isFalse();
        assertThat(adds(registers, "more", 1, true)).isTrue();
    }

    @Test
    @Tag("heavy")
    void counters_atZero_takeNoRoom_alsoAfterATransfer() {
        assertThat(fills(Counters.SPARSE_LIMIT, 1, true)).isTrue();
        Registers moved = new Registers();
        assertThat(registers.pieces(1 << 20)).hasSize(25).allSatisfy(moved::append);
        assertThat(moved.digest()).isEqualTo(registers.digest());

        assertThat(adds(moved, "read", 0, true)).isTrue();
        assertThat(adds(moved, "more", 1, true)).isFalse();
        assertThat(adds(moved, "c7", -1, true)).isTrue();
        assertThat(adds(moved, "more", 1, true)).isTrue();
    }

    @Test
    void names_beyondTheirLimit_areRefused() {
        String half = "x".repeat(Counters.CHARACTER_LIMIT / 2);
        assertThat(adds(registers, half, 1, true)).isTrue();

        assertThat(adds(registers.copy(), half + "y", 1, true)).isFalse();
        assertThat(adds(registers, half, -1, true)).isTrue();
        assertThat(adds(registers, half + "y", 1, true)).isTrue();
    }
}
