package dev.carabiner.internal.consensus.calls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationResult;
import dev.carabiner.internal.consensus.state.Version;
import dev.carabiner.internal.ports.ManualTime;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class PendingOperationsTest {
    private final ManualTime time = new ManualTime();
    private Optional<String> leader = Optional.of("leader");
    private final PendingOperations operations = new PendingOperations(time, (id, operation) -> leader, 0);

    @Test
    void read_thatASlowLeaderHas_outlastsAWrite() {
        OperationResult applied = new OperationResult.Applied(Version.NONE, Version.NONE, Optional.empty());
        Future<OperationResult> read = operations.begin(new Operation.Read("r"));
        Future<OperationResult> lost = operations.begin(new Operation.Read("r"));
        Future<OperationResult> write = operations.begin(new Operation.Write("r", Version.NONE, Buffer.buffer()));

        time.passMillis(4_000);
        operations.onReply("leader", 1, applied);

        assertThat(read.result()).isEqualTo(applied);
        assertThat(write.result()).isInstanceOf(OperationResult.Unknown.class);
        time.passMillis(1_000);
        assertThat(lost.result()).isInstanceOf(OperationResult.Unknown.class);
    }

    @Test
    void read_withoutALeader_isRefusedAfterTwoSeconds() {
        leader = Optional.empty();
        Future<OperationResult> read = operations.begin(new Operation.Read("r"));

        time.passMillis(2_000);

        assertThat(read.result()).isInstanceOf(OperationResult.Refused.class);
    }
}
