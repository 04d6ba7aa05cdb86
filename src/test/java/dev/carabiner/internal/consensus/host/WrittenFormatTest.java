package dev.carabiner.internal.consensus.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.base.binary.Format;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Registers;
import dev.carabiner.internal.ports.ManualTime;
import dev.carabiner.internal.ports.ScriptedRegister;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WrittenFormatTest {
    private final ManualTime time = new ManualTime();
    private final ScriptedRegister ring = new ScriptedRegister(time);
    private final ScriptedRegister own = new ScriptedRegister(time);
    private WrittenFormat format = started();

    private WrittenFormat started() {
        return new WrittenFormat(name -> name.equals(VertxRegisters.RING) ? ring : own, time);
    }

    private int after(int seconds, int common, boolean led) {
        for (int second = 0; second < seconds; second++) {
            format.tick(common, led);
            time.passMillis(1_000);
        }
        return format.get();
    }

    private void ringIn(int number) {
        var _ = ring.compareAndSet(
                ring.value(),
                JsonObject.of("format", number, "members", JsonArray.of("a")).toBuffer());
    }

    @Test
    void ring_withMembers_decides() {
        ringIn(Format.OLDEST);
        assertThat(after(100, Format.NEWEST, true)).isEqualTo(Format.OLDEST);

        ringIn(Format.NEWEST);
        assertThat(after(3, Format.NEWEST, true)).isEqualTo(Format.NEWEST);
    }

    @Test
    void cluster_withoutARing_switchesAfterServingWithoutOldMembers_andRemembers() {
        assertThat(after(100, Format.OLDEST, true)).isEqualTo(Format.OLDEST);
        assertThat(after(100, Format.NEWEST, false)).isEqualTo(Format.OLDEST);
        assertThat(after(28, Format.NEWEST, true)).isEqualTo(Format.OLDEST);
        assertThat(after(4, Format.NEWEST, true)).isEqualTo(Format.NEWEST);

        format = started();
        assertThat(after(1, Format.NEWEST, true)).isEqualTo(Format.NEWEST);
    }

    @Test
    void cluster_formedFromNothing_switchesAtOnce() {
        format.onGeneration("a", Generation.first(1, "a", List.of("a")), new Registers());

        assertThat(after(1, Format.NEWEST, true)).isEqualTo(Format.NEWEST);
    }

    @Test
    void member_thatGivesWayToAnOlderCluster_writesItsFormat() {
        ringIn(Format.NEWEST);
        assertThat(after(3, Format.NEWEST, true)).isEqualTo(Format.NEWEST);

        format.onLeave("a", Generation.first(1, "a", List.of("a")));
        ringIn(Format.OLDEST);

        assertThat(after(3, Format.NEWEST, true)).isEqualTo(Format.OLDEST);
    }
}
