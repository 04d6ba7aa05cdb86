package dev.carabiner.internal.consensus.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.host.ClusterIdRegister.Known;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.ports.ManualTime;
import dev.carabiner.internal.ports.ScriptedRegister;
import dev.carabiner.internal.ports.ScriptedRegister.Mishap;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class ClusterIdRegisterTest {
    private static final Generation FIRST = Generation.first(1, "a", List.of("a"));
    private static final Generation OTHER = Generation.first(2, "b", List.of("b"));

    private final ManualTime time = new ManualTime();
    private final ScriptedRegister register = new ScriptedRegister(time);
    private Optional<Generation> generation = Optional.of(FIRST);
    private final ClusterIdRegister id = new ClusterIdRegister(register, () -> generation, time);

    @ParameterizedTest
    @EnumSource(names = {"NONE", "FAILS_AFTER", "FAILS_BEFORE", "LIES", "LATE"})
    void members_thatStartTogether_agreeOnOneId(Mishap firstWrite) {
        ClusterIdRegister second = new ClusterIdRegister(register, () -> generation, time);
        register.write(firstWrite);

        Future<?> both = Future.all(id.follow(), second.follow());
        time.passMillis(3_000);

        assertThat(both.succeeded()).isTrue();
        assertThat(register.history()).hasSize(1);
        assertThat(id.known())
                .isEqualTo(second.known())
                .isEqualTo(new Known(Optional.of(register.history().get(0).toString()), Optional.empty(), true));
    }

    @Test
    void id_inOneGeneration_isReadOnce() {
        followWith("x");
        time.passMillis(10_000);

        assertThat(register.readCount()).isEqualTo(1);
    }

    @Test
    void group_thatContinuesTheRegisters_keepsTheId() {
        followWith("x");

        leave();
        assertThat(id.known()).isEqualTo(new Known(Optional.of("x"), Optional.empty(), false));
        assertThat(id.confirm().failed()).isTrue();
        generation = Optional.of(Generation.continuing(2, "a"));
        Future<Void> confirmed = id.confirm();
        time.passMillis(1);

        assertThat(confirmed.succeeded()).isTrue();
        assertThat(id.known()).isEqualTo(new Known(Optional.of("x"), Optional.empty(), true));
    }

    @Test
    void group_withOtherRegisters_replacesTheId_andKeepsItsOwn() {
        followWith("x");

        leave();
        store("y");
        generation = Optional.of(OTHER);
        time.passMillis(1_000);

        assertThat(id.known()).isEqualTo(new Known(Optional.of("y"), Optional.of("x"), true));
        assertThat(register.value()).hasToString("y");
    }

    @Test
    void generation_fromRestoredDirectories_isReadAgain() {
        followWith("x");

        store("y");
        generation = Optional.of(FIRST.after(new Operation.Seal(List.of("a"), "a")));
        time.passMillis(1_000);

        assertThat(id.known().current()).contains("y");
    }

    @Test
    void read_thatOutlastsItsGroup_confirmsNothing() {
        store("x");
        register.delay(Duration.ofMillis(50));
        Future<Void> read = id.follow();

        leave();
        generation = Optional.of(OTHER);
        time.passMillis(100);

        assertThat(read.isComplete()).isFalse();
        assertThat(id.known().isConfirmed()).isFalse();
    }

    @Test
    void confirm_withoutAResponse_failsAfterTwoSeconds() {
        followWith("x");
        leave();
        generation = Optional.of(OTHER);
        register.reading(Mishap.SILENT);

        Future<Void> confirmed = id.confirm();
        time.passMillis(2_000);

        assertThat(confirmed.failed()).isTrue();
    }

    private void followWith(String stored) {
        store(stored);
        Future<Void> read = id.follow();
        time.passMillis(1);
        assertThat(read.succeeded()).isTrue();
    }

    private void store(String value) {
        var _ = register.compareAndSet(register.value(), Buffer.buffer(value));
        time.passMillis(1);
    }

    private void leave() {
        id.onLeave("a", FIRST);
        generation = Optional.empty();
    }
}
