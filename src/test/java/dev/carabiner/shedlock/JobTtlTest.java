package dev.carabiner.shedlock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.carabiner.ErrorCode;
import dev.carabiner.LockException;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.holder.lease.ServiceErrors;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class JobTtlTest {
    private static final Duration MIN = Duration.ofMillis(100);

    private static Duration within(Duration lockAtMostFor, OperationFailure refusal) throws InterruptedException {
        return JobTtl.within(lockAtMostFor, ttl -> {
            if (!ttl.equals(MIN)) {
                throw new LockException(ServiceErrors.forCaller(refusal)); // As the blocking locks do.
            }
            return ttl;
        });
    }

    @Test
    void within_outOfRange_roundsUpOrNamesTheMaximum() throws InterruptedException {
        OperationFailure refusal = new OperationFailure(
                ErrorCode.BAD_REQUEST, "reworded", JsonObject.of("field", "ttl", "min", 100, "max", 60_000));

        assertThat(within(Duration.ofMillis(1), refusal)).isEqualTo(MIN);
        assertThatThrownBy(() -> within(Duration.ofMinutes(2), refusal))
                .hasMessage("lockAtMostFor: 2m (expected: at most 1m, the members' locks.ttl.max)");
    }

    @Test
    void within_refusedForAnotherField_passesTheErrorOn() {
        OperationFailure refusal = new OperationFailure(
                ErrorCode.BAD_REQUEST, "other", JsonObject.of("field", "wait", "min", 100, "max", 60_000));

        assertThatThrownBy(() -> within(Duration.ofMillis(1), refusal)).hasMessage("other");
    }
}
