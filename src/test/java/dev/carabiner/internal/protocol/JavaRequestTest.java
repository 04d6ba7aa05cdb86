package dev.carabiner.internal.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.carabiner.LockOptions;
import dev.carabiner.OperationFailure;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** A call in this process must get the same checks, and the same texts, as its JSON. */
class LeaseCallTest {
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
                        LeaseCall.Acquire call = new LeaseCall.Acquire(lock, "id", option, waitMillis, holder);

                        assertThat(outcome(() -> call.toArgs(BOUNDS)))
                                .isEqualTo(outcome(() -> AcquireArgs.parse(call.toJson(), BOUNDS)));
                    }
                }
            }
        }
    }

    @Test
    void renewAndRelease_nameTheSameGrantAsTheirJson() {
        LeaseCall.Renew renew = new LeaseCall.Renew("a", "id", 7);
        LeaseCall.Release release = new LeaseCall.Release("a", "id", 7);

        assertThat(renew.toArgs()).isEqualTo(RenewArgs.parse(renew.toJson(), BOUNDS));
        assertThat(release.toArgs()).isEqualTo(LeaseArgs.parse(release.toJson()));
    }
}
