package dev.carabiner.internal.consensus.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.packets.Packet;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Registers;
import java.util.List;
import org.junit.jupiter.api.Test;

class GenerationTrackerTest {
    private final GenerationTracker generations = new GenerationTracker("a");

    private static Packet.Start start(long number, String... voters) {
        return new Packet.Start(new Generation("0/g", number, List.of(voters)), "", new Registers());
    }

    @Test
    void begins_anEarlierOrTheSameGeneration_isIgnored() {
        assertThat(generations.begin(start(3, "a", "b", "c"))).isTrue();

        assertThat(generations.begin(start(3, "a", "b", "c"))).isFalse();
        assertThat(generations.begin(start(2, "x"))).isFalse();
        assertThat(generations.isVoter()).isTrue();
        assertThat(generations.begin(start(5, "b", "c", "d"))).isTrue();
        assertThat(generations.isVoter()).isFalse();
    }

    @Test
    void begins_aGenerationOfAnotherGroup_isIgnored() {
        assertThat(generations.begin(start(0, "a"))).isTrue();

        assertThat(generations.begin(new Packet.Start(new Generation("0/other", 9, List.of("a")), "", new Registers())))
                .isFalse();
    }

    @Test
    void hears_ofALaterGeneration_asksForItAndStaysWhereItIs() {
        Packet.Start present = start(1, "a", "b", "c");
        assertThat(generations.onAnnounced(present.generation(), false)).isTrue();
        assertThat(generations.begin(present)).isTrue();

        assertThat(generations.onAnnounced(present.generation(), false)).isFalse();
        assertThat(generations.hasCommitted()).isFalse();
        assertThat(generations.onAnnounced(start(2, "b").generation(), true)).isTrue();
        assertThat(generations.hasCommitted()).isFalse();
        assertThat(generations.start()).contains(present);
        assertThat(generations.onAnnounced(present.generation(), true)).isFalse();
        assertThat(generations.hasCommitted()).isTrue();
    }

    @Test
    void renounce_afterTheGroupWasLeft_saysWhetherItMayHaveServed() {
        Packet.Start start = start(0, "a", "b", "c");
        assertThat(generations.begin(start)).isTrue();

        generations.leave(true);

        assertThat(generations.renounce(start.generation(), false)).contains(new Packet.Left("0/g", 0, true));
    }

    @Test
    void begins_afterTheGroupWasLeft_onlyALaterGeneration() {
        assertThat(generations.begin(start(3, "a", "b", "c"))).isTrue();

        generations.leave(true);

        assertThat(generations.start()).isEmpty();
        assertThat(generations.begin(start(3, "a", "b", "c"))).isFalse();
        assertThat(generations.begin(start(4, "a", "b", "c"))).isTrue();
    }
}
