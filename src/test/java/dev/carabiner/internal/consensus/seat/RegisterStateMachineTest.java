package dev.carabiner.internal.consensus.seat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.internal.consensus.seat.RegisterStateMachine.Event;
import dev.carabiner.internal.consensus.state.Generation;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationResult;
import dev.carabiner.internal.consensus.state.Registers;
import dev.carabiner.internal.consensus.state.Tokens;
import dev.carabiner.internal.consensus.state.Version;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RegisterStateMachineTest {
    private static final Generation GENERATION = new Generation("0/g", 7, List.of("a", "b", "c"));
    private static final Operation.Seal SEAL = new Operation.Seal(List.of("b", "c", "d"), "c");
    private static final OperationResult SEALED = new OperationResult.Refused(OperationResult.Reason.SEALED);

    private final List<Event> events = new ArrayList<>();
    private final RegisterStateMachine stateMachine = new RegisterStateMachine(
            GENERATION,
            new Registers(),
            new LogLimits(10, 1 << 20, 5),
            Tokens.NONE,
            events::add,
            (at, operation, answer) -> {});

    private static Operation write(Version expected, String value) {
        return new Operation.Write("r", expected, Buffer.buffer(value));
    }

    @Test
    void write_ofTheExpectedVersion_getsItsPlaceAsVersion() {
        Version first = new Version(7, 1);

        assertThat(stateMachine.runOperation(1, write(Version.NONE, "x")))
                .isEqualTo(new OperationResult.Applied(first, first, Optional.empty()));
        assertThat(stateMachine.runOperation(2, write(Version.NONE, "y")))
                .isEqualTo(new OperationResult.Applied(new Version(7, 2), first, Optional.empty()));
        assertThat(stateMachine.runOperation(3, new Operation.Read("r")))
                .isEqualTo(new OperationResult.Applied(new Version(7, 3), first, Optional.of(Buffer.buffer("x"))));
    }

    @Test
    void seal_thatIsApplied_endsAllChangesAndFurtherSeals() {
        assertThat(stateMachine.runOperation(1, SEAL)).isInstanceOf(OperationResult.Applied.class);

        assertThat(stateMachine.runOperation(2, write(Version.NONE, "late"))).isEqualTo(SEALED);
        assertThat(stateMachine.runOperation(3, new Operation.Seal(GENERATION.voters(), "a")))
                .isEqualTo(SEALED);

        assertThat(stateMachine.registers()).isEqualTo(new Registers());
        assertThat(stateMachine.seal()).isEqualTo(SEAL);
        assertThat(events).containsExactly(Event.FIRST_APPLIED, Event.SEALED);
    }

    @Test
    void log_thatIsNeverSealed_endsByItselfAtTwiceItsLimit() {
        for (int index = 1; index < 20; index++) {
            assertThat(stateMachine.runOperation(index, new Operation.NoOp()))
                    .isInstanceOf(OperationResult.Applied.class);
        }

        assertThat(stateMachine.runOperation(20, write(Version.NONE, "x"))).isEqualTo(SEALED);

        assertThat(stateMachine.registers()).isEqualTo(new Registers());
        assertThat(stateMachine.seal().voters()).isEqualTo(GENERATION.voters());
        assertThat(events).containsExactly(Event.FIRST_APPLIED, Event.LOG_FULL, Event.SEALED);
    }

    @Test
    void log_ofLargeValues_endsSooner() {
        RegisterStateMachine small = new RegisterStateMachine(
                GENERATION,
                new Registers(),
                new LogLimits(100, 1_000, 5),
                Tokens.NONE,
                events::add,
                (at, operation, answer) -> {});
        Operation large = new Operation.Write("r", Version.NONE, Buffer.buffer(new byte[900]));

        assertThat(small.runOperation(1, large)).isInstanceOf(OperationResult.Applied.class);
        assertThat(small.runOperation(2, large)).isInstanceOf(OperationResult.Applied.class);
        assertThat(small.runOperation(3, large)).isEqualTo(SEALED);
    }

    @Test
    void renewed_registers_haveTheirValuesUnderVersionsOfTheNewGeneration() {
        Registers registers = new Registers();
        for (String name : List.of("a", "b")) {
            assertThat(registers.apply(
                            new Version(1, 57), new Operation.Write(name, Version.NONE, Buffer.buffer(name))))
                    .isInstanceOf(OperationResult.Applied.class);
        }
        Registers renewed = registers.withNewVersions(Generation.first(5_000, "m", List.of("m")));
        Operation.Read known = new Operation.Read("a", new Version(1, 57));
        // A member may know another value under that version, so it has to get this one.
        assertThat(((OperationResult.Applied) renewed.apply(Version.NONE, known)).value())
                .contains(Buffer.buffer("a"));
        assertThat(((OperationResult.Applied) registers.apply(Version.NONE, known)).value())
                .isEmpty();
    }

    @Test
    void snapshot_ofTheLibrary_endsTheSeatAndAllChanges() {
        assertThatThrownBy(() -> stateMachine.takeSnapshot(1, chunk -> {})).hasMessageContaining("a seal before");

        assertThat(stateMachine.runOperation(2, write(Version.NONE, "x"))).isEqualTo(new OperationResult.Unknown());
        assertThat(stateMachine.registers()).isEqualTo(new Registers());
        assertThat(events).containsExactly(Event.FAILED);
    }
}
