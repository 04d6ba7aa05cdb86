package dev.carabiner.bench.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ClosedLoopIT {
    @AutoClose
    private final Vertx vertx = Vertx.vertx();

    private final JsonObject order = JsonObject.of("callers", 2, "millis", 100);

    @Test
    void run_twoCallers_countsTheOperationsOfBoth_oneAtATimeEach() throws Exception {
        AtomicInteger running = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        AtomicInteger done = new AtomicInteger();

        JsonObject work = ClosedLoop.run(vertx.getOrCreateContext(), order, caller -> () -> {
                    most.accumulateAndGet(running.incrementAndGet(), Math::max);
                    return vertx.timer(5).andThen(over -> {
                        running.decrementAndGet();
                        done.incrementAndGet();
                    });
                })
                .await(30, TimeUnit.SECONDS);

        assertThat(most).hasValue(2);
        assertThat(done).hasValue(work.getInteger("operations"));
        assertThat(work.getLong("nanos")).isGreaterThanOrEqualTo(100_000_000);
    }

    @Test
    void run_operationThatFails_failsWithItsReason() {
        Future<JsonObject> work =
                ClosedLoop.run(vertx.getOrCreateContext(), order, caller -> () -> Future.failedFuture("no such lock"));

        assertThatThrownBy(() -> work.await(30, TimeUnit.SECONDS)).hasMessageContaining("no such lock");
    }

    @Test
    void run_lockThatKeepsNobodyOut_showsAllAsHolders() throws Exception {
        Locker open = name -> Future.succeededFuture(Future::succeededFuture);

        JsonObject work = LockCallers.run(
                        vertx.getOrCreateContext(), order.put("hot", "a").put("holdMillis", 1), caller -> open)
                .await(30, TimeUnit.SECONDS);

        assertThat(work.getInteger("holders")).isEqualTo(2);
    }

    @Test
    void run_lockThatServesTheLaterCallerFirst_countsOneOvertakenWait() throws Exception {
        Promise<Locker.Held> earlier = Promise.promise();
        Locker.Held later = () -> {
            earlier.complete(Future::succeededFuture);
            return Future.succeededFuture();
        };
        order.put("hot", "a").put("holdMillis", 0).put("millis", 0);

        JsonObject work = LockCallers.run(
                        vertx.getOrCreateContext(),
                        order,
                        caller -> name -> caller == 0 ? earlier.future() : Future.succeededFuture(later))
                .await(30, TimeUnit.SECONDS);

        assertThat(work.getInteger("overtaken")).isEqualTo(1);
    }
}
