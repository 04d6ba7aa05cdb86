package dev.carabiner.internal.holder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.LockOptions;
import dev.carabiner.internal.holder.lease.JsonLink;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class BackgroundReleaseTest {
    private static final LockOptions OPTIONS = LockOptions.defaults().releasingInBackground();

    private final ManualHolder time = new ManualHolder();
    private Promise<JsonObject> confirmation = Promise.promise();
    private final HolderLocks locks = new HolderLocks(
            time,
            new JsonLink((op, args) -> op.equals("lock.release")
                    ? confirmation.future()
                    : Future.succeededFuture(JsonObject.of("token", 1, "ttl", 30_000, "waited", 0))),
            "me");

    private List<Future<Object>> work(int calls) {
        List<Future<Object>> outcomes = IntStream.range(0, calls)
                .mapToObj(i -> locks.withLock("lock-" + i, OPTIONS, lease -> Future.succeededFuture()))
                .toList();
        time.passMillis(10);
        return outcomes;
    }

    @Test
    void withLock_beyondTheBound_awaitsItsRelease() {
        assertThat(work(130)).filteredOn(Future::succeeded).hasSize(128);

        confirmation.complete(JsonObject.of());
        time.passMillis(10);
        confirmation = Promise.promise();

        assertThat(work(130)).filteredOn(Future::succeeded).hasSize(128);
    }

    @Test
    void close_awaitsTheReleases() {
        assertThat(work(1)).allMatch(Future::succeeded);
        Future<Void> closed = locks.close();
        time.passMillis(1_000);
        assertThat(closed.isComplete()).isFalse();

        confirmation.complete(JsonObject.of());
        time.passMillis(10);
        assertThat(closed.succeeded()).isTrue();
    }

    @Test
    void withLock_whoseLeaseExpiredDuringTheWork_stillFails() {
        Promise<Void> work = Promise.promise();
        Future<Void> outcome = locks.withLock("a", OPTIONS.withoutRenewal(), lease -> work.future());
        time.passMillis(31_000);

        work.complete();
        time.passMillis(10);

        assertThat(outcome.cause()).hasMessageContaining("was lost");
    }
}
