package dev.carabiner.internal.holder.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.OperationFailure;
import dev.carabiner.RecordedPartitions;
import dev.carabiner.internal.holder.HolderLocks;
import dev.carabiner.internal.holder.ManualHolder;
import dev.carabiner.internal.holder.lease.JsonLink;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ParticipationTest {

    private final List<String> calls = new ArrayList<>();

    @Test
    void partition_takenUnderAPlaceThatHasEnded_isReleasedAndNeverStarts() {
        RecordedPartitions work = new RecordedPartitions();
        ManualHolder holder = new ManualHolder();

        var _ = new HolderLocks(holder, new JsonLink(this::answer), "me").partitions("work", 1, work);
        holder.passMillis(100);

        assertThat(work.starts()).isZero();
        assertThat(calls).contains("lock.release carabiner.partitions/work/0-of-1");
    }

    /** Answers as a member without {@code lock.names}, where the place was broken and its holder was not told. */
    private Future<JsonObject> answer(String op, JsonObject args) {
        calls.add(op + " " + args.getString("lock"));
        return switch (op) {
            case "lock.acquire" -> Future.succeededFuture(JsonObject.of("token", 1, "ttl", 10_000, "waited", 0));
            case "lock.get" ->
                Future.succeededFuture(
                        JsonObject.of("holders", JsonArray.of(JsonObject.of("holder", "me", "token", 1))));
            case "lock.names" -> Future.succeededFuture(JsonObject.of("names", JsonArray.of()));
            default -> Future.failedFuture(new OperationFailure(ErrorCode.LOST, "broken"));
        };
    }
}
