package dev.carabiner.internal.holder.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.Lease;
import dev.carabiner.OperationFailure;
import dev.carabiner.PartitionHandler;
import dev.carabiner.Partitions;
import dev.carabiner.Warnings;
import dev.carabiner.internal.holder.HolderLocks;
import dev.carabiner.internal.holder.ManualHolder;
import dev.carabiner.internal.holder.lease.JsonLink;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a participant that is alone in its group, and whose handler or member is in trouble. */
final class TroubledParticipantTest {
    private final String name = UUID.randomUUID().toString();
    private final ManualHolder holder = new ManualHolder();
    private final JsonLink link = new JsonLink(this::answer);
    private final Warnings warnings = Warnings.open();
    private final List<String> ops = new ArrayList<>();
    private final List<Partitions> joined = new ArrayList<>();
    private String refused = "no lock";

    @AfterEach
    void closeWarnings() {
        warnings.close();
    }

    private Partitions join(int count, Supplier<Future<Void>> start) {
        joined.add(new HolderLocks(holder, link, "me").partitions(name, count, new PartitionHandler() {
            @Override
            public Future<Void> start(int partition, Lease lease) {
                return start.get();
            }

            @Override
            public Future<Void> stop(int partition) {
                return Future.succeededFuture();
            }
        }));
        return joined.get(0);
    }

    private Future<JsonObject> answer(String op, JsonObject args) {
        ops.add(op);
        if (op.equals("lock.acquire") && args.getString("lock").contains(refused)) {
            return Future.failedFuture(new OperationFailure(ErrorCode.TOO_MANY, "locks.memory is full"));
        }
        return switch (op) {
            case "watch.start" -> Future.failedFuture(new OperationFailure(ErrorCode.FORBIDDEN, "no watches"));
            case "lock.get" ->
                Future.succeededFuture(
                        JsonObject.of("holders", JsonArray.of(JsonObject.of("holder", "me", "token", 1))));
            case "lock.names" -> Future.succeededFuture(JsonObject.of("names", JsonArray.of()));
            default -> Future.succeededFuture(JsonObject.of("token", 1, "ttl", 10_000, "waited", 0));
        };
    }

    @Test
    void start_thatHangs_isNamedAfterThirtySeconds() {
        var _ = join(1, () -> Promise.<Void>promise().future());

        holder.passMillis(29_000);
        assertThat(warnings.with(name)).isEmpty();
        holder.passMillis(2_000);

        assertThat(warnings.with(name))
                .containsExactly(
                        "partition carabiner.partitions/" + name + "/0-of-1 has not finished its start after 30 s");
    }

    @Test
    void starts_thatAllThrow_logTwoLinesInAMinute() {
        var _ = join(64, () -> {
            throw new IllegalStateException("bug");
        });

        holder.passMillis(61_000);

        assertThat(warnings.with(name)).hasSize(2).allMatch(line -> line.contains("did not start"));
    }

    @Test
    void pause_thatCostsAllLeases_logsAFewLines() {
        var _ = join(64, Future::succeededFuture);
        holder.passMillis(100);

        holder.pauseMillis(20_000);
        holder.passMillis(100);

        assertThat(warnings.with(name)).hasSizeBetween(2, 3);
    }

    @Test
    void place_thatTheMemberRefuses_isReported() {
        refused = "/group";
        var _ = join(3, Future::succeededFuture);

        holder.passMillis(50_000);

        assertThat(warnings.with(name))
                .containsExactly("cannot take part in the partitions of " + name + ": locks.memory is full");
    }

    @Test
    void partitions_thatTheMemberRefuses_areReportedWithCountAndCause() {
        refused = "-of-";
        var _ = join(3, Future::succeededFuture);

        holder.passMillis(60_000);

        assertThat(warnings.with(name))
                .singleElement()
                .asString()
                .startsWith("3 of 3 partitions run nowhere")
                .endsWith("locks.memory is full");
    }

    @Test
    void close_thatTheStartReturns_completesAfterASecond() {
        var _ = join(1, () -> joined.get(0).close());

        holder.passMillis(1_500);

        assertThat(ops).filteredOn("lock.release"::equals).hasSize(2);
    }

    @Test
    void close_thatAContinuationOfTheStartWaitsFor_completesAfterThirtySeconds() {
        Promise<Void> connected = Promise.promise();
        var _ = join(1, () -> connected.future().compose(now -> joined.get(0).close()));
        holder.passMillis(100);
        connected.complete();

        holder.passMillis(29_000);
        assertThat(ops).filteredOn("lock.release"::equals).hasSize(1);
        holder.passMillis(2_000);

        assertThat(ops).filteredOn("lock.release"::equals).hasSize(2);
    }

    @Test
    void renewal_ofAPlace_causesNoRead_butAMinimumHoldDoes() {
        var _ = join(1, Future::succeededFuture);
        holder.passMillis(100);
        ops.clear();
        JsonObject renewed = JsonObject.of("lock", "carabiner.partitions/" + name + "/group", "cause", "renewed");

        link.onEvent("lock.changed", renewed);
        holder.settle();
        assertThat(ops).doesNotContain("lock.get");
        link.onEvent("lock.changed", renewed.put("kept", true));
        holder.settle();

        assertThat(ops).contains("lock.get");
    }
}
