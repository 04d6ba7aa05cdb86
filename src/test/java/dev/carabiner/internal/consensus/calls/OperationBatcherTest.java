package dev.carabiner.internal.consensus.calls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.base.binary.BinaryReader;
import dev.carabiner.internal.base.binary.BinaryWriter;
import dev.carabiner.internal.base.binary.Format;
import dev.carabiner.internal.consensus.host.ProductionTokens;
import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationCodec;
import dev.carabiner.internal.consensus.state.OperationResult;
import dev.carabiner.internal.consensus.state.Registers;
import dev.carabiner.internal.consensus.state.Version;
import dev.carabiner.internal.lock.messages.ShardStateCodec;
import dev.carabiner.internal.lock.rules.ShardState;
import dev.carabiner.internal.ports.ManualTime;
import dev.carabiner.internal.ports.Register;
import dev.carabiner.internal.values.FencingToken;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that the shards of a member share entries, and nothing else. */
final class OperationBatcherTest {
    private final ManualTime time = new ManualTime();
    private final Registers registers = new Registers();
    private final List<Operation> entries = new ArrayList<>();
    private final PendingOperations operations = new PendingOperations(time, this::carry, 0);
    private final OperationBatcher turns = new OperationBatcher(time, operations);
    private int answersToLose;
    private long index;

    private Optional<String> carry(long id, Operation operation) {
        Operation entry = OperationCodec.read(new BinaryReader(
                new BinaryWriter(64).item(operation, OperationCodec::write).toBuffer()));
        entries.add(entry);
        OperationResult answer = registers.apply(new Version(1, ++index), entry);
        operations.onResult(id, answersToLose-- > 0 ? new OperationResult.Unknown() : answer);
        return Optional.of("leader");
    }

    private static Buffer shard(long lastToken) {
        return ShardStateCodec.encode(
                new ShardState(1, Optional.of("m1"), "m1:1", new FencingToken(lastToken), Map.of(), Map.of()),
                Format.NEWEST);
    }

    private Register register(int shard) {
        return new VersionedRegister(
                "shard/" + shard,
                operations,
                turns,
                operations::once,
                ProductionTokens.create(),
                Optional::empty,
                () -> false);
    }

    /** Returns three registers that have written the token 2. */
    private List<Register> shards() {
        List<Register> shards = IntStream.range(0, 3).mapToObj(this::register).toList();
        assertThat(results(shards.stream()
                        .map(one -> one.compareAndSet(null, shard(1)))
                        .toList()))
                .containsOnly(true);
        assertThat(results(write(shards, 2))).containsOnly(true);
        entries.clear();
        return shards;
    }

    private static List<Future<Boolean>> write(List<Register> shards, long token) {
        return shards.stream()
                .map(one -> one.compareAndSet(shard(token - 1), shard(token)))
                .toList();
    }

    private <T> List<T> results(List<Future<T>> calls) {
        time.passMillis(100);
        assertThat(calls).allMatch(Future::succeeded);
        return calls.stream().map(Future::result).toList();
    }

    @Test
    void writesAndReads_ofOneTurn_takeOneEntryEach() {
        List<Register> shards = shards();

        assertThat(results(write(shards, 3))).containsOnly(true);
        assertThat(results(shards.stream().map(Register::read).toList())).containsOnly(shard(3));

        assertThat(entries).hasSize(2).allMatch(Operation.Batch.class::isInstance);
    }

    @Test
    void write_ofALostShard_failsNoOther() {
        List<Register> shards = shards();
        assertThat(results(List.of(register(1).compareAndSet(shard(2), shard(9)))))
                .containsOnly(true);

        assertThat(results(write(shards, 3))).containsExactly(true, false, true);
    }

    @Test
    void read_ofALostShard_showsTheOtherValue() {
        List<Register> shards = shards();
        assertThat(results(List.of(register(1).compareAndSet(shard(2), shard(9)))))
                .containsOnly(true);

        assertThat(results(shards.stream().map(Register::read).toList())).containsExactly(shard(2), shard(9), shard(2));
    }

    @Test
    void answer_thatIsLost_repeatsTheReadsAndNotTheWrites() {
        List<Register> shards = shards();
        answersToLose = 1;
        assertThat(results(shards.stream().map(Register::read).toList())).containsOnly(shard(2));
        entries.clear();

        answersToLose = 1;
        List<Future<Boolean>> written = write(shards, 3);
        time.passMillis(3_000);

        assertThat(written).allMatch(Future::failed);
        assertThat(entries).hasSize(1);
    }

    @Test
    void largeWrites_leaveInEntriesOfTheirOwn() {
        Buffer large = Buffer.buffer(new byte[OperationBatcher.BYTES_LIMIT / 2]);

        List<Future<OperationResult>> written = IntStream.range(0, 3)
                .mapToObj(at -> turns.begin(new Operation.Write("r" + at, Version.NONE, large)))
                .toList();

        assertThat(results(written)).allMatch(OperationResult.Applied.class::isInstance);
        assertThat(entries).hasSize(3);
    }
}
