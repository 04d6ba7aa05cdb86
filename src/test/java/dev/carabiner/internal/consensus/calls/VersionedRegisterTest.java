package dev.carabiner.internal.consensus.calls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.base.binary.Format;
import dev.carabiner.internal.consensus.host.ProductionTokens;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationResult;
import dev.carabiner.internal.consensus.state.Registers;
import dev.carabiner.internal.consensus.state.Tokens;
import dev.carabiner.internal.consensus.state.Version;
import dev.carabiner.internal.lock.messages.ShardStateCodec;
import dev.carabiner.internal.lock.rules.ShardState;
import dev.carabiner.internal.ports.ManualTime;
import dev.carabiner.internal.values.FencingToken;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests which operations a register sends, and that they do what its users have asked for. */
final class VersionedRegisterTest {
    private static final Buffer ONE = Buffer.buffer("one");
    private static final Buffer TWO = Buffer.buffer("one, two");

    private static final long FLOOR = 7L << 20;
    private static final Tokens TOKENS = ProductionTokens.create();

    private final ManualTime time = new ManualTime();
    private final Registers registers = new Registers();
    private final List<Operation> sent = new ArrayList<>();
    private final List<OperationResult> answers = new ArrayList<>();
    private final PendingOperations operations = new PendingOperations(time, this::carry, 0);
    private final VersionedRegister register = register();
    private long index;
    private Optional<Registers> replica = Optional.empty();
    private Duration delay = Duration.ZERO;

    private VersionedRegister register() {
        return register("r");
    }

    private VersionedRegister register(String name) {
        return new VersionedRegister(
                name,
                operations,
                new OperationBatcher(time, operations),
                operations::once,
                TOKENS,
                () -> replica,
                () -> false);
    }

    private Optional<String> carry(long id, Operation operation) {
        sent.add(operation);
        answers.add(registers.apply(new Version(1, ++index), operation));
        OperationResult answer = answers.get(answers.size() - 1);
        var _ = time.after(delay, () -> operations.onResult(id, answer));
        return Optional.of("leader");
    }

    private <T> T result(Future<T> done) {
        time.passMillis(1);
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
        assertThat(((OperationResult.Applied) answers.get(answers.size() - 1)).value())
                .isEmpty();
        assertThat(first).isEqualTo(ONE);
        assertThat(result(register().compareAndSet(ONE, TWO))).isTrue();
        assertThat(result(register.read())).isEqualTo(TWO);
        assertThat(((OperationResult.Applied) answers.get(answers.size() - 1)).value())
                .contains(TWO);
    }

    private static Buffer shard(long lastToken) {
        return ShardStateCodec.encode(
                new ShardState(1, Optional.of("m1"), "m1:1", new FencingToken(lastToken), Map.of(), Map.of()),
                Format.NEWEST);
    }

    private long lastToken() {
        return ShardStateCodec.decode(
                        Objects.requireNonNull(result(register("shard/0").read())))
                .lastToken()
                .value();
    }

    private VersionedRegister createdAfterARaise(long lastToken) {
        registers.raise(new Version(1, ++index), TOKENS, FLOOR, false);
        VersionedRegister creator = register("shard/0");
        assertThat(result(creator.compareAndSet(null, shard(lastToken)))).isTrue();
        return creator;
    }

    @Test
    void grant_byTheCreatorOfAShardBelowTheFloor_failsAndRaisesTheShard() {
        assertThat(result(createdAfterARaise(0).compareAndSet(shard(0), shard(1))))
                .isFalse();
        assertThat(lastToken()).isEqualTo(FLOOR);
    }

    @Test
    void claim_ofAShardThatAnotherMemberCreatedBelowTheFloor_failsAndRaisesTheShard() {
        var _ = createdAfterARaise(0);
        assertThat(result(register("shard/0").compareAndSet(shard(0), shard(0))))
                .isFalse();
        assertThat(lastToken()).isEqualTo(FLOOR);
    }

    @Test
    void grants_ofAShardAtTheFloor_readTheFloorOnce() {
        VersionedRegister owner = createdAfterARaise(FLOOR);
        sent.clear();
        for (long last = FLOOR; last < FLOOR + 3; last++) {
            assertThat(result(owner.compareAndSet(shard(last), shard(last + 1))))
                    .isTrue();
        }
        assertThat(sent).filteredOn(Operation.Read.class::isInstance).containsExactly(new Operation.Read(Tokens.FLOOR));
    }

    @Test
    void floorAbove_ofAGroupWithoutShards_isAboveItsFloor() {
        registers.raise(new Version(1, ++index), TOKENS, FLOOR, false);
        assertThat(registers.floorAbove(TOKENS, 0)).isEqualTo(8L << 20);
    }

    @Test
    void read_atAVoter_usesItsCopyOnlyIfThatStillStands() {
        assertThat(result(register.compareAndSet(null, ONE))).isTrue();
        replica = Optional.of(registers.copy());

        assertHolds(ONE);
        assertThat(answers)
                .allMatch(answer -> ((OperationResult.Applied) answer).value().isEmpty());

        assertThat(result(register.extend(ONE, TWO))).isTrue();
        assertHolds(TWO);
    }

    @Test
    void read_behindASlowLargeWrite_doesNotFetchItsValue() {
        Buffer large = Buffer.buffer(new byte[100_000]);
        assertThat(result(register.compareAndSet(null, ONE))).isTrue();
        delay = Duration.ofMillis(1_500);
        var _ = register.compareAndSet(ONE, large);
        time.passMillis(1_000);

        var read = register.read();
        time.passMillis(2_100);

        assertThat(read.result()).isSameAs(large);
        assertThat(answers)
                .allMatch(answer -> ((OperationResult.Applied) answer).value().isEmpty());
    }
}
