package dev.carabiner.internal.consensus.calls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.internal.consensus.state.Operation;
import dev.carabiner.internal.consensus.state.OperationResult;
import dev.carabiner.internal.consensus.state.Version;
import dev.carabiner.internal.ports.ManualTime;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class PendingOperationsTest {
    private static final Operation COUNT = new Operation.Count("c", OptionalLong.empty(), 1, "self", 1, 1, false);
    private static final OperationResult APPLIED =
            new OperationResult.Applied(Version.NONE, Version.NONE, Optional.empty());
    private static final OperationResult REFUSED = new OperationResult.Refused(OperationResult.Reason.NO_LEADER);

    private final ManualTime time = new ManualTime();
    private Optional<String> leader = Optional.of("leader");
    private final PendingOperations operations = new PendingOperations(time, (id, operation) -> leader, 0);

    @Test
    void read_thatASlowLeaderHas_outlastsAWrite() {
        Future<OperationResult> read = operations.begin(new Operation.Read("r"));
        Future<OperationResult> lost = operations.begin(new Operation.Read("r"));
        Future<OperationResult> write = operations.begin(new Operation.Write("r", Version.NONE, Buffer.buffer()));

        time.passMillis(4_000);
        operations.onReply("leader", 1, APPLIED);

        assertThat(read.result()).isEqualTo(APPLIED);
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

    @Test
    void count_thatAStalledLeaderHas_isAwaitedForSixSeconds() {
        Future<OperationResult> count = operations.begin(COUNT);
        Future<OperationResult> lost = operations.begin(COUNT);

        time.passMillis(5_999);
        operations.onReply("leader", 1, APPLIED);
        time.passMillis(1);

        assertThat(count.result()).isEqualTo(APPLIED);
        assertThat(lost.result()).isInstanceOf(OperationResult.Unknown.class);
    }

    @Test
    void count_whoseLeaderIsGone_outlastsASlowElection() {
        Future<OperationResult> count = operations.begin(COUNT);
        leader = Optional.empty();
        operations.onDisconnected("leader");

        time.passMillis(5_000);

        assertThat(count.isComplete()).isFalse();
        time.passMillis(1_000);
        assertThat(count.result()).isInstanceOf(OperationResult.Unknown.class);
    }

    @Test
    void count_thatAWakingLeaderRefuses_goesToTheNext() {
        Future<OperationResult> count = operations.begin(COUNT);
        time.passMillis(1_990);

        operations.onReply("leader", 1, REFUSED);
        leader = Optional.of("next");
        time.passMillis(1_000);
        operations.onReply("next", 2, APPLIED);

        assertThat(count.result()).isEqualTo(APPLIED);
    }

    @Test
    void count_withoutALeader_isRefusedAfterTwoSeconds() {
        leader = Optional.empty();
        Future<OperationResult> count = operations.begin(COUNT);

        time.passMillis(2_000);

        assertThat(count.result()).isEqualTo(REFUSED);
    }

    @Test
    void count_inFlightAfterTwoSecondsOfRefusals_endsWithItsReply() {
        Future<OperationResult> count = operations.begin(COUNT);
        operations.onReply("leader", 1, REFUSED);
        time.passMillis(2_100);
        assertThat(count.isComplete()).isFalse();

        operations.onReply("leader", 2, REFUSED);

        assertThat(count.result()).isEqualTo(REFUSED);
    }
}
