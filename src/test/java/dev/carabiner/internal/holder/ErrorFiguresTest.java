package dev.carabiner.internal.holder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.Lease;
import dev.carabiner.LockException;
import dev.carabiner.LockOptions;
import dev.carabiner.OperationFailure;
import dev.carabiner.RecordedPartitions;
import dev.carabiner.internal.holder.lease.JsonLink;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseKey;
import dev.carabiner.internal.values.LockName;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Tests that a holder finds the figures of an error in its details, whatever its message says. */
final class ErrorFiguresTest {
    private static final LockOptions OPTIONS = LockOptions.defaults().withTtl(Duration.ofSeconds(9));
    private static final String REWORDED = "reworded (from 1 to 2)";

    private final ManualHolder time = new ManualHolder();
    private final ScriptedLink link = new ScriptedLink(time);
    private final HolderLocks locks = link.locks("tester");

    @Test
    void wait_tooLong_isSplitAtTheMaximum() {
        var _ = locks.acquire("jobs", OPTIONS.waitingFor(Duration.ofMinutes(4)));
        link.take("lock.acquire").answer().fail(outOfRange("wait", 50_000));

        assertThat(link.take("lock.acquire").args().getLong("wait")).isEqualTo(50_000);
    }

    @Test
    void wait_whereNoneIsAllowed_fails() {
        Future<Lease> lease = locks.acquire("jobs", OPTIONS.waitingFor(Duration.ofSeconds(2)));
        link.take("lock.acquire").answer().fail(outOfRange("wait", 0));
        link.take("lock.acquire").answer().fail(outOfRange("wait", 0));

        assertThat(link.isQuiet()).isTrue();
        assertThat(((LockException) lease.cause()).code()).isEqualTo("bad_request");
    }

    @Test
    void partitions_ofAnotherCount_nameThatCount() {
        Future<Void> ready =
                locks.partitions("work", 4, new RecordedPartitions()).ready();
        time.passMillis(100);
        link.take("watch.start");
        link.take("lock.acquire")
                .answer()
                .fail(new OperationFailure(ErrorCode.CONFLICT, REWORDED, JsonObject.of("limit", 10_008)));
        time.passMillis(100);

        assertThat(ready.cause()).hasMessage("count: 4 (expected: 8, with which work runs now)");
    }

    @Test
    void hold_tooLongAndWithoutWelcome_isFoundByARenewal() {
        JsonLink json = new JsonLink((op, args) -> op.equals("lock.acquire")
                ? Promise.<JsonObject>promise().future()
                : op.equals("lock.renew")
                        ? Future.failedFuture(outOfRange("ttl", 60_000))
                        : Future.succeededFuture(JsonObject.of()));

        Future<Lease> lease = acquireWithHold(json, Duration.ofMinutes(4));

        assertThat(lease.cause()).hasMessage("atLeast: 4m (expected: at most 1m, the members' locks.ttl.max)");
    }

    @Test
    void hold_isCheckedAgainstTheWelcome_withoutARequest() {
        List<String> ops = new ArrayList<>();
        JsonLink json = new JsonLink(
                (op, args) -> {
                    ops.add(op);
                    return Promise.<JsonObject>promise().future();
                },
                () -> 0,
                () -> JsonObject.of("ttl", JsonObject.of("max", 60_000)),
                Optional::empty,
                OptionalLong::empty);

        assertThat(acquireWithHold(json, Duration.ofMinutes(1)).isComplete()).isFalse();
        assertThat(ops).containsExactly("lock.acquire");
        assertThat(json.checkHold(new LeaseKey(new LockName("jobs"), new LeaseId("a")), 60_001)
                        .cause())
                .hasMessageStartingWith("atLeast: ");
        assertThat(ops).containsExactly("lock.acquire");
    }

    private static OperationFailure outOfRange(String field, long max) {
        return new OperationFailure(
                ErrorCode.BAD_REQUEST, REWORDED, JsonObject.of("field", field, "min", 0, "max", max));
    }

    private Future<Lease> acquireWithHold(JsonLink json, Duration hold) {
        Future<Lease> lease = new HolderLocks(time, json, "tester").acquire("jobs", OPTIONS.heldAtLeast(hold));
        time.settle();
        return lease;
    }
}
