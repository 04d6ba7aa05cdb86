package dev.carabiner.internal.consensus.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.base.binary.BinaryReader;
import dev.carabiner.internal.base.binary.BinaryWriter;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class CountersTest {
    private final Counters counters = new Counters();

    private static Operation.Count add(long value, String member, long number, long open) {
        return new Operation.Count("c", OptionalLong.empty(), value, member, number, open, false);
    }

    private static Operation.Count set(long expected, long value, long number) {
        return new Operation.Count("c", OptionalLong.of(expected), value, "a", number, number, false);
    }

    @Test
    void operation_thatComesTwice_countsOnce() {
        assertThat(counters.count(add(5, "a", 1, 1))).hasValue(5);
        assertThat(counters.count(add(1, "b", 1, 1))).hasValue(6);

        assertThat(counters.count(add(5, "a", 1, 1))).hasValue(5);
        assertThat(counters.count(add(0, "b", 2, 2))).hasValue(6);
    }

    @Test
    void operation_whoseResultWasHeard_comesTooLate() {
        assertThat(counters.count(add(1, "a", 1, 1))).hasValue(1);
        assertThat(counters.count(add(1, "a", 3, 3))).hasValue(2);

        assertThat(counters.count(add(1, "a", 2, 1))).isEmpty();
        assertThat(counters.count(add(0, "b", 1, 1))).hasValue(2);
    }

    @Test
    void compareAndSet_writesOnlyOverTheExpectedValue() {
        assertThat(counters.count(set(1, 9, 1))).hasValue(0);
        assertThat(counters.count(set(0, 9, 2))).hasValue(1);
        assertThat(counters.count(add(0, "b", 1, 1))).hasValue(9);
    }

    @Test
    void counters_beyondTheBound_areRefused() {
        for (int i = 0; i < Counters.DENSE_LIMIT; i++) {
            assertThat(counters.count(new Operation.Count("c" + i, OptionalLong.empty(), 1, "a", i + 1, i + 1, false)))
                    .hasValue(1);
        }

        assertThat(counters.count(new Operation.Count("more", OptionalLong.empty(), 1, "b", 1, 1, false)))
                .isEmpty();
        assertThat(counters.count(new Operation.Count("c7", OptionalLong.empty(), 1, "b", 2, 2, false)))
                .hasValue(2);
    }

    @Test
    void counters_thatAreHandedOver_areTheSame() {
        assertThat(counters.count(add(-5, "a", 1, 1))).hasValue(-5);
        BinaryWriter out = new BinaryWriter(64);
        counters.write(out);

        Counters read = Counters.read(new BinaryReader(out.toBuffer()));

        assertThat(read).isEqualTo(counters).isEqualTo(counters.copy());
        assertThat(read.count(add(-5, "a", 1, 1))).hasValue(-5);
        read.forget("a");
        assertThat(read.members()).isEmpty();
        assertThat(counters.members()).containsExactly("a");
    }
}
