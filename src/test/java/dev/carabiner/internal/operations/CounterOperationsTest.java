package dev.carabiner.internal.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.ErrorCode;
import dev.carabiner.internal.ports.CounterTable;
import dev.carabiner.internal.ports.CounterTable.FailureKind;
import dev.carabiner.internal.protocol.CounterArgs;
import dev.carabiner.internal.protocol.LockFailures;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CounterOperationsTest {
    private static final CounterArgs ARGS = new CounterArgs("a", OptionalLong.empty(), 1);

    private record FixedTable(Future<Long> outcome, FailureKind kind) implements CounterTable {
        @Override
        public Future<Long> count(String counter, OptionalLong expected, long value) {
            return outcome;
        }

        @Override
        public FailureKind kindOf(Throwable failure) {
            return kind;
        }
    }

    @ParameterizedTest
    @CsvSource({"NOT_APPLIED, UNAVAILABLE, UNAVAILABLE", "FULL, TOO_MANY, TOO_MANY", "UNKNOWN, INTERNAL, UNAVAILABLE"})
    void failure_ofEachKind_saysWhetherARetryIsSafe(FailureKind kind, ErrorCode ofChange, ErrorCode ofRead) {
        CounterOperations counters = new CounterOperations(new FixedTable(Future.failedFuture("why"), kind));

        assertThat(counters.add(ARGS).cause()).hasFieldOrPropertyWithValue("code", ofChange);
        assertThat(counters.compareAndSet(ARGS).cause()).hasFieldOrPropertyWithValue("code", ofChange);
        assertThat(counters.get(ARGS).cause()).hasFieldOrPropertyWithValue("code", ofRead);
    }

    @Test
    void add_beyondTheLimit_isRefusedUntilThereIsRoom() {
        Promise<Long> outcome = Promise.promise();
        CounterOperations counters = new CounterOperations(new FixedTable(outcome.future(), FailureKind.UNKNOWN));
        for (int i = 0; i < CounterOperations.IN_FLIGHT_LIMIT; i++) {
            assertThat(counters.add(ARGS).isComplete()).isFalse();
        }

        assertThat(LockFailures.retryAfter(counters.add(ARGS).cause())).isPresent();
        outcome.complete(1L);
        assertThat(counters.add(ARGS).succeeded()).isTrue();
    }
}
