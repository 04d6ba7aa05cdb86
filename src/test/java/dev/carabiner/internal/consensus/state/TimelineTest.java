package dev.carabiner.internal.consensus.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.base.binary.BinaryReader;
import dev.carabiner.internal.base.binary.BinaryWriter;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class TimelineTest {
    private static final long BORN_MILLIS = 1_800_000_000_000L;
    private static final Generation FIRST = Generation.first(BORN_MILLIS, "a", List.of("a", "b", "c"));

    private static Operation.Seal sealAt(Generation present, long wallMillis) {
        Timeline timeline = new Timeline(new Version(present.number(), 7), present.numberAt(wallMillis));
        return new Operation.Seal(present.voters(), "a", Optional.empty(), Optional.of(timeline));
    }

    private static Buffer encode(Operation operation) {
        BinaryWriter out = new BinaryWriter(64);
        OperationCodec.write(out, operation);
        return out.toBuffer();
    }

    @Test
    void generation_ofATimeline_hasItsNumberFromTheClock_andIsOnlyOneOlder() {
        long nowMillis = BORN_MILLIS + Duration.ofDays(400).toMillis();
        Generation next = FIRST.after(sealAt(FIRST, nowMillis));

        assertThat(next.numberMillis()).isBetween(nowMillis - 256, nowMillis + 1);
        assertThat(next.age()).isEqualTo(1);
    }

    @Test
    void generation_ofATimelineWhoseClockIsBehind_isTheNextOne() {
        assertThat(FIRST.numberAt(BORN_MILLIS - 5_000)).isEqualTo(FIRST.number() + 1);
    }

    @Test
    void registers_afterManyOutages_keepTheLatestTimelines() {
        Registers registers = new Registers();
        Generation present = FIRST;
        for (int outage = 1; outage <= GroupRegisters.TIMELINES_LIMIT + 1; outage++) {
            Operation.Seal seal = sealAt(present, BORN_MILLIS + outage * 1_000L);
            var _ = registers.apply(new Version(present.number(), 9), seal);
            present = present.after(seal);
        }

        List<Timeline> kept = GroupRegisters.timelines(registers);
        assertThat(kept).hasSize(GroupRegisters.TIMELINES_LIMIT);
        assertThat(kept.get(kept.size() - 1).first()).isEqualTo(present.number());
    }

    @Test
    void seal_isStoredAsThePageSays_andInItsOldFormWhereThatSuffices() {
        Operation extended = new Operation.Seal(
                List.of("a"), "a", Optional.of(List.of("b")), Optional.of(new Timeline(new Version(3, 4), 5)));

        assertThat(HexFormat.of().formatHex(encode(extended).getBytes())).isEqualTo("0c01016101610101016201030405");
        assertThat(OperationCodec.read(new BinaryReader(encode(extended)))).isEqualTo(extended);
        assertThat(HexFormat.of()
                        .formatHex(encode(new Operation.Seal(List.of("a"), "a")).getBytes()))
                .isEqualTo("030101610161");
    }
}
