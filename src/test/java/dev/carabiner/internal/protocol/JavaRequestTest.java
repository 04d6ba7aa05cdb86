package dev.carabiner.internal.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.LockOptions;
import dev.carabiner.OperationFailure;
import dev.carabiner.internal.values.LeaseId;
import dev.carabiner.internal.values.LeaseRequest;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** A request in this process must get the same checks, and the same texts, as its JSON. */
class JavaRequestTest {
    private static final LockBounds BOUNDS = AcquireArgsTest.BOUNDS;
    private static final LockOptions USUAL = LockOptions.defaults();

    private static Object outcome(Supplier<Object> arguments) {
        try {
            return arguments.get();
        } catch (OperationFailure refused) {
            return refused.toJson();
        }
    }

    @Test
    void acquire_withAnyArguments_isTakenOrRefusedLikeItsJson() {
        List<String> texts =
                List.of("a", "", "..", "grün", "a\nb", "\ud800", "x".repeat(257), "ü".repeat(300), "x".repeat(513));
        List<LockOptions> options = List.of(
                USUAL,
                USUAL.shared(),
                USUAL.permits(2, 3),
                USUAL.permits(1, AcquireArgs.MAX_LIMIT + 1),
                USUAL.withTtl(Duration.ofMillis(1)),
                USUAL.withTtl(Duration.ofDays(9)));
        for (String lock : texts) {
            for (String holder : texts) {
                for (LockOptions option : options) {
                    for (long waitMillis : new long[] {0, 5, Long.MAX_VALUE}) {
                        compare(lock, option.heldBy(holder), waitMillis);
                    }
                }
            }
        }
    }

    private static void compare(String lock, LockOptions options, long waitMillis) {
        LeaseId id = new LeaseId("id");
        JsonObject json = JsonObject.of("lock", lock, "holder", options.holder())
                .put("mode", options.mode().name().toLowerCase(Locale.ROOT));
        if (options.mode() == LockOptions.Mode.PERMIT) {
            json.put("permits", options.permits()).put("limit", options.limit());
        }
        Object withoutTimes = outcome(() -> AcquireArgs.parse(json, BOUNDS));
        json.put("ttl", options.ttl().toMillis()).put("wait", waitMillis);

        // The times are checked last, so of two mistakes the other one is reported.
        assertThat(outcome(() -> {
                    LeaseRequest request = AcquireArgs.request(lock, id, options, "me");
                    BOUNDS.check(request, waitMillis);
                    return request;
                }))
                .isEqualTo(
                        withoutTimes instanceof JsonObject refusal
                                ? refusal
                                : outcome(() -> AcquireArgs.parse(json, BOUNDS).toRequest(id, "me")));
    }
}
