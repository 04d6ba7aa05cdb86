package dev.carabiner.internal.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.ports.ManualTime;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests which operations a register sends, and that they do what its users have asked for. */
final class VersionedRegisterTest {
    private static final Buffer ONE = Buffer.buffer("one");
    private static final Buffer TWO = Buffer.buffer("one, two");

    private final ManualTime time = new ManualTime();
    private final Registers registers = new Registers();
    private final List<Operation> sent = new ArrayList<>();
    private final List<Answer> answers = new ArrayList<>();
    private final PendingOperations operations = new PendingOperations(time, this::carry);
    private final VersionedRegister register = register();
    private long index;

    private VersionedRegister register() {
        return new VersionedRegister("r", operations, operations::once);
    }

    private Optional<String> carry(long id, Operation operation) {
        sent.add(operation);
        answers.add(registers.apply(new Version(1, ++index), operation));
        operations.ended(id, answers.get(answers.size() - 1));
        return Optional.of("leader");
    }

    private static <T> T result(Future<T> done) {
        assertThat(done.succeeded()).isTrue();
        return done.result();
    }

    private void assertHolds(Buffer value) {
        assertThat(result(register().read())).isEqualTo(value);
    }

    @Test
    void extend_sendsOnlyWhatIsNew() {
        assertThat(result(register.compareAndSet(null, ONE))).isTrue();
        assertThat(result(register.extend(ONE, TWO))).isTrue();
        assertThat(((Operation.Extend) sent.get(sent.size() - 1)).more()).hasToString(", two");
        assertHolds(TWO);
    }

    @Test
    void extend_anotherValueThanTheExpectedOne_changesNothing() {
        assertThat(result(register.compareAndSet(null, ONE))).isTrue();
        VersionedRegister other = register();
        Buffer foreign = Buffer.buffer("another");
        assertThat(result(other.compareAndSet(ONE, foreign))).isTrue();
        assertThat(result(register.extend(ONE, TWO))).isFalse();
        assertHolds(foreign);
    }

    @Test
    void read_ofAValueThatIsKnown_doesNotSendItAgain() {
        assertThat(result(register.compareAndSet(null, ONE))).isTrue();
        Buffer first = result(register.read());
        assertThat(((Answer.Applied) answers.get(answers.size() - 1)).value()).isEmpty();
        assertThat(first).isEqualTo(ONE);
        assertThat(result(register().compareAndSet(ONE, TWO))).isTrue();
        assertThat(result(register.read())).isEqualTo(TWO);
        assertThat(((Answer.Applied) answers.get(answers.size() - 1)).value()).contains(TWO);
    }
}
